package io.sluice.storage.tsfile.write;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.iotdb.IotdbNames;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/** The program that reads a new TsFile, which determines its version, names and encodings. */
public enum TsFileDialect {
  /** Format version 4 with Sluice's names and any encoding. */
  SLUICE,

  /**
   * Like {@link #SLUICE}, but the writer may choose a smaller layout than the schema describes (ADR
   * 105). Versions before 0.6.0 must not get such a file.
   */
  COMPACT,

  /** Format version 3 with IoTDB's names and the encodings that are safe there. */
  IOTDB_1,

  /** Like {@link #IOTDB_1}, in format version 4. */
  IOTDB_2;

  /** Returns the dialect of a region's files, which any node of the cluster may have to merge. */
  public static TsFileDialect storedBy(ClusterFeatures cluster) {
    return cluster.supports(Feature.COMPACT_FILES) ? COMPACT : SLUICE;
  }

  public boolean isSluice() {
    return this == SLUICE || this == COMPACT;
  }

  /** Returns how the reader spells a device. */
  public String device(String device) {
    return isSluice() ? device : IotdbNames.path(device);
  }

  /** Returns how the reader spells a measurement. The time column's empty name stays empty. */
  String measurement(String measurement) {
    return isSluice() || measurement.isEmpty() ? measurement : IotdbNames.node(measurement);
  }

  /**
   * Returns whether a chunk may have this encoding.
   *
   * <p>IoTDB uses a chunk's encoding for the series that it creates, and whenever it splits or
   * compacts the chunk. With RLE or TS_2DIFF it then rounds FLOAT and DOUBLE values to two decimal
   * places. The newer encodings are not available in every version.
   */
  public boolean accepts(TSDataType type, TSEncoding encoding) {
    return isSluice()
        || switch (encoding) {
          case PLAIN, GORILLA, DICTIONARY -> true;
          case RLE, TS_2DIFF -> !SafeEncoding.isFraction(type);
          default -> false;
        };
  }

  /** Returns the encoding itself if it is accepted, and otherwise a lossless one that is. */
  TSEncoding encoding(TSDataType type, TSEncoding wanted) {
    if (accepts(type, wanted)) {
      return wanted;
    }
    return SafeEncoding.isFraction(type) ? TSEncoding.GORILLA : TSEncoding.TS_2DIFF;
  }
}
