package io.sluice.common.sync.rows;

import io.sluice.common.sync.rows.Decimals.Width;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.utils.Binary;

/** The layout of a batch, and the state that the two ends of a connection keep equal. */
final class BatchModel {
  private final SeriesDictionary dictionary;
  private final Residuals columnCounts = new Residuals();
  private final Residuals pointCounts = new Residuals();
  private final short[] sharesTimes = RangeCoder.probabilities(2);
  private final short[] startsNearby = RangeCoder.probabilities(1);
  private final Residuals timeErrors = new Residuals();
  private final Residuals startOffsets = new Residuals();
  private final short[] booleans = RangeCoder.probabilities(4);
  private final Residuals integerErrors = new Residuals();
  private final Decimals decimals = new Decimals();
  private final Texts texts = new Texts();
  private int lastColumnCount;

  /** The first time of the previous column, also across batches. */
  private long lastStart;

  /** The weight that the current batch may still gain. It is charged before memory is allocated. */
  private long room;

  BatchModel(RowFormat format) {
    dictionary = new SeriesDictionary(format);
  }

  /** Codes a batch, which is empty when reading. */
  List<SeriesPoints> code(RangeCoder coder, List<SeriesPoints> columns)
      throws MalformedRowsException {
    room = RowBatch.WEIGHT_MAX;
    lastColumnCount =
        columnCounts.codeCount(
            coder, columns.size(), lastColumnCount, room / RowBatch.COLUMN_WEIGHT);
    List<SeriesPoints> result = new ArrayList<>(lastColumnCount);
    SeriesPoints previous = null;
    for (int i = 0; i < lastColumnCount; i++) {
      previous = codeColumn(coder, coder.writing() ? columns.get(i) : null, previous);
      result.add(previous);
    }
    return result;
  }

  private SeriesPoints codeColumn(RangeCoder coder, SeriesPoints column, SeriesPoints previous)
      throws MalformedRowsException {
    boolean writing = coder.writing();
    SeriesState state = dictionary.code(coder, writing ? column.series() : null);
    charge(RowBatch.weight(state.series));
    state.sharedTimes =
        previous != null
            && coder.code(
                sharesTimes, state.sharedTimes ? 1 : 0, writing && column.hasTimesOf(previous));
    int count =
        state.sharedTimes
            ? previous.count()
            : pointCounts.codeCount(coder, writing ? column.count() : 0, state.lastCount, room);
    if (count == 0) {
      throw new MalformedRowsException("a column has no points");
    }
    charge((long) count * RowBatch.POINT_WEIGHT);
    state.lastCount = count;
    SeriesPoints points = column;
    if (!writing) {
      long[] times = state.sharedTimes ? previous.times() : new long[count];
      Object values = SeriesPoints.newValues(state.series.type(), count);
      points = new SeriesPoints(state.series, times, values, count);
    }
    if (state.sharedTimes) {
      state.times.skipTo(points.times()[count - 1]);
    } else {
      codeTimes(coder, state.times, points.times(), count);
    }
    for (int i = 0; i < count; i++) {
      codeValue(coder, state, points.values(), i);
    }
    return points;
  }

  private void codeTimes(RangeCoder coder, Predictor predictor, long[] times, int count)
      throws MalformedRowsException {
    // A new series, or one of several devices that are read in turn, starts near the last column.
    int ownLength = Residuals.length(times[0] - predictor.prediction());
    boolean nearby =
        coder.code(startsNearby, 0, Residuals.length(times[0] - lastStart) + 2 < ownLength);
    if (nearby) {
      lastStart += startOffsets.code(coder, times[0] - lastStart, 0);
      predictor.observe(lastStart);
    } else {
      lastStart = predictor.code(coder, timeErrors, times[0]);
    }
    for (int i = 0; i < count; i++) {
      long time = i == 0 ? lastStart : predictor.code(coder, timeErrors, times[i]);
      if (!coder.writing()) {
        times[i] = time;
      }
    }
  }

  /** Codes one element of {@code array}. The arrays of the writer are shared and stay untouched. */
  private void codeValue(RangeCoder coder, SeriesState state, Object array, int i)
      throws MalformedRowsException {
    boolean reading = !coder.writing();
    if (array instanceof double[] values) {
      long bits = decimals.code(coder, state, Width.DOUBLE, Double.doubleToRawLongBits(values[i]));
      if (reading) {
        values[i] = Double.longBitsToDouble(bits);
      }
    } else if (array instanceof float[] values) {
      long bits = decimals.code(coder, state, Width.FLOAT, Float.floatToRawIntBits(values[i]));
      if (reading) {
        values[i] = Float.intBitsToFloat((int) bits);
      }
    } else if (array instanceof long[] values) {
      long value = state.values.code(coder, integerErrors, values[i]);
      if (reading) {
        values[i] = value;
      }
    } else if (array instanceof int[] values) {
      long value = state.values.code(coder, integerErrors, values[i]);
      if (reading) {
        values[i] = (int) value;
      }
    } else if (array instanceof boolean[] values) {
      boolean value = coder.code(booleans, state.history, values[i]);
      state.history = (byte) ((2 * state.history + (value ? 1 : 0)) & 3);
      if (reading) {
        values[i] = value;
      }
    } else {
      Binary[] values = (Binary[]) array;
      byte[] text = reading ? Texts.EMPTY : values[i].getValues();
      text = texts.code(coder, text, (int) state.values.prediction(), room);
      charge(RowBatch.weight(text));
      state.values.skipTo(Texts.slotOf(text));
      if (reading) {
        values[i] = new Binary(text);
      }
    }
  }

  private void charge(long weight) throws MalformedRowsException {
    room -= weight;
    if (room < 0) {
      throw new MalformedRowsException("it exceeds the size limit of a batch");
    }
  }
}
