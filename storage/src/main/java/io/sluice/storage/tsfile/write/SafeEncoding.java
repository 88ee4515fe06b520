package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import java.util.EnumSet;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * Chooses the encoding of a column: that of its series, unless the library's encoder would change
 * values, or unless they are short decimals, which TS_2DIFF stores in a fraction of the space that
 * GORILLA needs. Each chunk names its encoding for readers.
 */
final class SafeEncoding {
  /** SPRINTZ doubles differences of neighbours without looking for overflow. */
  private static final long SPRINTZ_INT_MAX = 1L << 28;

  private static final long SPRINTZ_LONG_MAX = 1L << 60;

  /** Encodings that preserve every FLOAT and DOUBLE; others round, or confuse signs. */
  private static final Set<TSEncoding> LOSSLESS_FOR_FRACTIONS =
      EnumSet.of(TSEncoding.PLAIN, TSEncoding.GORILLA, TSEncoding.CHIMP);

  /** With fewer points, the header of a TS_2DIFF block outweighs what it saves. */
  private static final int DECIMAL_POINTS_MIN = 8;

  private SafeEncoding() {}

  /** Returns an encoder that does not change these points. */
  static ValueEncoder encoder(SeriesSpec spec, PointBatch points, TsFileDialect dialect) {
    TSEncoding encoding = dialect.encoding(spec.type(), of(spec, points));
    if (isFraction(spec.type())
        && dialect.accepts(spec.type(), TSEncoding.TS_2DIFF)
        && encoding == TSEncoding.GORILLA
        && points.count() >= DECIMAL_POINTS_MIN) {
      OptionalInt places = DecimalPlaces.of(points);
      if (places.isPresent()) {
        return new ValueEncoder(TSEncoding.TS_2DIFF, places.getAsInt());
      }
    }
    return new ValueEncoder(encoding, 0);
  }

  static boolean isFraction(TSDataType type) {
    return type == TSDataType.FLOAT || type == TSDataType.DOUBLE;
  }

  static TSEncoding of(SeriesSpec spec, PointBatch points) {
    TSEncoding wanted = spec.encoding();
    if (isFraction(spec.type()) && !LOSSLESS_FOR_FRACTIONS.contains(wanted)) {
      return TSEncoding.GORILLA;
    }
    return wanted == TSEncoding.SPRINTZ && !sprintzHolds(points) ? TSEncoding.TS_2DIFF : wanted;
  }

  private static boolean sprintzHolds(PointBatch points) {
    boolean holds = true;
    if (points.values() instanceof int[] ints) {
      for (int i = 0; i < points.count(); i++) {
        holds &= -SPRINTZ_INT_MAX < ints[i] && ints[i] < SPRINTZ_INT_MAX;
      }
    } else if (points.values() instanceof long[] longs) {
      for (int i = 0; i < points.count(); i++) {
        holds &= -SPRINTZ_LONG_MAX < longs[i] && longs[i] < SPRINTZ_LONG_MAX;
      }
    }
    return holds;
  }
}
