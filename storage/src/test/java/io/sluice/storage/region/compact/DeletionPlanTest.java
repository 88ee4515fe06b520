package io.sluice.storage.region.compact;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DeletionPlanTest {
  private static final SeriesKey SERIES = new SeriesKey("root.x.d", "s");

  private final List<Long> read = new ArrayList<>();
  private final DeletionPlan plan = new DeletionPlan(this::deletedShare);

  /** Files that end at 10, 20, ... 400. Each has the ten timestamps before its end. */
  private RegionImage image =
      RegionImage.EMPTY
          .withFiles(LongStream.rangeClosed(1, 40).mapToObj(i -> file(10 * i)).toList())
          .replay(new Change.Advanced(1, 400, 400));

  private long index = 400;

  private static SealedFile file(long end) {
    return new SealedFile(
        end - 10,
        end,
        Path.of("f" + end),
        CompactionPlan.RUN_BYTES_MAX / 2,
        0,
        new TimeRange(end - 10, end - 1),
        Route.HERE);
  }

  private double deletedShare(SealedFile file, Function<SeriesKey, List<TimeRange>> hidden) {
    read.add(file.end());
    DeletedRanges ranges = DeletedRanges.of(hidden.apply(SERIES));
    return (double)
            LongStream.range(file.start(), file.end())
                .filter(time -> ranges.cover(new TimeRange(time, time)))
                .count()
        / 10;
  }

  private void delete(Hidden deletion) {
    image =
        image.replay(
            new Change.PointsHidden(SERIES.device(), List.of(SERIES.measurement()), deletion));
  }

  private void delete(long first, long last) {
    delete(new Hidden(new TimeRange(first, last), ++index));
  }

  private Optional<Long> next(PipeFloor... floors) {
    plan.survey(image.files(), image.hidden());
    return plan.next(image, List.of(floors), Long.MAX_VALUE).map(LogEntry.RemoveDeleted::last);
  }

  @Test
  void aFileIsReadAfterEachDeletionOfItsTimesAndRewrittenAtHalf() {
    assertThat(DeletionPlan.possible(image)).isFalse();
    delete(10, 13);
    assertThat(next()).isEmpty();
    delete(30, 30);
    assertThat(next()).isEmpty();
    delete(14, 14);
    assertThat(next()).contains(20L);
    assertThat(next()).contains(20L);
    assertThat(read).containsExactly(20L, 40L, 20L);
  }

  @Test
  void aFileStaysWhileAPipeNeedsIt() {
    delete(10, 19);
    assertThat(next(new PipeFloor(400, 400, true), new PipeFloor(19, 20, false))).isEmpty();
    assertThat(next(new PipeFloor(400, 400, false, 10, Set.of()))).isEmpty();
    assertThat(next(new PipeFloor(400, 400, false, 400, Set.of(20L)))).isEmpty();
    assertThat(next(new PipeFloor(10, 10, false, 400, Set.of()))).isEmpty();
    assertThat(next(new PipeFloor(20, 20, false))).contains(20L);
    assertThat(plan.next(image, List.of(), 19)).isEmpty();
  }

  @Test
  void aDeletionDoesNotCountForLaterFilesOrOtherRoutes() {
    delete(new Hidden(new TimeRange(10, 19), 5));
    delete(new Hidden(TimeRange.ALL, 401, Route.of(new UUID(7, 7)), false));
    assertThat(next()).isEmpty();
    assertThat(read).isEmpty();
  }

  @Test
  void aSurveyReadsFewFilesAndTheNextOneContinues() {
    delete(0, 399);
    assertThat(next()).contains(10L);
    assertThat(read).hasSize(DeletionPlan.READS_PER_SURVEY);
    assertThat(next()).contains(10L);
    assertThat(read).hasSize(2 * DeletionPlan.READS_PER_SURVEY).doesNotHaveDuplicates();
  }
}
