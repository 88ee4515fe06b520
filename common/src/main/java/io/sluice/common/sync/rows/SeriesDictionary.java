package io.sluice.common.sync.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.sync.StoredSeries;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * Codes which series a column belongs to. A series is defined once and then referred to by number,
 * or at almost no cost if it follows the same series as last time.
 *
 * <p>A full dictionary keeps its entries and defines further series each time. Evicting the least
 * recently used entry would miss every time, because series are written in cycles. The dictionary
 * is cleared after many such definitions, so that series which are no longer written make room.
 */
final class SeriesDictionary {
  private static final int DISTANCE_MAX = 32;

  static final int UNLISTED_MAX = 1 << 18;

  private static final List<TSDataType> TYPES =
      List.of(
          TSDataType.BOOLEAN,
          TSDataType.INT32,
          TSDataType.INT64,
          TSDataType.FLOAT,
          TSDataType.DOUBLE,
          TSDataType.TEXT,
          TSDataType.TIMESTAMP,
          TSDataType.DATE,
          TSDataType.BLOB,
          TSDataType.STRING);

  private final RowFormat format;
  private final List<SeriesState> byId = new ArrayList<>();

  /** Filled only by the writer. */
  private final Map<StoredSeries, SeriesState> bySeries = new HashMap<>();

  private final short[] isSuccessor = RangeCoder.probabilities(1);
  private final short[] isListed = RangeCoder.probabilities(1);
  private final short[] isNear = RangeCoder.probabilities(1);
  private final short[] distances = RangeCoder.probabilities(DISTANCE_MAX);
  private final short[] sameDevice = RangeCoder.probabilities(1);
  private final short[] aligned = RangeCoder.probabilities(1);
  private final short[] types = RangeCoder.probabilities(16);
  private final short[] encodings = RangeCoder.probabilities(1 << Byte.SIZE);
  private final short[] compressions = RangeCoder.probabilities(1 << Byte.SIZE);
  private final Texts devices = new Texts();
  private final Texts measurements = new Texts();
  private SeriesState previous;
  private long weight;
  private int unlisted;

  SeriesDictionary(RowFormat format) {
    this.format = format;
  }

  /** Codes a series, which is null when reading. */
  SeriesState code(RangeCoder coder, StoredSeries series) throws MalformedRowsException {
    SeriesState state = previous == null ? null : previous.successor;
    if (state == null || !coder.code(isSuccessor, 0, state.series.equals(series))) {
      state = bySeries.get(series);
      state =
          coder.code(isListed, 0, state != null)
              ? codeId(coder, state)
              : add(coder, codeDefinition(coder, series));
      if (previous != null && state.id != SeriesState.UNLISTED) {
        previous.successor = state;
      }
    }
    previous = state;
    return state;
  }

  private SeriesState codeId(RangeCoder coder, SeriesState state) throws MalformedRowsException {
    long id = state == null ? 0 : state.id;
    // If some series have not changed, the next one is usually close.
    int next = previous == null ? 0 : previous.id + 1;
    if (format != RowFormat.VERSION_4
        && coder.code(isNear, 0, id >= next && id < next + DISTANCE_MAX)) {
      id = (long) next + coder.codeSymbol(distances, (int) (id - next));
    } else {
      id = coder.codePlain(id, Residuals.length(byId.size()));
    }
    if (id >= byId.size()) {
      throw new MalformedRowsException("it refers to series " + id + ", which was not defined");
    }
    return byId.get((int) id);
  }

  private SeriesState add(RangeCoder coder, StoredSeries series) {
    if (weight + RowBatch.weight(series) > format.dictionaryWeightMax) {
      if (++unlisted < UNLISTED_MAX) {
        return new SeriesState(series, SeriesState.UNLISTED);
      }
      byId.clear();
      bySeries.clear();
      weight = 0;
      unlisted = 0;
    }
    var state = new SeriesState(series, byId.size());
    weight += RowBatch.weight(series);
    byId.add(state);
    if (coder.writing()) {
      bySeries.put(series, state);
    }
    return state;
  }

  private StoredSeries codeDefinition(RangeCoder coder, StoredSeries series)
      throws MalformedRowsException {
    boolean known = series != null;
    String device = previous == null ? "" : previous.series.device();
    if (!coder.code(sameDevice, 0, known && series.device().equals(device))) {
      device = codeName(coder, devices, known ? series.device() : "");
    }
    String measurement = codeName(coder, measurements, known ? series.measurement() : "");
    boolean isAligned = coder.code(aligned, 0, known && series.aligned());
    int type = coder.codeSymbol(types, known ? TYPES.indexOf(series.type()) : 0);
    int encoding = coder.codeSymbol(encodings, known ? series.encoding().serialize() : 0);
    int compression = coder.codeSymbol(compressions, known ? series.compression().serialize() : 0);
    if (known) {
      return series;
    } else if (type >= TYPES.size()) {
      throw new MalformedRowsException("data type " + type + " is unknown");
    }
    try {
      return new StoredSeries(
          device,
          measurement,
          isAligned,
          TYPES.get(type),
          TSEncoding.deserialize((byte) encoding),
          CompressionType.deserialize((byte) compression));
    } catch (IllegalArgumentException e) {
      throw new MalformedRowsException(
          "encoding " + encoding + " or compression " + compression + " is unknown");
    }
  }

  private static String codeName(RangeCoder coder, Texts texts, String name)
      throws MalformedRowsException {
    return new String(texts.code(coder, name.getBytes(UTF_8), 0, RowBatch.WEIGHT_MAX), UTF_8);
  }
}
