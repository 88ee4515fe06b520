package io.sluice.datanode.pipe.plan;

import static io.sluice.common.sync.FreeDelivered.AUTO;
import static io.sluice.common.sync.FreeDelivered.FALSE;
import static io.sluice.common.sync.FreeDelivered.TRUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.FreeDelivered;
import io.sluice.common.sync.Holdings;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.common.ttl.ExpiryCutoffs;
import io.sluice.datanode.pipe.plan.FreeingObstacle.Cause;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.FreeablePoints;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rules for several pipes and for special files. {@code FreeingSimulationTest} covers the
 * others.
 */
class DeliveredPointsTest {
  private static final long HOUR_MS = 3_600_000;
  private static final UUID CLOUD = new UUID(0, 1);
  private static final SeriesKey SERIES = new SeriesKey("root.a.d", "s");
  private static final SealedFile LOCAL = file(Route.HERE);

  private static SealedFile file(Route route) {
    return new SealedFile(0, 5, Path.of("f"), 10, 0, new TimeRange(10, 30), route);
  }

  private static DeliveredPoints.Pipe pipe(
      String pattern, FreeDelivered frees, long position, Baseline baseline, Holdings... held) {
    return new DeliveredPoints.Pipe(
        position,
        "p" + position,
        PipeScope.from(0)
            .with(new PipeSelection(List.of(PathPattern.parse(pattern)), TimeRange.ALL)),
        frees,
        baseline,
        position,
        Optional.of(CLOUD),
        Stream.of(held).map(one -> new ReceiverReport(one, 9, 0)).findAny());
  }

  private static DeliveredPoints.Pipe freeing(String pattern) {
    return pipe(pattern, TRUE, 9, Baseline.NONE);
  }

  /** The receiver's clock shows 0. */
  private static Holdings holdings(long position, long ttlMs, TimeRange... lost) {
    return new Holdings(
        position,
        new ExpiryCutoffs(new DatabaseTtl("root.a", ttlMs, new TreeMap<>()), 0),
        ExpiredPoints.NONE,
        TimeSet.of(lost));
  }

  private static DeliveredPoints delivered(
      RegionImage image, long nowMs, DeliveredPoints.Pipe... pipes) {
    return DeliveredPoints.of(
        image, "root.a", List.of(pipes), any -> List.of(SERIES), nowMs, TimePrecision.MILLISECOND);
  }

  private static DeliveredPoints delivered(DeliveredPoints.Pipe... pipes) {
    return delivered(RegionImage.EMPTY.withFiles(List.of(LOCAL)), 0, pipes);
  }

  private static FreeablePoints points(DeliveredPoints delivered) {
    assertThat(delivered.parts()).hasSize(1);
    return delivered.parts().getFirst().points();
  }

  @Test
  void aPipeThatIsTurnedOffHoldsFilesButReleasesNoSeries() {
    DeliveredPoints.Pipe other = pipe("root.**", FALSE, 3, Baseline.NONE, holdings(0, 0));
    assertThat(delivered(other).parts()).isEmpty();

    DeliveredPoints both = delivered(other, freeing("root.a.d.t"));
    assertThat(both.upTo()).isEqualTo(3);
    assertThat(both.obstacle()).isEqualTo(new FreeingObstacle(Cause.UNSENT, "p3"));
    assertThat(points(both).series()).rejects(SERIES).accepts(new SeriesKey("root.a.d", "t"));
  }

  private static DeliveredPoints.Pipe freeing(PipeScope scope) {
    return new DeliveredPoints.Pipe(
        1, "p", scope, TRUE, Baseline.NONE, 9, Optional.of(CLOUD), Optional.empty());
  }

  @Test
  void addedQualitiesAreFreedOnlyAfterTheirHistoryAndOutagesNever() {
    PipeScope old = freeing("root.a.d.s").scope();
    PipeSelection widened = old.selection().withGaps();
    var quality = new SeriesKey("root.a.d", "s@quality");

    assertThat(points(delivered(freeing(old))).series()).accepts(SERIES).rejects(quality);
    assertThat(delivered(freeing(old.alteredTo(widened))).parts()).isEmpty();
    assertThat(points(delivered(freeing(old.with(widened)))).series())
        .accepts(SERIES, quality)
        .rejects(new SeriesKey("root.a.d", "@online"));
  }

  @Test
  void byDefaultOnlyAReportReleasesPoints() {
    DeliveredPoints silent = delivered(pipe("root.**", AUTO, 9, Baseline.NONE));
    assertThat(silent.parts()).isEmpty();
    assertThat(silent.obstacle().cause()).isEqualTo(Cause.UNCONFIRMED);
    assertThat(points(delivered(pipe("root.**", AUTO, 9, Baseline.NONE, holdings(9, 0)))).times())
        .isEqualTo(TimeRange.ALL);
  }

  @Test
  void aReportLimitsThePositionUntilThePipeHasAdvanced() {
    assertThat(delivered(pipe("root.**", TRUE, 9, Baseline.NONE, holdings(4, 0))))
        .returns(4L, DeliveredPoints::upTo)
        .returns(Cause.DENIED, one -> one.obstacle().cause());
    assertThat(delivered(pipe("root.**", TRUE, 10, Baseline.NONE, holdings(4, 0))).upTo())
        .isEqualTo(10);
    assertThat(delivered(pipe("root.**", TRUE, 10, Baseline.NONE, holdings(0, 0))).upTo())
        .as("the session may not have noticed yet that the database is gone")
        .isZero();
  }

  @Test
  void theReceiversCutoffAdvancesDuringAnOutageAndNeverGoesBack() {
    var pipe = pipe("root.**", TRUE, 9, Baseline.NONE, holdings(9, 2 * HOUR_MS - 20));
    RegionImage image = RegionImage.EMPTY.withFiles(List.of(LOCAL));
    assertThat(delivered(pipe).obstacle().cause()).isEqualTo(Cause.EXPIRED);
    assertThat(points(delivered(image, -99 * HOUR_MS, pipe)).times().first()).isEqualTo(20);
    assertThat(points(delivered(image, HOUR_MS, pipe)).times().first()).isEqualTo(HOUR_MS + 20);
  }

  @Test
  void aDeviceKeepsWhatAFormerTtlHasRemovedAtTheReceiver() {
    ExpiredPoints removed = ExpiredPoints.before(20, Set.of(SERIES.device()));
    var report =
        new ReceiverReport(new Holdings(9, holdings(9, 0).cutoffs(), removed, TimeSet.EMPTY), 9, 0);
    assertThat(report.firstKeptOfAll(0, TimePrecision.MILLISECOND)).isEmpty();
    assertThat(report.firstKept(SERIES.device(), 0, TimePrecision.MILLISECOND)).isEqualTo(20);
    assertThat(report.firstKept("root.a.e", 0, TimePrecision.MILLISECOND))
        .isEqualTo(Long.MIN_VALUE);
  }

  @Test
  void theTimesThatTheReceiverHasLostStayUnlessAnotherOneHasThem() {
    var damaged = pipe("root.**", AUTO, 9, Baseline.NONE, holdings(9, 0, new TimeRange(15, 17)));
    assertThat(delivered(damaged).parts())
        .extracting(part -> part.points().times())
        .containsExactly(TimeRange.before(15), TimeRange.after(17));
    assertThat(points(delivered(damaged, freeing("root.**"))).includeAllOf(LOCAL)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theReceiversOwnSeriesStayUnlessTheyWereFetched(boolean fetched) {
    Source source = fetched ? Source.ofFetch(CLOUD) : new Source(CLOUD, CLOUD);
    RegionImage image =
        RegionImage.EMPTY
            .withFiles(List.of(file(Route.of(CLOUD))))
            .replay(new Change.AppliedPositionSet(source, new AppliedPosition(1, 1, 1)));
    assertThat(points(delivered(image, 0, freeing("root.**"))).series().test(SERIES))
        .isEqualTo(fetched);
  }

  private static DeliveredPoints.Pipe withScope(PipeScope scope) {
    return new DeliveredPoints.Pipe(
        1, "p", scope, TRUE, Baseline.NONE, 9, Optional.empty(), Optional.empty());
  }

  @Test
  void onlyAWiderSelectionSuspendsFreeing() {
    assertThat(delivered(withScope(PipeScope.from(5).alteredTo(PipeSelection.from(6)))).parts())
        .hasSize(1);
    assertThat(delivered(withScope(PipeScope.from(5).alteredTo(PipeSelection.from(4)))).parts())
        .isEmpty();
  }

  @Test
  void aNarrowerPipeDoesNotLimitAWiderOne() {
    assertThat(
            points(delivered(withScope(PipeScope.from(20)), freeing("root.**")))
                .includeAllOf(LOCAL))
        .isTrue();
  }

  @Test
  void historyThatThePipeSkippedAsExpiredStays() {
    assertThat(
            points(delivered(pipe("root.**", TRUE, 9, new Baseline(5, 0, 5, 20, false)))).times())
        .isEqualTo(TimeRange.after(19));
  }

  private static FreeablePoints sparingTheFile(String pattern) {
    DeliveredPoints delivered = delivered(freeing(pattern));
    return delivered.sparing(delivered.parts().getFirst(), List.of(LOCAL), TimeRange.ALL);
  }

  @Test
  void aCorruptFileGoesWholeOrKeepsItsTimes() {
    assertThat(sparingTheFile("root.a.**").includeAllOf(LOCAL)).isTrue();
    assertThat(sparingTheFile("root.a.d.t").times()).isEqualTo(TimeRange.after(30));
  }
}
