package io.sluice.datanode.write;

import io.sluice.common.status.StatusCode;
import io.sluice.common.value.Conversions;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** The measurements of one write that cannot be stored; the others are. Not thread-safe. */
final class LeftOut {
  /** The error names this many measurements, so that its size does not depend on the write. */
  private static final int NAMED_MAX = 10;

  private static final int NAME_CHARS_MAX = 200;
  private static final int VALUE_CHARS_MAX = 60;

  private final List<String> measurements = new ArrayList<>();
  private final List<String> causes = new ArrayList<>();
  private int count;

  void add(String measurement, String cause) {
    if (count++ < NAMED_MAX) {
      measurements.add(shorten(measurement, NAME_CHARS_MAX));
      causes.add(cause);
    }
  }

  /** Returns the client's answer, given the outcome of the other measurements. */
  WriteOutcome outcome(WriteOutcome written) {
    if (count == 0 || !written.done()) {
      return written;
    }
    return new WriteOutcome(
        StatusCode.METADATA_ERROR,
        "Fail to insert measurements %s caused by %s%s"
            .formatted(
                measurements,
                causes,
                count > NAMED_MAX ? ", and " + (count - NAMED_MAX) + " more" : ""),
        false);
  }

  /** Describes a value that its series cannot represent. */
  static String inconvertible(SeriesKey series, TSDataType type, Object value) {
    return "data type is not consistent, input %s, registered %s of %s"
            .formatted(shorten(value.toString(), VALUE_CHARS_MAX), type, name(series))
        + Conversions.advice(name(series), type, value.toString());
  }

  /** Returns the path of a series for a message. */
  static String name(SeriesKey series) {
    return shorten(series.device(), NAME_CHARS_MAX)
        + "."
        + shorten(series.measurement(), NAME_CHARS_MAX);
  }

  private static String shorten(String text, int charsMax) {
    return text.length() <= charsMax ? text : text.substring(0, charsMax) + "...";
  }
}
