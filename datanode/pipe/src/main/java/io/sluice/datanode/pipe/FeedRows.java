package io.sluice.datanode.pipe;

import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.report.FeedReport;
import java.util.OptionalLong;

/**
 * Converts feeds to the structs of {@code cluster.thrift}, for SHOW PIPE ... DETAILS. Pure.
 *
 * @param monotonicMs present time on the clock of the reports
 * @param epochMs the same moment in epoch milliseconds
 */
record FeedRows(long monotonicMs, long epochMs) {

  FeedDetails of(FeedReport report) {
    FeedDetails details =
        new FeedDetails(
            report.region().toString(),
            report.database(),
            level(report.health()),
            report.health().cause(),
            new Endpoint(report.receiver().host(), report.receiver().port()),
            report.connected(),
            report.position(),
            report.lastDataIndex(),
            report.backlog().files(),
            report.backlog().bytes(),
            report.bytesPerSecond());
    details.setUnsealedRows(report.backlog().unsealedRows());
    details.setBytesSent(report.sentBytes());
    report.iotdbVersion().ifPresent(details::setIotdbVersion);
    details.setDatabaseRefused(report.databaseRefused());
    report.lagMs(monotonicMs, epochMs).ifPresent(ms -> details.setSecondsBehind(ms / 1_000));
    report.liveLagMs(monotonicMs).ifPresent(ms -> details.setLiveLagSeconds(ms / 1_000));
    secondsToGo(report).ifPresent(details::setSecondsToGo);
    if (report.appliedAtMs() != 0) {
      details.setAcknowledgedAtMs(epochMs(report.appliedAtMs()));
    }
    if (report.lastTrouble() != null) {
      details.setLastError(report.lastTrouble().cause() + ": " + report.lastTrouble().text());
      details.setLastErrorAtMs(epochMs(report.lastTroubleAtMs()));
    }
    return details;
  }

  private long epochMs(long atMs) {
    return epochMs - (monotonicMs - atMs);
  }

  private static OptionalLong secondsToGo(FeedReport report) {
    if (done(report)) {
      return OptionalLong.of(0);
    }
    // The size of rows in memory is unknown.
    boolean sealed = report.backlog().bytes() > 0;
    long leftBytes = Math.max(1, report.backlog().bytes() - report.receivedBytes());
    return sealed && report.connected() && report.bytesPerSecond() > 0
        ? OptionalLong.of(1 + (leftBytes - 1) / report.bytesPerSecond())
        : OptionalLong.empty();
  }

  private static boolean done(FeedReport report) {
    return report.connected()
        && report.backlog().files() == 0
        && report.position() >= report.lastDataIndex();
  }

  static PipeHealth level(Health health) {
    return switch (health.level()) {
      case NORMAL -> PipeHealth.NORMAL;
      case WARN -> PipeHealth.WARN;
      case ERROR -> PipeHealth.ERROR;
    };
  }
}
