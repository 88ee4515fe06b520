package io.sluice.sync.sender.config;

import io.sluice.common.sync.PipeScope;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/**
 * What senders need to know of one pipe.
 *
 * @param number the pipe's identity: a re-created pipe has a higher one
 * @param host of the sink
 * @param createdAtMs epoch milliseconds, for the receiver's SHOW PIPES
 * @param scope what the pipe sends
 * @param terms with its sink
 * @param receiverCluster the only cluster that may receive; empty for any
 * @param sinkName under which the use of a byte budget is counted
 */
public record PipeSpec(
    String name,
    long number,
    String host,
    int port,
    long createdAtMs,
    PipeScope scope,
    boolean syncDeletions,
    SinkTerms terms,
    Optional<UUID> receiverCluster,
    String sinkName) {
  /** For whichever cluster answers at the sink's address. */
  public PipeSpec(
      String name,
      long number,
      String host,
      int port,
      long createdAtMs,
      PipeScope scope,
      boolean syncDeletions,
      SinkTerms terms) {
    this(
        name,
        number,
        host,
        port,
        createdAtMs,
        scope,
        syncDeletions,
        terms,
        Optional.empty(),
        host + ":" + port);
  }

  /** Returns whether both have the same sink address and admit the same receivers. */
  public boolean hasDestinationOf(PipeSpec other) {
    return host.equals(other.host)
        && port == other.port
        && receiverCluster.equals(other.receiverCluster);
  }

  /** With the default terms. */
  public PipeSpec(
      String name,
      long number,
      String host,
      int port,
      long createdAtMs,
      long startTimeMs,
      boolean syncDeletions) {
    this(
        name,
        number,
        host,
        port,
        createdAtMs,
        PipeScope.from(startTimeMs),
        syncDeletions,
        SinkTerms.NONE);
  }

  /** Returns a stored hash that is the same for a pipe that replaces this one. */
  public long destination() {
    return UUID.nameUUIDFromBytes(
            (sinkName + " " + scope.prefix()).getBytes(StandardCharsets.UTF_8))
        .getMostSignificantBits();
  }
}
