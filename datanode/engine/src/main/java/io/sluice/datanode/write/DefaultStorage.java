package io.sluice.datanode.write;

import io.sluice.storage.point.SeriesSpec;
import java.util.EnumMap;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** Encodings and compression of series that were created without stating them. */
public record DefaultStorage(Map<TSDataType, TSEncoding> encodings, CompressionType compression) {
  /**
   * The encodings of IoTDB 2, so that SHOW TIMESERIES answers alike: RLE for BOOLEAN, TS_2DIFF for
   * integers, TIMESTAMP and DATE, GORILLA for FLOAT and DOUBLE, and PLAIN for texts. The
   * compression is SNAPPY, as in IoTDB 1.2.
   */
  public static DefaultStorage standard() {
    Map<TSDataType, TSEncoding> encodings = new EnumMap<>(TSDataType.class);
    encodings.put(TSDataType.BOOLEAN, TSEncoding.RLE);
    encodings.put(TSDataType.INT32, TSEncoding.TS_2DIFF);
    encodings.put(TSDataType.INT64, TSEncoding.TS_2DIFF);
    encodings.put(TSDataType.FLOAT, TSEncoding.GORILLA);
    encodings.put(TSDataType.DOUBLE, TSEncoding.GORILLA);
    encodings.put(TSDataType.TEXT, TSEncoding.PLAIN);
    encodings.put(TSDataType.STRING, TSEncoding.PLAIN);
    encodings.put(TSDataType.BLOB, TSEncoding.PLAIN);
    encodings.put(TSDataType.TIMESTAMP, TSEncoding.TS_2DIFF);
    encodings.put(TSDataType.DATE, TSEncoding.TS_2DIFF);
    return new DefaultStorage(Map.copyOf(encodings), CompressionType.SNAPPY);
  }

  /** Whether series can have this type. */
  public boolean stores(TSDataType type) {
    return encodings.containsKey(type);
  }

  public SeriesSpec spec(String measurement, TSDataType type) {
    return new SeriesSpec(measurement, type, encodings.get(type), compression);
  }
}
