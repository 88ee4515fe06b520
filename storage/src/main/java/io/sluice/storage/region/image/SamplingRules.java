package io.sluice.storage.region.image;

import io.sluice.common.sync.Route;
import io.sluice.common.time.Sampling;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.EntryRules.Decision;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Decides the effect of entries on the sampling of series (ADR 128). Stateless. */
final class SamplingRules {
  private SamplingRules() {}

  static Decision set(RegionImage image, long index, LogEntry.SetSampling set) {
    List<Change> changes = changes(image, set.updates(), set.restored());
    return new Decision(new Applied(index), changes, Set.of(), false, !changes.isEmpty());
  }

  /** Returns the changes for what a sender has sent. */
  static List<Change> receive(RegionImage image, UUID sender, List<SamplingUpdate> sent) {
    List<SamplingUpdate> updates =
        sent.stream()
            .map(
                one ->
                    new SamplingUpdate(
                        one.device(), one.measurements(), one.sampling(), one.route().then(sender)))
            .toList();
    return changes(image, updates, /* restored= */ false);
  }

  /** Returns the changes that withdraw what a sender has said about the series that it deletes. */
  static List<Change> withdraw(RegionImage image, LogEntry.LoadDeletion load) {
    return receive(
        image,
        load.source().clusterId(),
        load.deletion().devices().stream()
            .map(
                one ->
                    new SamplingUpdate(
                        one.device(), one.measurements(), Sampling.UNDECIDED, Route.HERE))
            .toList());
  }

  private static List<Change> changes(
      RegionImage image, List<SamplingUpdate> updates, boolean restored) {
    Map<String, Map<String, SamplingLayers>> changed = new LinkedHashMap<>();
    for (SamplingUpdate update : updates) {
      SamplingTable table = image.samplings().of(update.device());
      DeviceSchema device = image.schema().get(update.device());
      Map<String, SamplingLayers> ofDevice =
          changed.computeIfAbsent(update.device(), first -> new LinkedHashMap<>());
      for (String name : update.measurements()) {
        SamplingLayers before = ofDevice.getOrDefault(name, table.of(name));
        SamplingLayers after =
            restored
                ? before.completedBy(SamplingLayers.NONE.with(update.sampling(), update.route()))
                : before.with(update.sampling(), update.route());
        boolean exists = device != null && device.spec(name) != null;
        if (!after.equals(before) && (exists || !update.route().isHere())) {
          ofDevice.put(name, after);
        }
      }
    }
    List<Change> changes = new ArrayList<>();
    changed.forEach(
        (device, layers) ->
            changes.addAll(Samplings.changes(device, layers.keySet(), layers::get)));
    return changes;
  }

  /**
   * Returns the parts of tables that pipes must send again after some changes. A new or deleted
   * series can move the others into another part, so all parts of its device are revised.
   */
  static List<SeriesKey> revisedBy(RegionImage image, List<Change> changes) {
    Map<String, Integer> addedByDevice = new LinkedHashMap<>();
    for (Change change : changes) {
      if (change instanceof Change.SamplingSet set) {
        addedByDevice.merge(set.device(), set.measurements().size(), Integer::sum);
      } else if (change instanceof Change.SeriesRemoved removed
          && image.samplings().partsOf(removed.device(), 0).size() > 1) {
        addedByDevice.putIfAbsent(removed.device(), 0);
      } else if (change instanceof Change.SeriesQuarantined quarantined) {
        quarantined.series().stream()
            .filter(series -> !series.held())
            .forEach(series -> addedByDevice.putIfAbsent(series.key().device(), 0));
      }
    }
    List<SeriesKey> parts = new ArrayList<>();
    addedByDevice.forEach(
        (device, added) -> parts.addAll(image.samplings().partsOf(device, added)));
    return parts;
  }
}
