package io.sluice.storage.read.series;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import java.util.function.Supplier;
import org.apache.tsfile.enums.TSDataType;

/** Points can be read as a wider type, and as any type whose values have the same class. */
final class PointTypes {
  private PointTypes() {}

  /**
   * @param place where the points are, for the error's text
   * @throws StatusException when points of type {@code found} cannot be returned as {@code wanted}
   */
  static void check(SeriesKey series, TSDataType wanted, TSDataType found, Supplier<String> place)
      throws StatusException {
    if (wanted != found
        && !ExactConversion.widens(found, wanted)
        && PointBatch.newValues(wanted, 0).getClass()
            != PointBatch.newValues(found, 0).getClass()) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR,
          place.get() + " holds " + series.path() + " as " + found + ", not " + wanted);
    }
  }
}
