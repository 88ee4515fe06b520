package io.sluice.sim.sync;

import io.sluice.common.feature.Feature;
import io.sluice.common.sync.Coverage;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.datanode.pipe.plan.CoverageRules;
import io.sluice.datanode.pipe.plan.Omissions;
import io.sluice.datanode.pipe.plan.Plan;
import io.sluice.datanode.pipe.plan.Planner;
import io.sluice.datanode.pipe.plan.RegionFacts;
import io.sluice.sim.SimWorld;
import io.sluice.sim.sync.SendingRegion.Sealed;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.defer.Deferral;
import io.sluice.storage.region.defer.Slice;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.ReadyRows;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Executes the plans of the production {@link Planner} on the modelled points of a region. */
final class PlannedChangesets {
  private final SendingRegion region;
  private final SimWorld<SyncFault> world;

  /** Whether the feed may write to the log. */
  private final boolean leads;

  private Optional<Coverage> completes;
  private long overwrittenBy;

  /** A changeset, with the bytes of its file unless it has rows or nothing. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  record Ready(ReadyRange range, byte[] content, Frame.Content kind) {}

  PlannedChangesets(SendingRegion region, SimWorld<SyncFault> world, boolean leads) {
    this.region = region;
    this.world = world;
    this.leads = leads;
  }

  Optional<Ready> next(long position, Wanted first) throws IOException {
    for (Wanted wanted = first; ; wanted = wanted.withoutLag()) {
      RegionFacts facts =
          region.facts(
              position,
              wanted,
              1 + world.random.nextInt(6),
              feature -> feature.level() < Feature.HELD_VALUES.level() || hasFeatureLevel6());
      Plan plan = Planner.plan(facts, position, wanted);
      if (plan instanceof Plan.Wait) {
        return Optional.empty();
      }
      if (plan instanceof Plan.Send send) {
        completes = CoverageRules.completedBy(facts, send.end(), wanted);
        Ready ready = changeset(send, wanted);
        region.skip(position, send.passesRowsTo());
        return Optional.of(ready);
      }
      if (!leads) {
        throw new IOException("deposed");
      }
      Deferral change = plan instanceof Plan.CutSlice cut ? cut(cut) : ((Plan.Log) plan).change();
      world.trace(() -> "log " + change);
      if (change instanceof Deferral.Defer defer) {
        world.count(defer.seals() ? SyncFault.BACKLOG_DEFERRED : SyncFault.GAP_REWOUND);
      }
      Set<Long> abandoned = unreceivedSlices(position, wanted);
      region.defer(wanted.pipeNumber(), change);
      abandoned.removeAll(unreceivedSlices(position, wanted));
      region.abandonedSlices.addAll(abandoned);
    }
  }

  /** The other histories are those of a cluster that is still being upgraded. */
  private boolean hasFeatureLevel6() {
    return world.seed % 3 > 0;
  }

  private Set<Long> unreceivedSlices(long position, Wanted wanted) {
    return region.image().deferralsOf(wanted.pipeNumber()).gaps().stream()
        .flatMap(gap -> gap.slices().stream())
        .map(Slice::index)
        .filter(index -> index > Math.max(position, wanted.deliveredTo()))
        .collect(Collectors.toCollection(HashSet::new));
  }

  private Ready changeset(Plan.Send send, Wanted wanted) {
    return switch (send.content()) {
      case Plan.StreamedRows rows ->
          ofRows(
              send,
              newest(
                  kept(region.pointsIn(send.start(), send.end()), send.end(), rows.omissions()),
                  send,
                  wanted),
              Optional.empty());
      case Plan.WholeFile whole ->
          ofFile(
              send,
              Point.bytes(
                  newest(
                      kept(fileAt(whole.file()).points(), send.end(), whole.omissions()),
                      send,
                      wanted)),
              Frame.Content.POINTS,
              Optional.empty());
      case Plan.DeletedPoints deleted ->
          ofFile(
              send,
              region.log().get((int) deleted.at().index() - 1).deletion().bytes(),
              Frame.Content.DELETION,
              Optional.empty());
      case Plan.History history ->
          ofFile(
              send,
              Point.bytes(newest(history(history, send.end()), send, wanted)),
              Frame.Content.POINTS,
              Optional.of(history.written(region.image().files(), send.end())));
      case Plan.Sliced sliced -> slice(send, sliced, wanted.rows().isPresent());
      default -> ofFile(send, new byte[0], Frame.Content.POINTS, Optional.empty());
    };
  }

  /** Omits from a repeat the points that have been overwritten. */
  private List<Point> newest(List<Point> points, Plan.Send send, Wanted wanted) {
    if (!wanted.deliveredAfter(send.end())) {
      return points;
    }
    List<Point> later = new ArrayList<>(region.openRows());
    region.files().stream()
        .filter(file -> file.end() > send.end())
        .forEach(file -> later.addAll(file.points()));
    List<Point> rest =
        points.stream()
            .filter(
                point ->
                    later.stream()
                        .noneMatch(
                            one ->
                                one.place().equals(point.place()) && one.value() > point.value()))
            .toList();
    overwrittenBy = rest.size() < points.size() ? region.lastDataIndex() : 0;
    return rest;
  }

  private Ready slice(Plan.Send send, Plan.Sliced sliced, boolean asRows) {
    List<Point> points = new ArrayList<>();
    long after = sliced.slice().file().end();
    for (Sealed file : filesOf(sliced.slice())) {
      Optional<List<Point>> held =
          file.start() < sliced.gap().after()
              ? region.heldAfter(sliced.gap().after(), file)
              : Optional.empty();
      after = Math.min(after, held.isPresent() ? sliced.gap().after() : file.start());
      List<Point> later =
          new ArrayList<>(kept(region.openRows(), Long.MAX_VALUE, sliced.omissions()));
      region.files().stream()
          .filter(one -> one.end() > file.end())
          .forEach(one -> later.addAll(kept(one.points(), one.end(), sliced.omissions())));
      inSlice(held.orElse(file.points()), file, sliced.slice(), sliced.omissions()).stream()
          .filter(point -> later.stream().noneMatch(one -> one.place().equals(point.place())))
          .forEach(points::add);
    }
    var written =
        Optional.of(
            sliced.written(
                after,
                filesOf(sliced.slice()).stream()
                    .mapToLong(Sealed::end)
                    .reduce(sliced.slice().file().end(), Math::max)));
    return asRows
        ? ofRows(send, points, written)
        : ofFile(send, Point.bytes(points), Frame.Content.POINTS, written);
  }

  private Deferral cut(Plan.CutSlice plan) {
    Optional<Slice.Place> until =
        filesOf(plan.slice()).stream()
            .flatMap(file -> inSlice(file.points(), file, plan.slice(), plan.omissions()).stream())
            .map(Point::place)
            .distinct()
            .sorted()
            .skip(1 + world.random.nextInt(4))
            .findFirst()
            .map(place -> new Slice.Place(place.key(), place.time()));
    return new Deferral.AddSlice(
        plan.gap().id(), plan.gap().series(), plan.slice().endingAt(until));
  }

  private List<Sealed> filesOf(Slice slice) {
    return slice.file().in(region.image().files()).stream().map(this::fileAt).toList();
  }

  private Sealed fileAt(SealedFile file) {
    return region.files().stream().filter(one -> one.end() == file.end()).findFirst().orElseThrow();
  }

  private static List<Point> inSlice(
      List<Point> points, Sealed file, Slice slice, Omissions omissions) {
    return kept(points, file.end(), omissions).stream()
        .filter(point -> slice.timesOf(point.place().key()).contains(point.place().time()))
        .toList();
  }

  private List<Point> history(Plan.History history, long index) {
    var omissions = new Omissions(history.filter(), Long.MAX_VALUE, region.image());
    return latest(
        region.files().stream()
            .filter(file -> file.end() < index && history.routes().test(Route.HERE))
            .flatMap(file -> kept(file.points(), file.end(), omissions).stream()));
  }

  private static List<Point> kept(List<Point> points, long end, Omissions omissions) {
    return latest(
        points.stream()
            .filter(
                point ->
                    omissions.of(Point.info(point.place().series()), end, Route.HERE).stream()
                        .noneMatch(times -> times.contains(point.place().time()))));
  }

  private static List<Point> latest(Stream<Point> points) {
    Map<Point.Place, Point> last = new TreeMap<>();
    points.forEach(point -> last.put(point.place(), point));
    return List.copyOf(last.values());
  }

  private Ready ofRows(Plan.Send send, List<Point> points, Optional<ReadyRange.Written> written) {
    List<RowBatch> batches =
        points.isEmpty()
            ? List.of()
            : List.of(new RowBatch(points.stream().map(Point::column).toList()));
    var rows = new ReadyRows(batches, written.isPresent() || send.end() < region.lastDataIndex());
    return new Ready(
        new ReadyRange(
            send.start(),
            send.end(),
            Math.max(send.cutBy(), overwrittenBy),
            send.route(),
            Optional.empty(),
            Optional.of(rows),
            written,
            completes),
        new byte[0],
        Frame.Content.POINTS);
  }

  private Ready ofFile(
      Plan.Send send, byte[] content, Frame.Content kind, Optional<ReadyRange.Written> written) {
    return new Ready(
        new ReadyRange(
            send.start(),
            send.end(),
            Math.max(send.cutBy(), overwrittenBy),
            send.route(),
            Optional.empty(),
            Optional.empty(),
            written,
            completes),
        content,
        kind);
  }
}
