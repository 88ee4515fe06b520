package io.sluice.confignode.controller;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class SingleFlightTest {

  private final List<String> done = new ArrayList<>();

  /** Fails with this bug: work that cannot begin counts as under way for ever. */
  @Test
  void workThatCannotBeginIsTriedAgain() {
    SingleFlight<String> flights = new SingleFlight<>();
    CompletableFuture<Void> failed =
        flights.run(
            "a",
            () -> {
              throw new RejectedExecutionException("full");
            });
    assertThat(failed).isCompleted();
    flights.run("a", () -> CompletableFuture.runAsync(() -> done.add("a"), Runnable::run)).join();
    assertThat(done).containsExactly("a");
  }
}
