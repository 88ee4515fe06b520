package io.sluice.datanode.query.into;

import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;

/** Writes rows like those of clients. */
public interface TargetWriter {
  /** The storage settings of a new series. */
  SeriesSpec spec(String measurement, TSDataType type);

  /** Writes rows; returns for each the reason of its refusal, empty if it was written. */
  List<Optional<StatusException>> write(List<LogEntry.Row> rows);
}
