package io.sluice.sync.sender.config;

/**
 * Time-outs, limits and threads of a sender. Times in milliseconds. Each time-out is extended by
 * three round trips of the link.
 *
 * @param retriesMax failures in a row, beyond the first, before WARN becomes ERROR
 * @param retryDelayMsFirst before the first retry; doubles with each
 * @param retryDelayMsMax the cap of that
 * @param heartbeatMs after this time without any other frame a Ping is sent
 * @param connectMsMax time for each step of connecting; doubles when it has expired
 * @param silenceMsMax after this silence the connection is given up; a receiver sends something
 *     every second
 * @param progressMsMax after this time without progress the connection is given up, though the
 *     receiver answers
 * @param windowChangesets ranges that may be announced and not yet applied; more on a long link
 * @param eventLoops threads that carry all connections
 * @param openers threads that cut and open files
 * @param idleMsMax a feed with nothing to send for this long closes its connection; after ten times
 *     as long it asks whether the receiver still has everything
 */
public record SyncSenderOptions(
    int retriesMax,
    long retryDelayMsFirst,
    long retryDelayMsMax,
    long heartbeatMs,
    long connectMsMax,
    long silenceMsMax,
    long progressMsMax,
    int windowChangesets,
    int eventLoops,
    int openers,
    long idleMsMax) {

  /** The same with another {@link #retriesMax}. */
  public SyncSenderOptions withRetriesMax(int max) {
    return new SyncSenderOptions(
        max,
        retryDelayMsFirst,
        retryDelayMsMax,
        heartbeatMs,
        connectMsMax,
        silenceMsMax,
        progressMsMax,
        windowChangesets,
        eventLoops,
        openers,
        idleMsMax);
  }

  public static final SyncSenderOptions DEFAULT =
      new SyncSenderOptions(5, 200, 5_000, 2_000, 3_000, 5_000, 30_000, 8, 2, 2, 60_000);
}
