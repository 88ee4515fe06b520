package io.sluice.common.metrics;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * Whether a node should get requests, and whether a rolling restart may continue with the next one.
 * Thread-safe.
 */
public final class Readiness {
  private volatile Supplier<Optional<String>> obstacle = () -> Optional.of("the node is starting");

  /** The HTTP response. */
  public record Answer(int status, String text) {}

  /**
   * Marks the end of the start. The node is ready from now on while the check finds nothing. Any
   * host can read the check's text, so it must contain no names or addresses.
   */
  public void started(Supplier<Optional<String>> check) {
    obstacle = check;
  }

  public void stopping() {
    obstacle = () -> Optional.of("the node is stopping");
  }

  public Answer answer() {
    return obstacle
        .get()
        .map(why -> new Answer(503, "not ready: " + why + "\n"))
        .orElse(new Answer(200, "ready\n"));
  }
}
