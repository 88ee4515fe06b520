package io.sluice.storage.convert;

import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.PropertyUpdate;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.WiderType;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds the definitions under which a region stores the series of another cluster. */
public final class ReceivedSeries {
  private ReceivedSeries() {}

  /**
   * Returns the region's definition of each series that is sent with another type or alignment. A
   * new series that is sent with several types gets the widest.
   */
  static Map<SeriesKey, SeriesInfo> differing(RegionImage image, List<SeriesInfo> sent) {
    Map<SeriesKey, SeriesSpec> newSpecs = new HashMap<>();
    Map<String, Boolean> newAlignments = new HashMap<>();
    Map<SeriesKey, SeriesInfo> differing = new LinkedHashMap<>();
    for (SeriesInfo series : sent) {
      DeviceSchema device = image.schema().get(series.device());
      boolean aligned =
          device == null
              ? newAlignments.computeIfAbsent(series.device(), path -> series.aligned())
              : device.aligned();
      SeriesSpec spec = device == null ? null : device.spec(series.spec().measurement());
      boolean otherType;
      if (spec == null) {
        SeriesSpec earlier = newSpecs.getOrDefault(series.key(), series.spec());
        otherType = earlier.type() != series.spec().type();
        spec =
            otherType && WiderType.takes(series.spec().type(), earlier.type())
                ? series.spec()
                : earlier;
        newSpecs.put(series.key(), spec);
      } else {
        otherType = spec.type() != series.spec().type();
      }
      if (otherType || aligned != series.aligned()) {
        differing.put(series.key(), new SeriesInfo(series.device(), aligned, spec));
      }
    }
    return differing;
  }

  /** Returns properties whose series have the region's definitions, where their points can too. */
  public static LogEntry.LoadProperties convert(RegionImage image, LogEntry.LoadProperties load) {
    Map<SeriesKey, SeriesInfo> differing =
        differing(image, load.updates().stream().map(PropertyUpdate::series).toList());
    List<PropertyUpdate> updates = new ArrayList<>();
    for (PropertyUpdate update : load.updates()) {
      SeriesInfo sent = update.series();
      SeriesInfo here = differing.getOrDefault(sent.key(), sent);
      boolean fits = ExactConversion.convertible(sent.spec().type(), here.spec().type());
      updates.add(fits ? new PropertyUpdate(here, update.layers()) : update);
    }
    return new LogEntry.LoadProperties(
        load.source(), load.expect(), load.set(), updates, load.samplings());
  }
}
