package io.sluice.datanode.pipe.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The rules for several pipes and for special files. {@code FreeingSimulationTest} covers the
 * others.
 */
class DeliveredPointsTest {
  private static final UUID CLOUD = new UUID(0, 1);
  private static final SeriesKey SERIES = new SeriesKey("root.a.d", "s");
  private static final SealedFile LOCAL = file(Route.HERE);

  private static SealedFile file(Route route) {
    return new SealedFile(0, 5, Path.of("f"), 10, 0, new TimeRange(10, 30), route);
  }

  private static DeliveredPoints.Pipe pipe(
      String pattern, boolean frees, long position, Baseline baseline) {
    return new DeliveredPoints.Pipe(
        position,
        PipeScope.from(0)
            .with(new PipeSelection(List.of(PathPattern.parse(pattern)), TimeRange.ALL)),
        frees,
        baseline,
        position,
        Optional.of(CLOUD));
  }

  private static DeliveredPoints.Pipe freeing(String pattern) {
    return pipe(pattern, /* frees= */ true, 9, Baseline.NONE);
  }

  private static Optional<DeliveredPoints> delivered(
      SealedFile file, DeliveredPoints.Pipe... pipes) {
    return DeliveredPoints.of(
        RegionImage.EMPTY.withFiles(List.of(file)),
        "root.a",
        List.of(pipes),
        any -> List.of(SERIES));
  }

  @Test
  void aPipeWithoutTheAttributeHoldsFilesButReleasesNoSeries() {
    DeliveredPoints.Pipe other = pipe("root.**", /* frees= */ false, 3, Baseline.NONE);
    assertThat(delivered(LOCAL, other)).isEmpty();
    DeliveredPoints both = delivered(LOCAL, other, freeing("root.a.d.t")).orElseThrow();
    assertThat(both.upTo()).isEqualTo(3);
    assertThat(both.points().series()).rejects(SERIES).accepts(new SeriesKey("root.a.d", "t"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theReceiversOwnSeriesStayUnlessTheyWereFetched(boolean fetched) {
    Source source = fetched ? Source.ofFetch(CLOUD) : new Source(CLOUD, CLOUD);
    RegionImage image =
        RegionImage.EMPTY
            .withFiles(List.of(file(Route.of(CLOUD))))
            .replay(new Change.AppliedPositionSet(source, new AppliedPosition(1, 1, 1)));
    assertThat(
            DeliveredPoints.of(image, "root.a", List.of(freeing("root.**")), any -> List.of(SERIES))
                .orElseThrow()
                .points()
                .series()
                .test(SERIES))
        .isEqualTo(fetched);
  }

  private static DeliveredPoints.Pipe withScope(PipeScope scope) {
    return new DeliveredPoints.Pipe(1, scope, true, Baseline.NONE, 9, Optional.empty());
  }

  @Test
  void onlyAWiderSelectionSuspendsFreeing() {
    assertThat(delivered(LOCAL, withScope(PipeScope.from(5).alteredTo(PipeSelection.from(6)))))
        .isPresent();
    assertThat(delivered(LOCAL, withScope(PipeScope.from(5).alteredTo(PipeSelection.from(4)))))
        .isEmpty();
  }

  @Test
  void aNarrowerPipeDoesNotLimitAWiderOne() {
    assertThat(
            delivered(LOCAL, withScope(PipeScope.from(20)), freeing("root.**"))
                .orElseThrow()
                .points()
                .includeAllOf(LOCAL))
        .isTrue();
  }

  @Test
  void historyThatThePipeSkippedAsExpiredStays() {
    assertThat(
            delivered(
                    LOCAL, pipe("root.**", /* frees= */ true, 9, new Baseline(5, 0, 5, 20, false)))
                .orElseThrow()
                .points()
                .times())
        .isEqualTo(TimeRange.after(19));
  }

  @Test
  void aCorruptFileGoesWholeOrKeepsItsTimes() {
    assertThat(
            delivered(LOCAL, freeing("root.a.**"))
                .orElseThrow()
                .sparing(List.of(LOCAL), TimeRange.ALL)
                .includeAllOf(LOCAL))
        .isTrue();
    assertThat(
            delivered(LOCAL, freeing("root.a.d.t"))
                .orElseThrow()
                .sparing(List.of(LOCAL), TimeRange.ALL)
                .times())
        .isEqualTo(TimeRange.after(30));
  }
}
