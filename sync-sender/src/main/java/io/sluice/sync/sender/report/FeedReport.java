package io.sluice.sync.sender.report;

import io.sluice.common.config.HostPort;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.Trouble;
import io.sluice.sync.sender.port.Backlog;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * The state of one region's feed, for SHOW PIPE and metrics. Times are the sender's monotonic
 * clock's, 0 for never.
 *
 * @param receiver the address it feeds, or tries
 * @param connected whether a session is open there, or was closed because all is sent
 * @param position all up to this log index is applied at the receiver, by its word in this process;
 *     0 before it has said anything
 * @param lastDataIndex of the region now
 * @param appliedAtMs when the receiver last said that it applied something
 * @param caughtUp everything that was in the region when last asked is applied
 * @param caughtUpAtMs all data written before this time is applied; 0 if unknown
 * @param backlog sealed files past the position
 * @param bytesPerSecond that reached the receiver, over the last minute
 * @param receivedBytes the part of the backlog that has reached the receiver
 * @param sentBytes written to the feed's connections since the feed began
 * @param databaseRefused nothing is sent because the receiver cannot make the database
 * @param failures how often, by cause, since the feed began
 * @param lastTrouble also when it is over; null for none
 * @param iotdbVersion empty unless the receiver is IoTDB
 * @param liveAtMs present while the feed has a gap: the newest rows as of this time are applied
 */
public record FeedReport(
    String pipeName,
    long pipeNumber,
    UUID region,
    String database,
    Health health,
    HostPort receiver,
    boolean connected,
    long position,
    long lastDataIndex,
    long appliedAtMs,
    boolean caughtUp,
    long caughtUpAtMs,
    Backlog backlog,
    long bytesPerSecond,
    long receivedBytes,
    long sentBytes,
    boolean databaseRefused,
    Map<Trouble.Cause, Long> failures,
    Trouble lastTrouble,
    long lastTroubleAtMs,
    Optional<String> iotdbVersion,
    OptionalLong liveAtMs) {
  /** Creates the report of a feed without a gap. */
  public FeedReport(
      String pipeName,
      long pipeNumber,
      UUID region,
      String database,
      Health health,
      HostPort receiver,
      boolean connected,
      long position,
      long lastDataIndex,
      long appliedAtMs,
      boolean caughtUp,
      long caughtUpAtMs,
      Backlog backlog,
      long bytesPerSecond,
      long receivedBytes,
      long sentBytes,
      boolean databaseRefused,
      Map<Trouble.Cause, Long> failures,
      Trouble lastTrouble,
      long lastTroubleAtMs,
      Optional<String> iotdbVersion) {
    this(
        pipeName,
        pipeNumber,
        region,
        database,
        health,
        receiver,
        connected,
        position,
        lastDataIndex,
        appliedAtMs,
        caughtUp,
        caughtUpAtMs,
        backlog,
        bytesPerSecond,
        receivedBytes,
        sentBytes,
        databaseRefused,
        failures,
        lastTrouble,
        lastTroubleAtMs,
        iotdbVersion,
        OptionalLong.empty());
  }

  /** Returns whether the feed has passed data that it has yet to send. */
  public boolean hasGap() {
    return liveAtMs.isPresent();
  }

  /** Returns the lag of the newest rows, if the feed has a gap and has delivered such rows. */
  public OptionalLong liveLagMs(long nowMs) {
    return liveAtMs.orElse(0) == 0
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, nowMs - liveAtMs.getAsLong()));
  }

  /**
   * Returns the age of the oldest data that the receiver lacks, if it is known.
   *
   * @param epochMs the same moment as {@code nowMs}, in epoch milliseconds
   */
  public OptionalLong lagMs(long nowMs, long epochMs) {
    if (connected && backlog.files() == 0 && position >= lastDataIndex) {
      return OptionalLong.of(0);
    }
    if (caughtUpAtMs != 0) {
      return OptionalLong.of(Math.max(0, nowMs - caughtUpAtMs));
    }
    return backlog.oldestAtMs() == 0
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, epochMs - backlog.oldestAtMs()));
  }
}
