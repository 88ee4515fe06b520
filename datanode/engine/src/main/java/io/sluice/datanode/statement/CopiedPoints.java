package io.sluice.datanode.statement;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.into.TargetWriter;
import io.sluice.datanode.write.PointWriter;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;

/** Writes what SELECT INTO copies as if a client had sent it. */
record CopiedPoints(PointWriter writer) implements TargetWriter {
  @Override
  public SeriesSpec spec(String measurement, TSDataType type) {
    return writer.storage().spec(measurement, type);
  }

  @Override
  public List<Optional<StatusException>> write(List<LogEntry.Row> rows) {
    return writer.writeRows(rows).stream().map(CopiedPoints::refusal).toList();
  }

  private static Optional<StatusException> refusal(WriteOutcome outcome) {
    // Expired rows are written though they are invisible; writing them again would not help.
    return outcome.done() || outcome.code() == StatusCode.OUT_OF_TTL
        ? Optional.empty()
        : Optional.of(new StatusException(outcome.code(), outcome.text()));
  }
}
