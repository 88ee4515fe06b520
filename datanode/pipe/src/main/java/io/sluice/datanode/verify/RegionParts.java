package io.sluice.datanode.verify;

import io.sluice.common.sync.digest.DigestLimits;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** Divides a region's series, grouped by device, into parts small enough for one request. */
final class RegionParts {
  /** Few enough that an initial cut spans a useful number of rows. */
  private static final int SERIES_MAX = 1_000;

  private RegionParts() {}

  /**
   * @param series ordered by key
   */
  static List<DigestPart> of(List<SeriesKey> series) {
    List<DigestPart> parts = new ArrayList<>();
    String device = null;
    List<String> measurements = new ArrayList<>();
    int chars = 0;
    for (SeriesKey one : series) {
      String measurement = one.measurement();
      boolean full =
          measurements.size() == SERIES_MAX
              || chars + measurement.length() > DigestLimits.CHARS_MAX;
      if (!one.device().equals(device) || full) {
        add(parts, device, measurements);
        device = one.device();
        measurements = new ArrayList<>();
        chars = device.length();
      }
      measurements.add(measurement);
      chars += measurement.length();
    }
    add(parts, device, measurements);
    return parts;
  }

  /** Like {@link #of}, for parts that both ends hash with the types of these series. */
  static List<DigestPart> withTypes(List<SeriesInfo> series) {
    List<TSDataType> types = series.stream().map(one -> one.spec().type()).toList();
    List<DigestPart> parts = new ArrayList<>();
    int from = 0;
    for (DigestPart part : of(series.stream().map(SeriesInfo::key).toList())) {
      int to = from + part.measurements().size();
      parts.add(new DigestPart(part.device(), part.measurements(), types.subList(from, to)));
      from = to;
    }
    return parts;
  }

  private static void add(List<DigestPart> parts, String device, List<String> measurements) {
    if (!measurements.isEmpty()) {
      parts.add(new DigestPart(device, measurements));
    }
  }
}
