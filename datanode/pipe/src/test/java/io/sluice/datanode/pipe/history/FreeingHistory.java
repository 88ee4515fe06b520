package io.sluice.datanode.pipe.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.FileSurveys;
import io.sluice.datanode.pipe.plan.DeliveredPoints;
import io.sluice.datanode.pipe.plan.FreeingRules;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.compact.FreedRanges;
import io.sluice.storage.region.compact.FreeingPlan;
import io.sluice.storage.region.entry.LogEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * An edge with late, overwritten, future, unselected and quarantined points, which frees what the
 * production rules choose. After each order, every point has its latest value at the edge, or is
 * gone there and has that value at the cloud.
 */
final class FreeingHistory implements EventHistory<FreeingHistory.Event> {
  private static final long NOW = 1_000_000;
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
    RETRY
  }

  private record Point(SeriesKey series, long time) {}

  private final DirectRegion edge;
  private final DirectRegion cloud;
  private final DirectPipe link;
  private final Random random;
  private final FileSurveys surveys = new FileSurveys(DirectRegion.CUTTER);
  private final Map<Point, Object> written = new HashMap<>();
  private DirectPipe.Definition pipe;
  private long position;
  private long newest = 1;

  FreeingHistory(Path folder, Random random) throws IOException {
    this.random = random;
    edge = new DirectRegion(folder.resolve("edge"), new UUID(1, 1));
    cloud = new DirectRegion(folder.resolve("cloud"), new UUID(2, 2));
    link = new DirectPipe(edge, cloud, folder);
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

  private Optional<FreeingPlan> plan() {
    return surveys.plan(
        edge,
        List.of(
            new DeliveredPoints.Pipe(
                1, pipe.scope(), true, Baseline.NONE, completeTo(), Optional.of(cloud.id()))),
        TimeRange.before(NOW));
  }

  private void free(long bytes, long freeBytes) throws StatusException {
    List<FreeingPlan.Offer> offers =
        FreeingRules.accept(
                plan()
                    .map(plan -> new FreeingRules.Region(edge.id(), plan, Long.MAX_VALUE))
                    .stream()
                    .toList(),
                new FreeingRules.Space(0, freeBytes, 0, freeBytes + bytes),
                NOW)
            .getOrDefault(edge.id(), List.of());
    for (FreeingPlan.Offer offer : offers) {
      int ordersLeft = edge.image().files().size();
      for (var order = plan().orElseThrow().next(offer, freeBytes);
          order.isPresent();
          order = plan().orElseThrow().next(offer, freeBytes)) {
        assertThat(ordersLeft--).as("an offer changes each file once").isPositive();
        edge.order(
            order.get(),
            List.of(new FreedRanges.Pipe(1, pipe.scope().selection(), false, completeTo())));
        Map<Point, Object> anywhere = pointsOf(cloud);
        anywhere.putAll(pointsOf(edge));
        assertThat(anywhere).as("after %s", order.get()).containsAllEntriesOf(written);
      }
    }
  }

  /** Delivers everything. Only files that mostly have future points may then remain. */
  @Override
  public void finish() throws IOException, StatusException {
    select(PipeSelection.ALL);
    for (Event event : List.of(Event.RETRY, Event.SEAL, Event.DELIVER)) {
      happen(event);
    }
    free(Integer.MAX_VALUE, Integer.MAX_VALUE);
    assertThat(pointsOf(cloud)).isEqualTo(written);
    assertThat(edge.image().files()).allMatch(file -> file.times().last() >= NOW);
    assertThat(edge.image().removals().losses()).isEmpty();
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
