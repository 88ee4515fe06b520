package io.sluice.sync.sender.config;

import io.sluice.common.sync.PipeScope;

/**
 * What senders need to know of one pipe.
 *
 * @param number the pipe's identity: a re-created pipe has a higher one
 * @param host of the sink
 * @param createdAtMs epoch milliseconds, for the receiver's SHOW PIPES
 * @param scope what the pipe sends
 * @param terms with its sink
 */
public record PipeSpec(
    String name,
    long number,
    String host,
    int port,
    long createdAtMs,
    PipeScope scope,
    boolean syncDeletions,
    SinkTerms terms) {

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
}
