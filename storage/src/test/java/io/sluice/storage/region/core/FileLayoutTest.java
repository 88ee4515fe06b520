package io.sluice.storage.region.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.FreeablePoints;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.Compact;
import io.sluice.storage.region.entry.LogEntry.ExpirePoints;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.image.RegionImage;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class FileLayoutTest {
  private static final Route RECEIVED = Route.of(new UUID(7, 7));

  /** Files that end at 10, 20, ... 60. The times of each are ten times its log indexes. */
  private RegionImage image =
      RegionImage.EMPTY
          .withFiles(LongStream.rangeClosed(1, 6).mapToObj(i -> file(10 * i, Route.HERE)).toList())
          .replay(new Change.Advanced(1, 100, 60));

  private static SealedFile file(long end, Route route) {
    return new SealedFile(
        end - 10, end, Path.of("f" + end), 1, 0, new TimeRange(10 * end - 99, 10 * end), route);
  }

  private static LogEntry.DropUnsent drop(long after, long last) {
    return new LogEntry.DropUnsent(
        new UnsentDrop(List.of(1L), after, last, 0, 1, 1, TimeRange.ALL));
  }

  private FileLayout pending(LogEntry.FileOrder... orders) {
    for (LogEntry.FileOrder order : orders) {
      image =
          image.withOrders(
              image.orders().with(Math.max(70, image.orders().lastIndex() + 1), order));
    }
    return new FileLayout(image, image);
  }

  private static List<Long> removedWithoutRoom(FileLayout layout) {
    return layout.next(merge -> false).stream()
        .flatMap(step -> step.removed().stream())
        .map(SealedFile::end)
        .toList();
  }

  @Test
  void removalOvertakesAMergeOfOtherFiles() {
    assertThat(removedWithoutRoom(pending(new Compact(20, 50, true), drop(-1, 20))))
        .containsExactly(10L, 20L);
  }

  @Test
  void removalOvertakesAMergeIfItRemovesAllItsInputs() {
    assertThat(
            removedWithoutRoom(pending(new Compact(-1, 30, true), new ExpirePoints(-1, 30, 301))))
        .containsExactly(10L, 20L, 30L);
  }

  @Test
  void removalWaitsForAMergeThatMovesPointsAcrossItsRange() {
    FileLayout layout = pending(new Compact(-1, 20, true), new Compact(10, 40, true), drop(-1, 20));

    assertThat(layout.next(merge -> false)).isEmpty();
  }

  @Test
  void expiryWaitsForAMergeThatMovesExpiredPointsIntoItsRange() {
    FileLayout layout = pending(new Compact(-1, 30, true), new ExpirePoints(29, 30, 50));
    assertThat(layout.next(merge -> false)).isEmpty();
  }

  @Test
  void mergeOvertakesOnlyOrdersOfOtherFiles() {
    FileLayout layout =
        pending(new Compact(-1, 20, true), new Compact(10, 40, true), new Compact(40, 60, true));

    assertThat(layout.next(merge -> merge.inputs().get(0).end() != 10).orElseThrow().order().what())
        .isEqualTo(new Compact(40, 60, true));
  }

  @Test
  void orderFromACopiedManifestWaitsForTheDeletionsBeforeIt() {
    image = image.withOrders(FileOrders.NONE.with(101, new Compact(-1, 20, true)));

    assertThat(pending().next(merge -> true)).isEmpty();
  }

  @Test
  void leaderPlansWithTheResultOfAPendingMerge() {
    List<SealedFile> planned = pending(new Compact(10, 40, true)).planned().files();

    assertThat(planned).extracting(SealedFile::end).containsExactly(10L, 40L, 50L, 60L);
    assertThat(planned.get(1).times()).isEqualTo(new TimeRange(101, 400));
    assertThat(planned.get(1).lengthBytes()).isEqualTo(3);
  }

  @Test
  void pipeWaitsOnlyWhereAnotherReplicaMayHavePassedUnsentPoints() {
    FileLayout layout = pending(new Compact(10, 40, true));

    assertThat(LongStream.of(0, 10, 20, 25, 40, 45).filter(layout::mustMergeBeforeSending))
        .containsExactly(25L);
  }

  @Test
  void withSeveralRoutesTheEndOfAFileIsNoSafePosition() {
    image =
        image.withFiles(
            List.of(
                file(10, Route.HERE),
                file(20, RECEIVED),
                file(30, Route.HERE),
                file(40, RECEIVED)));

    assertThat(pending(new Compact(-1, 40, true)).mustMergeBeforeSending(30)).isTrue();
  }

  @Test
  void removalWaitsForTheFreeingOfValuesThatItMayHaveReplaced() {
    image =
        image.withFiles(
            List.of(
                file(10, Route.HERE),
                file(20, Route.HERE).withTimes(new TimeRange(50, 200)),
                file(30, Route.HERE)));
    var free =
        new LogEntry.FreePoints(
            10, 1, new FreeablePoints(PipeSelection.ALL, Set.of()).within(TimeRange.before(101)));
    assertThat(
            removedWithoutRoom(
                pending(free, new ExpirePoints(10, 20, 201), new ExpirePoints(20, 30, 301))))
        .containsExactly(30L);
  }
}
