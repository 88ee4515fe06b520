package io.sluice.common.continuous;

import io.sluice.common.time.TimeRange;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * How far a continuous query has come (ADR 82).
 *
 * @param finishedToMs all windows that end at or before this time have been computed
 * @param positions by region: the changes up to this position are in the results
 * @param lost periods whose rows and results a restore has lost, oldest first. The last one has no
 *     end until the query has run again.
 * @param leftOut the number of series that the query cannot process
 * @param leftOutCause empty if there are none
 */
public record QueryProgress(
    long finishedToMs,
    Map<UUID, LogPosition> positions,
    List<TimeRange> lost,
    int leftOut,
    String leftOutCause,
    ResultState results) {
  private static final int LOST_MAX = 16;
  private static final int CAUSE_CHARS_MAX = 1_000;

  /** Joins the oldest lost periods if there are too many, and limits the length of the cause. */
  public QueryProgress {
    positions = Collections.unmodifiableMap(new TreeMap<>(positions));
    List<TimeRange> kept = new ArrayList<>(lost);
    while (kept.size() > LOST_MAX) {
      TimeRange oldest = kept.remove(0);
      kept.set(0, oldest.span(kept.get(0)));
    }
    lost = List.copyOf(kept);
    leftOutCause = leftOutCause.substring(0, Math.min(leftOutCause.length(), CAUSE_CHARS_MAX));
  }

  /** Returns the state of a query whose first run reads from this time on. */
  public static QueryProgress from(long startMs) {
    return new QueryProgress(startMs, Map.of(), List.of(), 0, "", ResultState.INHERITED);
  }

  public QueryProgress with(ResultState other) {
    return new QueryProgress(finishedToMs, positions, lost, leftOut, leftOutCause, other);
  }

  /** Returns whether the progress has more than version 0.4.0 can read. */
  public boolean hasResultState() {
    return !results.equals(ResultState.INHERITED);
  }

  /**
   * Returns the state after a restore. The positions are discarded, because the regions were not
   * copied at the same moment as this state.
   *
   * @param backupMs when the backup began
   * @param sentToMs another cluster may have received results up to this time; {@link
   *     Long#MAX_VALUE} if that is not known
   */
  public QueryProgress restored(long backupMs, long sentToMs) {
    long fromMs = Math.min(finishedToMs, backupMs);
    List<TimeRange> all = new ArrayList<>(lost);
    if (sentToMs > fromMs) {
      all.add(new TimeRange(fromMs, sentToMs == Long.MAX_VALUE ? sentToMs : sentToMs - 1));
    }
    return new QueryProgress(fromMs, Map.of(), all, leftOut, leftOutCause, results);
  }

  /** Returns the lost periods at a run. The open one ends with the first run after its start. */
  public List<TimeRange> lostAt(long runMs) {
    return lost.stream()
        .map(
            period ->
                period.last() == Long.MAX_VALUE && runMs >= period.first()
                    ? new TimeRange(period.first(), runMs - 1)
                    : period)
        .filter(period -> !period.empty())
        .toList();
  }

  /** Returns the stored and transmitted form. */
  public byte[] toBytes() {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DataOutputStream(bytes)) {
      out.writeLong(finishedToMs);
      out.writeInt(positions.size());
      for (Map.Entry<UUID, LogPosition> region : positions.entrySet()) {
        out.writeLong(region.getKey().getMostSignificantBits());
        out.writeLong(region.getKey().getLeastSignificantBits());
        out.writeLong(region.getValue().index());
        out.writeLong(region.getValue().epoch());
      }
      out.writeInt(lost.size());
      for (TimeRange period : lost) {
        out.writeLong(period.first());
        out.writeLong(period.last());
      }
      out.writeInt(leftOut);
      out.writeUTF(leftOutCause);
      if (hasResultState()) {
        ResultStateBytes.write(out, results);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Decodes the result of {@link #toBytes}. */
  public static QueryProgress of(byte[] bytes) {
    try {
      var in = new DataInputStream(new ByteArrayInputStream(bytes));
      QueryProgress progress = read(in);
      return in.available() == 0 ? progress : progress.with(ResultStateBytes.read(in));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reads the result of {@link #toBytes} up to its {@link ResultState}. */
  public static QueryProgress read(DataInput in) throws IOException {
    long finishedToMs = in.readLong();
    Map<UUID, LogPosition> positions = new HashMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      positions.put(
          new UUID(in.readLong(), in.readLong()), new LogPosition(in.readLong(), in.readLong()));
    }
    List<TimeRange> lost = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      lost.add(new TimeRange(in.readLong(), in.readLong()));
    }
    return new QueryProgress(
        finishedToMs, positions, lost, in.readInt(), in.readUTF(), ResultState.INHERITED);
  }
}
