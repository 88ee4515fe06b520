package io.sluice.datanode.pipe.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.FreeDelivered;
import io.sluice.common.sync.Holdings;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceHistory;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.common.ttl.ExpiryCutoffs;
import io.sluice.datanode.pipe.FileSurveys;
import io.sluice.datanode.pipe.plan.DeliveredPoints;
import io.sluice.datanode.pipe.plan.FreeingRules;
import io.sluice.datanode.pipe.plan.ReceiverReport;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.compact.FreedRanges;
import io.sluice.storage.region.compact.FreeingPlan;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.receiver.core.SourceState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * An edge with late, overwritten, future, unselected and quarantined points, which frees what the
 * production rules choose. Its cloud changes its TTLs, removes expired points, and is restored
 * without telling the pipe. Each order removes only points whose latest value the cloud then keeps,
 * and revives no value.
 */
final class FreeingHistory implements EventHistory<FreeingHistory.Event> {
  private static final long NOW = 1_000_000;

  /** The rules count a point as expired two hours early if the cloud's clock shows 0. */
  private static final long MARGIN_MS = 7_200_000;

  private static final List<SeriesKey> SERIES =
      IntStream.range(0, 4)
          .mapToObj(i -> new SeriesKey(DirectRegion.DATABASE + ".d" + i % 2, "s" + i))
          .toList();
  private static final List<PipeSelection> SELECTIONS =
      List.of(
          PipeSelection.ALL, PipeSelection.from(20), only("d0.*"), only("*.s0", "*.s1", "*.s3"));

  enum Event {
    WRITE,
    SEAL,
    DELIVER,
    GAP,
    FREE,
    MERGE,
    RESTART,
    ALTER,
    QUARANTINE,
    RETRY,
    CLOUD_TTL,
    CLOUD_EXPIRY,
    CLOUD_BACKUP,
    CLOUD_RESTORE
  }

  private record Point(SeriesKey series, long time) {}

  private final DirectRegion edge;
  private final DirectRegion cloud;
  private final DirectPipe link;
  private final Random random;
  private final FileSurveys surveys = new FileSurveys(DirectRegion.CUTTER);
  private final Map<Point, Object> written = new HashMap<>();

  /** The points whose latest value the edge has freed. */
  private final Set<Point> freed = new HashSet<>();

  /** By device, the first timestamp that a TTL of the cloud leaves. */
  private final Map<String, Long> cutoffs = new HashMap<>();

  private ExpiredPoints removedAtCloud = ExpiredPoints.NONE;
  private Optional<ReceiverReport> report = Optional.empty();
  private boolean restored;
  private DirectPipe.Definition pipe;
  private long position;
  private long newest = 1;

  FreeingHistory(Path folder, Random random) throws IOException {
    this.random = random;
    edge = new DirectRegion(folder.resolve("edge"), new UUID(1, 1));
    cloud = new DirectRegion(folder.resolve("cloud"), new UUID(2, 2));
    link = new DirectPipe(edge, cloud, folder);
    cloud.backUp();
    pipe = link.create(1, false);
    select(any(SELECTIONS));
    write();
  }

  private static PipeSelection only(String... paths) {
    return new PipeSelection(
        Stream.of(paths)
            .map(path -> PathPattern.parse(DirectRegion.DATABASE + "." + path))
            .toList(),
        TimeRange.ALL);
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  @Override
  public void happen(Event event) throws IOException, StatusException {
    switch (event) {
      case WRITE -> write();
      case SEAL -> edge.seal();
      case DELIVER, GAP -> position = link.send(pipe, event == Event.GAP);
      case FREE -> free(1 + random.nextInt(2_000), random.nextInt(3_000));
      case MERGE -> merge();
      case RESTART -> edge.restart();
      case ALTER -> select(any(SELECTIONS));
      case QUARANTINE -> quarantine(any(SERIES));
      case RETRY -> edge.apply(new LogEntry.Rejoin(1));
      case CLOUD_TTL ->
          cutoffs.compute(
              any(SERIES).device(),
              (device, old) -> random.nextInt(3) == 0 ? null : random.nextLong(newest));
      case CLOUD_EXPIRY ->
          cutoffs.forEach(
              (device, cutoff) ->
                  removedAtCloud =
                      removedAtCloud.union(ExpiredPoints.before(cutoff, Set.of(device))));
      case CLOUD_BACKUP -> cloud.backUp();
      case CLOUD_RESTORE -> {
        cloud.restore();
        restored = true;
      }
    }
  }

  private void write() {
    for (int rows = 1 + random.nextInt(8); rows > 0; rows--) {
      long time =
          switch (random.nextInt(12)) {
            case 0 -> NOW + newest;
            case 1, 2, 3 -> random.nextLong(newest);
            default -> newest++;
          };
      for (SeriesKey series : SERIES) {
        if (random.nextInt(4) > 0) {
          long value = random.nextLong();
          written.put(new Point(series, time), value);
          freed.remove(new Point(series, time));
          edge.apply(
              new LogEntry.InsertRows(
                  List.of(
                      new LogEntry.Row(
                          series.device(),
                          series.device().endsWith("0"),
                          time,
                          List.of(Writes.spec(series.measurement(), TSDataType.INT64)),
                          List.of(value)))));
        }
      }
    }
  }

  private void select(PipeSelection selection) {
    pipe = new DirectPipe.Definition(pipe.id(), pipe.scope().alteredTo(selection), false);
  }

  private void quarantine(SeriesKey series) {
    edge.apply(
        new LogEntry.QuarantineSeries(
            1,
            position + 1,
            0,
            List.of(new SeriesConflict(series.device(), series.measurement(), "rejected"))));
  }

  private long completeTo() {
    return edge.image().deferralsOf(1).completeTo(position);
  }

  private void merge() {
    edge.order(
        new LogEntry.Compact(-1, Math.min(completeTo(), edge.durableIndex()), true), List.of());
  }

  private void ask() {
    var rules = new TreeMap<String, Long>();
    cutoffs.forEach((device, cutoff) -> rules.put(device, MARGIN_MS - cutoff));
    var source = new Source(edge.id(), edge.id());
    var state =
        new SourceState(
            cloud.image().checkpoints().get(source),
            SourceHistory.NONE,
            Stream.ofNullable(cloud.image().appliedPositions().get(source))
                .collect(Collectors.toMap(applied -> cloud.id(), applied -> applied)));
    var holdings =
        new Holdings(
            state.startOf(1, List.of(cloud.id())),
            new ExpiryCutoffs(
                new DatabaseTtl(DirectRegion.DATABASE, DatabaseTtl.FOREVER, rules), 0),
            removedAtCloud,
            TimeSet.EMPTY);
    report = Optional.of(new ReceiverReport(holdings, completeTo(), 0));
  }

  private boolean isExpiredAtCloud(Point point) {
    String device = point.series.device();
    return point.time < cutoffs.getOrDefault(device, 0L)
        || point.time < removedAtCloud.ofDevice(device);
  }

  private FileSurveys.Plans plans() {
    return surveys.plan(
        edge,
        List.of(
            new DeliveredPoints.Pipe(
                1,
                "p",
                pipe.scope(),
                FreeDelivered.AUTO,
                Baseline.NONE,
                completeTo(),
                Optional.of(cloud.id()),
                report)),
        TimeRange.before(NOW),
        0,
        TimePrecision.MILLISECOND);
  }

  /** Accepts offers by the former report, and asks before the orders, as a node does. */
  private void free(long bytes, long freeBytes) throws StatusException {
    List<FreeingPlan.Offer> offers =
        FreeingRules.accept(
                plans().all().stream()
                    .map(plan -> new FreeingRules.Region(edge.id(), plan, Long.MAX_VALUE, true))
                    .toList(),
                new FreeingRules.Space(0, freeBytes, 0, freeBytes + bytes),
                NOW)
            .getOrDefault(edge.id(), List.of());
    ask();
    for (FreeingPlan.Offer offer : offers) {
      int ordersLeft = edge.image().files().size() * plans().all().size();
      for (var order = plans().next(offer, freeBytes);
          order.isPresent();
          order = plans().next(offer, freeBytes)) {
        assertThat(ordersLeft--).as("each plan changes each file once").isPositive();
        edge.order(
            order.get(),
            List.of(new FreedRanges.Pipe(1, pipe.scope().selection(), false, completeTo())));
        check(order.get());
      }
    }
  }

  private void check(LogEntry.FileOrder order) throws StatusException {
    Map<Point, Object> atCloud = pointsOf(cloud);
    atCloud.keySet().removeIf(this::isExpiredAtCloud);
    Map<Point, Object> atEdge = pointsOf(edge);
    written.forEach(
        (point, value) -> {
          if (atEdge.containsKey(point)) {
            assertThat(atEdge.get(point))
                .as("%s at the edge after %s", point, order)
                .isEqualTo(value);
          } else if (freed.add(point)) {
            assertThat(atCloud.get(point))
                .as("%s at the cloud after %s", point, order)
                .isEqualTo(value);
          }
        });
  }

  /**
   * Delivers everything to a cloud that keeps it. Only files that mostly have future points may
   * then remain.
   */
  @Override
  public void finish() throws IOException, StatusException {
    select(PipeSelection.ALL);
    for (Event event : List.of(Event.RETRY, Event.SEAL, Event.DELIVER)) {
      happen(event);
    }
    Map<Point, Object> expected = new HashMap<>(written);
    Map<Point, Object> atCloud = pointsOf(cloud);
    if (restored) {
      // The backup may be older than points that were freed while the cloud had them.
      expected.keySet().removeAll(freed);
      atCloud.keySet().removeAll(freed);
    } else {
      assertThat(edge.image().removals().losses()).isEmpty();
    }
    assertThat(atCloud).isEqualTo(expected);

    cutoffs.clear();
    removedAtCloud = ExpiredPoints.NONE;
    ask();
    free(Integer.MAX_VALUE, Integer.MAX_VALUE);
    assertThat(edge.image().files()).allMatch(file -> file.times().last() >= NOW);
    long cutoff = edge.expiredPoints().ofAny();
    assertThat(cutoff).isLessThanOrEqualTo(newest);
    Map<Point, Object> kept = pointsOf(edge);
    assertThat(written.keySet()).allMatch(point -> point.time < cutoff || kept.containsKey(point));
  }

  private static Map<Point, Object> pointsOf(DirectRegion region) throws StatusException {
    Map<Point, Object> values = new HashMap<>();
    try (RegionView view = region.view()) {
      for (SeriesInfo series : view.series(PipeSelection.ALL.patterns())) {
        try (var points = new SeriesWalk(region.reader, view, series, TimeRange.ALL)) {
          while (points.next()) {
            values.put(new Point(series.key(), points.time()), points.value());
          }
        }
      }
    }
    return values;
  }

  @Override
  public void close() {
    edge.close();
    cloud.close();
  }
}
