package io.sluice.datanode.query.into;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.value.Conversions;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.point.WiderType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The series that a statement writes to: existing ones with their own types, new ones with those of
 * the query.
 */
final class Targets {
  private final Map<String, SeriesInfo> existing = new HashMap<>();

  /** Whether each existing device is aligned, as its rows must be. */
  private final Map<String, Boolean> existingDevices = new HashMap<>();

  private final Map<String, Copy> paths = new LinkedHashMap<>();
  private final Map<Copy, StatusException> unfit = new LinkedHashMap<>();

  /** By source device, null if rows are not by device; then by target device. */
  private final Map<String, Map<String, TargetDevice>> devices = new HashMap<>();

  /**
   * @throws StatusException when two columns have one target
   */
  Targets(List<Copy> copies, ClusterRegions regions, TargetWriter writer) throws StatusException {
    find(copies, regions);
    Map<String, Boolean> alignments = new HashMap<>();
    for (int i = 0; i < copies.size(); i++) {
      Copy copy = copies.get(i);
      Boolean before = alignments.putIfAbsent(copy.device(), copy.aligned());
      if (before != null && before != copy.aligned()) {
        throw refused(copy.device() + " is a target both with and without ALIGNED");
      }
      SeriesInfo series = existing.get(copy.path());
      SeriesSpec spec =
          series == null ? writer.spec(copy.measurement(), copy.source().type()) : series.spec();
      if (series != null && !WiderType.takes(spec.type(), copy.source().type())) {
        unfit.put(copy, wrongType(copy, spec));
        continue;
      }
      if (paths.put(copy.device() + "." + spec.measurement(), copy) != null) {
        throw refused(copy.path() + " is the target of more than one column");
      }
      boolean aligned = existingDevices.getOrDefault(copy.device(), copy.aligned());
      devices
          .computeIfAbsent(copy.sourceDevice(), source -> new LinkedHashMap<>())
          .computeIfAbsent(copy.device(), device -> new TargetDevice(device, aligned))
          .add(i, copy.source().block(), spec);
    }
  }

  private void find(List<Copy> copies, ClusterRegions regions) throws StatusException {
    List<PathPattern> wanted = new ArrayList<>();
    for (Copy copy : copies) {
      wanted.add(PathPattern.parse(copy.path()));
    }
    for (SelectedSeries.Found found : SelectedSeries.matching(regions, wanted)) {
      SeriesInfo series = found.series();
      existing.put(series.key().path(), series);
      existingDevices.put(series.device(), series.aligned());
      if (series.properties().alias() != null) {
        existing.put(series.device() + "." + series.properties().alias(), series);
      }
    }
  }

  private static StatusException wrongType(Copy copy, SeriesSpec spec) {
    String advice =
        ExactConversion.widens(spec.type(), copy.source().type())
            ? " To widen the target, run "
                + Conversions.alterStatement(copy.path(), copy.source().type())
            : "";
    return refused(
        "The data type of target path (%s[%s]) is not compatible with the data type of source column (%s[%s]).%s"
            .formatted(
                copy.path(), spec.type(), copy.source().name(), copy.source().type(), advice));
  }

  /** Returns the columns by the paths of their targets, except those that are {@link #unfit}. */
  Map<String, Copy> paths() {
    return paths;
  }

  /** Returns the columns that are left out because their targets have an incompatible type. */
  Map<Copy, StatusException> unfit() {
    return unfit;
  }

  /**
   * The target devices of a source device.
   *
   * @param source null when rows are not by device
   */
  Collection<TargetDevice> of(String source) {
    return devices.getOrDefault(source, Map.of()).values();
  }

  private static StatusException refused(String why) {
    return new StatusException(StatusCode.SEMANTIC_ERROR, "SELECT INTO: " + why);
  }
}
