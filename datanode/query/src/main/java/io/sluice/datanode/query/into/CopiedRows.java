package io.sluice.datanode.query.into;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.storage.read.NoRows;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;

/**
 * Copies a query's rows when its first block is read. Its own rows are the answer: how many points
 * were written to each series. Not thread-safe.
 */
final class CopiedRows implements RowBlocks {
  static final int BATCH_ROWS_MAX = 5_000;

  /** Estimated size of a batch; it ends with the row that exceeds this. */
  private static final long BATCH_BYTES = 4 << 20;

  private static final int POINT_BYTES = 24;

  private final List<Copy> copies;
  private final RowBlocks rows;
  private final boolean timed;
  private final boolean byDevice;
  private final Targets targets;
  private final TargetWriter writer;
  private final long[] points;

  /** Contains null if rows are not by device. */
  private final Set<String> devicesWithRows = new HashSet<>();

  private final List<LogEntry.Row> batch = new ArrayList<>();
  private long batchBytes;
  private final TimePrecision precision;
  private long written;

  /** Null until the rows are copied. */
  private RowBlocks answer;

  /**
   * @param rows that are copied; closed with these
   * @param timed whether rows have times; otherwise they are written at 0
   * @param byDevice whether their first column is the device
   */
  CopiedRows(
      List<Copy> copies,
      RowBlocks rows,
      boolean timed,
      boolean byDevice,
      Targets targets,
      TargetWriter writer,
      TimePrecision precision) {
    this.precision = precision;
    this.copies = copies;
    this.rows = rows;
    this.timed = timed;
    this.byDevice = byDevice;
    this.targets = targets;
    this.writer = writer;
    this.points = new long[copies.size()];
  }

  /** The answer's columns, without a row. */
  static ResultTable table(boolean byDevice) {
    ResultTable table = new ResultTable();
    if (byDevice) {
      table.text("SourceDevice");
    }
    return table.text("SourceColumn", "TargetTimeseries").columns(TSDataType.INT32, "Written");
  }

  StatementResult.Rows result() {
    return new StatementResult.Rows(table(byDevice).result().columns(), false, this);
  }

  @Override
  public TsBlock next() throws StatusException {
    if (answer == null) {
      answer = NoRows.INSTANCE; // A failed statement must not be started again.
      copy();
      answer = counts();
    }
    return answer.next();
  }

  private RowBlocks counts() {
    ResultTable table = table(byDevice);
    for (int i = 0; i < points.length; i++) {
      Copy copy = copies.get(i);
      if (!devicesWithRows.contains(copy.sourceDevice())) {
        continue;
      }
      String source = copy.source().unnamed();
      int count = (int) Math.min(points[i], Integer.MAX_VALUE);
      if (byDevice) {
        table.row(copy.sourceDevice(), source, copy.path(), count);
      } else {
        table.row(source, copy.path(), count);
      }
    }
    return table.blocks();
  }

  private void copy() throws StatusException {
    for (TsBlock block = read(); block != null; block = read()) {
      for (int row = 0; row < block.getPositionCount(); row++) {
        long timeMs = timed ? block.getTimeByIndex(row) : 0;
        String device = device(block, row);
        devicesWithRows.add(device);
        for (TargetDevice target : targets.of(device)) {
          add(target.row(block, row, timeMs, points));
        }
      }
    }
    write();
  }

  private TsBlock read() throws StatusException {
    try {
      return rows.next();
    } catch (StatusException e) {
      throw stopped("", e);
    }
  }

  private String device(TsBlock block, int row) {
    return byDevice
        ? block.getColumn(0).getBinary(row).getStringValue(StandardCharsets.UTF_8)
        : null;
  }

  private void add(LogEntry.Row row) throws StatusException {
    if (row.values().isEmpty()) {
      return;
    }
    batch.add(row);
    for (Object value : row.values()) {
      batchBytes += POINT_BYTES + (value instanceof Binary bytes ? bytes.getLength() : 0);
    }
    if (batch.size() == BATCH_ROWS_MAX || batchBytes > BATCH_BYTES) {
      write();
    }
  }

  private void write() throws StatusException {
    if (batch.isEmpty()) {
      return;
    }
    List<Optional<StatusException>> refusals = writer.write(List.copyOf(batch));
    int failed = -1;
    for (int i = 0; i < batch.size(); i++) {
      if (refusals.get(i).isEmpty()) {
        written += batch.get(i).values().size();
      } else if (failed < 0) {
        failed = i;
      }
    }
    if (failed >= 0) {
      LogEntry.Row row = batch.get(failed);
      String where = " at %s, %s".formatted(row.device(), precision.instant(row.time()));
      throw stopped(where, refusals.get(failed).get());
    }
    batch.clear();
    batchBytes = 0;
  }

  /**
   * The error after a refused row. That row may have been written in part, or be written later,
   * hence "at least".
   */
  private StatusException stopped(String where, StatusException cause) {
    return new StatusException(
        cause.code(),
        "SELECT INTO stopped%s: %s; at least %d points were written and are kept"
            .formatted(where, cause.getMessage(), written),
        cause);
  }

  @Override
  public void pause() {
    rows.pause();
  }

  @Override
  public void close() {
    rows.close();
  }
}
