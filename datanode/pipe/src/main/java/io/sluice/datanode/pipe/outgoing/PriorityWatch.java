package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.path.PatternSet;
import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.value.Quality;
import io.sluice.datanode.pipe.plan.Planner;
import io.sluice.datanode.pipe.plan.Urgency;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.defer.PriorityClass;
import io.sluice.storage.region.image.OmittedSeries;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds out without using the link whether a pipe has priority series to send. It may err only
 * toward sending. Thread-safe.
 */
final class PriorityWatch {
  private final LocalRegion region;
  private final TsFileCutter cutter;

  /** By pipe number, so that each file is read once while a budget is used up. */
  private final Map<Long, Examined> examined = new HashMap<>();

  /** Files that have none of these series. */
  private record Examined(BacklogOrder order, PipeScope scope, Set<SealedFile> files) {}

  PriorityWatch(LocalRegion region, TsFileCutter cutter) {
    this.region = region;
    this.cutter = cutter;
  }

  boolean owes(long position, Wanted wanted, MemoryRows.Holder holder, boolean canDivide)
      throws IOException {
    PatternSet selected = wanted.scope().selection().series();
    PriorityClass bulk = PriorityClass.bulk(wanted.pace().order().priorities());
    // A collector writes @sequence even while its priority series rest.
    Predicate<SeriesKey> urgent =
        key ->
            !bulk.includes(key)
                && !key.measurement().equals(Quality.SEQUENCE)
                && selected.matches(key.path());
    RegionImage image = region.image();
    if (Urgency.owesPriorities(image, wanted.pipeNumber(), position, wanted.pace(), canDivide)
        || deletes(image, position, wanted, urgent)) {
      return true;
    }

    OmittedSeries omitted = image.quarantine().of(wanted.pipeNumber());
    Predicate<SeriesKey> sent = urgent.and(key -> !omitted.holds(key));
    try (RegionView view = region.view()) {
      List<SeriesKey> series =
          view.series(bulk.priorities()).stream().map(SeriesInfo::key).filter(sent).toList();
      Predicate<RegionView.Memory> hasSeries =
          rows ->
              !rows.route().passes(wanted.receiver())
                  && series.stream()
                      .map(key -> rows.pointsAfter(key, position))
                      .anyMatch(points -> points != null && points.count() > 0);
      if (view.memory().stream().anyMatch(hasSeries)) {
        return true;
      }
      for (SealedFile file : view.files()) {
        if (file.end() > position
            && !file.route().passes(wanted.receiver())
            && lists(file, wanted, sent)
            && region.memoryRows().heldAfter(holder, position, file).stream().allMatch(hasSeries)) {
          return true;
        }
      }
      return false;
    }
  }

  private static boolean deletes(
      RegionImage image, long position, Wanted wanted, Predicate<SeriesKey> urgent) {
    return Stream.iterate(
            Planner.deletionAfter(image, position, wanted),
            Optional::isPresent,
            last -> Planner.deletionAfter(image, last.orElseThrow().index(), wanted))
        .flatMap(at -> at.orElseThrow().deletion().devices().stream())
        .flatMap(
            device ->
                device.measurements().stream().map(name -> new SeriesKey(device.device(), name)))
        .anyMatch(urgent);
  }

  private synchronized boolean lists(SealedFile file, Wanted wanted, Predicate<SeriesKey> urgent)
      throws IOException {
    Examined known = examined.get(wanted.pipeNumber());
    if (known == null
        || !known.order().equals(wanted.pace().order())
        || !known.scope().equals(wanted.scope())) {
      known =
          new Examined(
              wanted.pace().order(),
              wanted.scope(),
              Collections.newSetFromMap(new WeakHashMap<>()));
      examined.put(wanted.pipeNumber(), known);
    }
    if (!known.files().contains(file)
        && cutter.series(file.path()).stream().map(SeriesInfo::key).anyMatch(urgent)) {
      return true;
    }
    known.files().add(file);
    return false;
  }
}
