package io.sluice.datanode.query.held;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.expression.InputColumn;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.RowBlocks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BooleanColumn;
import org.apache.tsfile.read.common.block.column.LongColumn;
import org.apache.tsfile.read.common.block.column.TimeColumn;

/**
 * Turns the rows of a scan into consecutive intervals in which no input changes. Each interval is a
 * row with the time of its start. The intervals cover their range completely, except for the time
 * before the first point if the range has no start. Not thread-safe.
 */
public final class HeldRows implements RowBlocks {
  /** The length of each interval. It is 0 after {@link Range#weighedUntil}. */
  public static final InputColumn TICKS = new InputColumn(0, TSDataType.INT64);

  /** Whether a known point, a border, or the start or end of a gap has begun the interval. */
  public static final InputColumn CHANGED = new InputColumn(1, TSDataType.BOOLEAN);

  private static final int ROWS_MAX = 1_024;
  private static final int ROWS_MIN = 16;
  private static final int VALUES_MAX = 1 << 17;

  private final RowBlocks scan;
  private final List<InputTrack> tracks = new ArrayList<>();
  private final Range range;
  private final int rowsMax;
  private final Reservation memory = Reservation.open();

  /** For the block that the tracks have read. */
  private final Reservation read = memory.part();

  /** The first block that the tracks have not read; null after the last one. */
  private TsBlock following;

  /** The timestamps of the block that the tracks have read, and how many of them have passed. */
  private long[] pointTimes = {};

  private int passed;

  /** The last times at which values of that block are known, if no point follows directly. */
  private long[] expiries;

  private int nextExpiry;

  /** The start of the next interval. */
  private long time;

  /** The last time before the next border. */
  private long beforeBorder;

  private boolean atBorder;
  private boolean begun;
  private boolean ended;

  /** The places of a series, of its qualities, and of each {@code @online} above it in the scan. */
  public record Input(TSDataType type, int value, List<Integer> qualities, List<Integer> online) {}

  /**
   * The times of the intervals.
   *
   * @param times not empty
   * @param weighedUntil the end of the time that aggregates count
   * @param borders returns the last time of an interval that contains a given time, for windows and
   *     conditions on time
   */
  public record Range(TimeRange times, long weighedUntil, LongUnaryOperator borders) {}

  /** Creates the rows. It advances the states, which must be those before the range. */
  public HeldRows(RowBlocks scan, List<Input> inputs, List<HeldValue> states, Range range) {
    this.scan = scan;
    for (int i = 0; i < inputs.size(); i++) {
      tracks.add(new InputTrack(inputs.get(i), states.get(i), range.times().first()));
    }
    this.range = range;
    this.rowsMax = rowsPerBlock(inputs.size());
  }

  /** Returns how many rows of some series can be in memory together. */
  public static int rowsPerBlock(int series) {
    return Math.max(ROWS_MIN, Math.min(ROWS_MAX, VALUES_MAX / Math.max(1, series)));
  }

  /** Returns the column of an input's held value, which is null while that is unknown. */
  public static InputColumn valueOf(int input, TSDataType type) {
    return new InputColumn(2 + 2 * input, type);
  }

  /** Returns the column that says whether an input has a point at the start of the interval. */
  public static InputColumn pointOf(int input) {
    return new InputColumn(3 + 2 * input, TSDataType.BOOLEAN);
  }

  @Override
  public TsBlock next() throws StatusException {
    Cancellation.check();
    if (!begun) {
      begin();
    }
    if (ended) {
      return null;
    }
    if (passed == pointTimes.length && following != null && following.getStartTime() == time) {
      readPoints();
    }
    memory.resize(BlockSizes.of(rowsMax, 2L + tracks.size()));
    Timeline timeline = timeline();
    int rows = timeline.rows();
    Column[] all = new Column[2 + 2 * tracks.size()];
    all[TICKS.place()] = new LongColumn(rows, Optional.empty(), timeline.ticks());
    all[CHANGED.place()] = new BooleanColumn(rows, Optional.empty(), timeline.changed());
    for (int i = 0; i < tracks.size(); i++) {
      boolean[] hasPoint = new boolean[rows];
      Column values = tracks.get(i).values(timeline, hasPoint);
      all[valueOf(i, values.getDataType()).place()] = values;
      all[pointOf(i).place()] = new BooleanColumn(rows, Optional.empty(), hasPoint);
    }
    return new TsBlock(rows, new TimeColumn(rows, timeline.starts()), all);
  }

  private void begin() throws StatusException {
    begun = true;
    following = scan.next();
    time = range.times().first();
    if (time == Long.MIN_VALUE) {
      ended = following == null;
      time = ended ? time : following.getStartTime();
    } else {
      atBorder = range.borders().applyAsLong(time - 1) < time;
    }
    beforeBorder = lastBeforeBorder();
    findExpiries();
  }

  private void readPoints() throws StatusException {
    TsBlock block = following;
    read.resize(BlockSizes.of(block));
    pointTimes = new long[block.getPositionCount()];
    for (int row = 0; row < pointTimes.length; row++) {
      pointTimes[row] = block.getTimeByIndex(row);
    }
    tracks.forEach(track -> track.read(block, pointTimes));
    findExpiries();
    passed = 0;
    following = scan.next();
  }

  private void findExpiries() {
    LongStream.Builder all = LongStream.builder();
    tracks.forEach(track -> track.addExpiries(all));
    expiries = all.build().toArray();
    Arrays.sort(expiries);
    nextExpiry = 0;
  }

  private long lastBeforeBorder() {
    long last =
        time > range.weighedUntil()
            ? Long.MAX_VALUE
            : Math.min(range.weighedUntil(), range.borders().applyAsLong(time));
    return Math.min(last, range.times().last());
  }

  /** Divides the time up to the following block of points, or until a block of rows is full. */
  private Timeline timeline() {
    long end = following == null ? range.times().last() : following.getStartTime() - 1;
    long[] starts = new long[rowsMax];
    long[] ticks = new long[rowsMax];
    int[] points = new int[rowsMax];
    boolean[] changed = new boolean[rowsMax];
    int rows = 0;
    long last;
    do {
      passed += passed < pointTimes.length && pointTimes[passed] == time ? 1 : 0;
      while (nextExpiry < expiries.length && expiries[nextExpiry] < time) {
        nextExpiry++;
      }
      long limit = Math.min(end, beforeBorder);
      limit = nextExpiry < expiries.length ? Math.min(limit, expiries[nextExpiry]) : limit;
      boolean weighed = time <= range.weighedUntil();
      changed[rows] = atBorder;
      // Up to the limit, only points begin intervals.
      int number = passed;
      long start = time;
      while (true) {
        last = number < pointTimes.length ? Math.min(limit, pointTimes[number] - 1) : limit;
        starts[rows] = start;
        ticks[rows] = weighed ? Lengths.between(start, last) : 0;
        points[rows++] = number;
        if (last == limit || rows == rowsMax) {
          break;
        }
        start = pointTimes[number++];
      }
      passed = number;
      ended = last == range.times().last();
      atBorder = last == beforeBorder;
      time = last + 1;
      if (atBorder && !ended) {
        beforeBorder = lastBeforeBorder();
      }
    } while (last != end && rows < rowsMax);
    return new Timeline(rows, starts, ticks, points, changed);
  }

  @Override
  public void pause() {
    scan.pause();
  }

  @Override
  public void close() {
    memory.close();
    scan.close();
  }
}
