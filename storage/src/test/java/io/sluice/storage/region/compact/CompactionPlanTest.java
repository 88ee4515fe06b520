package io.sluice.storage.region.compact;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry.Compact;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Fails with each of these bugs: a run across a pipe's position, one across a deletion that a pipe
 * has not sent, an order that saves no file, two tiny files as the best merge among many.
 */
class CompactionPlanTest {
  private static final long MB = 1 << 20;
  private static final int MANY = CompactionPlan.MANY_FILES;
  private static final Route ELSEWHERE = Route.of(new UUID(7, 7));

  static SealedFile file(long end, long bytes, boolean loaded) {
    Path path = Path.of(end + ".tsfile");
    return new SealedFile(
        end - 1, end, path, bytes, 1, new TimeRange(end, end), loaded ? ELSEWHERE : Route.HERE);
  }

  /** Files that end at 10, 20, 30, ... */
  private static RegionImage image(long... megabytes) {
    RegionImage image = RegionImage.EMPTY;
    for (int i = 0; i < megabytes.length; i++) {
      image = image.replay(new Change.FileAdded(file(10L * (i + 1), megabytes[i] * MB, false)));
    }
    return image.replay(new Change.Advanced(1, 10L * megabytes.length, 0));
  }

  private static RegionImage equalFiles(int count) {
    long[] sizes = new long[count];
    java.util.Arrays.fill(sizes, 1);
    return image(sizes);
  }

  private static Optional<Compact> plan(RegionImage image, PipeFloor... floors) {
    return CompactionPlan.next(image, List.of(floors), Long.MAX_VALUE, 0, file -> false);
  }

  @Test
  void eightOfOneSizeBecomeOne() {
    assertThat(plan(equalFiles(7))).isEmpty();
    assertThat(plan(equalFiles(8))).contains(new Compact(RegionImage.NOTHING, 80, true));
  }

  @Test
  void aLargeFileWaitsForAsMuchAgain() {
    assertThat(plan(image(10, 1, 1, 1, 1, 1, 1, 1))).isEmpty();
    assertThat(plan(image(10, 1, 1, 1, 1, 1, 1, 1, 1))).contains(new Compact(10, 90, true));
    assertThat(plan(image(8, 1, 1, 1, 1, 1, 1, 1, 1)))
        .contains(new Compact(RegionImage.NOTHING, 90, true));
    assertThat(plan(image(70, 70, 70, 70, 70, 70, 70, 70))).isEmpty();
  }

  @Test
  void whatAPipeHasSentAndWhatItHasNotStayApart() {
    assertThat(plan(equalFiles(14), new PipeFloor(70, 70, true))).isEmpty();
    assertThat(plan(equalFiles(17), new PipeFloor(90, 90, true)))
        .contains(new Compact(RegionImage.NOTHING, 90, true));
    assertThat(plan(equalFiles(17), new PipeFloor(90, 90, true), new PipeFloor(50, 50, true)))
        .isEmpty();
    assertThat(plan(equalFiles(MANY), new PipeFloor(50, 50, true)))
        .contains(new Compact(50, MANY * 10, true));
    assertThat(plan(equalFiles(MANY), new PipeFloor(MANY * 10 - 50, MANY * 10 - 50, true)))
        .contains(new Compact(RegionImage.NOTHING, MANY * 10 - 50, true));
  }

  @Test
  void belowManyFilesWhatSomePipeHasNotSentIsLeftAlone() {
    assertThat(plan(equalFiles(MANY - 1), new PipeFloor(0, 0, true))).isEmpty();
    assertThat(plan(equalFiles(MANY), new PipeFloor(0, 0, true)))
        .contains(new Compact(RegionImage.NOTHING, MANY * 10, true));
  }

  @Test
  void whatATransferHasBegunWithStays() {
    assertThat(plan(equalFiles(MANY), new PipeFloor(0, MANY * 10 - 80, true)))
        .contains(new Compact(MANY * 10 - 80, MANY * 10, true));
  }

  @Test
  void filesInNoBackupAreMergedOnlyIfTheyAreManyAndKeepTheirDeletedPoints() {
    PipeFloor kept = new PipeFloor(MANY * 10, MANY * 10, false).keepingAfter(20);
    assertThat(plan(equalFiles(MANY - 1), kept)).isEmpty();
    Change deletion =
        new Change.PointsHidden("root.x.d", List.of("s"), new Hidden(TimeRange.ALL, 85));
    assertThat(plan(equalFiles(MANY).replay(deletion), kept))
        .contains(new Compact(80, MANY * 10, false));
  }

  @Test
  void aPipeWithoutDeletionsGetsWhatItHasNotSentAsItWasWritten() {
    PipeFloor away = new PipeFloor(0, 0, false);
    assertThat(plan(equalFiles(MANY), away))
        .contains(new Compact(RegionImage.NOTHING, MANY * 10, false));
    Change deletion =
        new Change.PointsHidden("root.x.d", List.of("s"), new Hidden(TimeRange.ALL, 85));
    RegionImage deleted = equalFiles(MANY).replay(deletion);
    assertThat(plan(deleted, away)).contains(new Compact(80, MANY * 10, false));
    assertThat(plan(deleted, new PipeFloor(MANY * 10, MANY * 10, false)))
        .contains(new Compact(RegionImage.NOTHING, MANY * 10, true));
  }

  /**
   * The deletion's changeset tells the receiver that everything before it was sent, so older rows
   * must not move to a file that ends after it. Fails if such files are merged.
   */
  @Test
  void whatADeletionIsStillSentBetweenStaysApart() {
    Change deletion =
        new Change.PointsHidden("root.x.d", List.of("s"), new Hidden(TimeRange.ALL, 85));
    RegionImage deleted = equalFiles(MANY).replay(deletion);
    assertThat(plan(deleted, new PipeFloor(0, 0, true))).contains(new Compact(80, MANY * 10, true));
  }

  @Test
  void unsentFilesOfADeletedSeriesStayApartBecauseTheirTypesMayDiffer() {
    var deletion = new Hidden(TimeRange.ALL, MANY * 10 - 35, Route.HERE, true);
    RegionImage deleted =
        equalFiles(MANY).replay(new Change.PointsHidden("root.x.d", List.of("s"), deletion));
    assertThat(plan(deleted, new PipeFloor(0, 0, false)))
        .contains(new Compact(MANY * 10 - 40, MANY * 10, false));
    assertThat(plan(deleted, new PipeFloor(0, 0, true)))
        .contains(new Compact(RegionImage.NOTHING, MANY * 10 - 40, true));
  }

  @Test
  void filesOfManyRoutesAreNotOrderedAgainAndAgain() {
    RegionImage image = RegionImage.EMPTY;
    for (int i = 1; i < MANY; i++) {
      SealedFile file = file(10L * i, MB, true);
      image = image.replay(new Change.FileAdded(from(Route.of(new UUID(8, i % 16)), file)));
    }
    image = image.replay(new Change.Advanced(1, 10L * MANY, 0));
    for (Optional<Compact> next = plan(image); next.isPresent(); next = plan(image)) {
      FileMerge merge = FileMerge.of(1_000, next.get(), image);
      assertThat(merge).isNotNull();
      image = image.replay(merged(merge));
    }
    assertThat(image.files()).hasSizeBetween(16, 32);
  }

  static SealedFile from(Route route, SealedFile file) {
    return new SealedFile(
        file.start(),
        file.end(),
        file.path(),
        file.lengthBytes(),
        file.crc32c(),
        file.times(),
        route);
  }

  @Test
  void aLoadedFileThatAPeerMayAskForIsLeftAlone() {
    RegionImage image = RegionImage.EMPTY;
    for (int i = 1; i <= 10; i++) {
      image = image.replay(new Change.FileAdded(file(10 * i, MB, true)));
    }
    image = image.replay(new Change.Advanced(1, 100, 0));
    assertThat(CompactionPlan.next(image, List.of(), 79, 0, file -> false)).isEmpty();
    assertThat(CompactionPlan.next(image, List.of(), 80, 0, file -> false))
        .contains(new Compact(RegionImage.NOTHING, 80, true));
  }

  @Test
  void filesThatCannotBeMergedAreLeftAlone() {
    assertThat(CompactionPlan.next(equalFiles(16), List.of(), 1_000, 0, file -> file.end() == 80))
        .contains(new Compact(80, 160, true));
  }

  /** Fails when the last file is merged with each new one. */
  @Test
  void amongManyAFileIsNotRewrittenForASmallOne() {
    long[] sizes = new long[MANY + 8];
    java.util.Arrays.fill(sizes, 100);
    sizes[MANY + 6] = 20;
    sizes[MANY + 7] = 1;
    assertThat(plan(image(sizes))).isEmpty();
  }

  @Test
  void filesOfTwoRoutesAreWeighedApart() {
    RegionImage image = RegionImage.EMPTY;
    long[] megabytes = {50, 50, 1, 1};
    for (int i = 0; i < 4; i++) {
      SealedFile file = file(10L * (i + 1), megabytes[i] * MB, i % 2 == 0);
      image = image.replay(new Change.FileAdded(file));
    }
    for (int i = 5; i < 9; i++) {
      SealedFile alone = file(10L * i, MB, true);
      image = image.replay(new Change.FileAdded(from(Route.of(new UUID(8, i)), alone)));
    }
    assertThat(plan(image.replay(new Change.Advanced(1, 100, 0)))).isEmpty();
  }

  @Test
  void whatFillsAFileIsMergedAtOnce() {
    assertThat(plan(image(100, 35, 35, 100, 100, 100, 100, 100, 100)))
        .contains(new Compact(10, 30, true));
  }

  @Test
  void amongManyWhateverCostsLeast() {
    long[] sizes = new long[MANY];
    for (int i = 0; i < sizes.length; i++) {
      sizes[i] = i % 2 == 0 ? 60 : 3 + Math.abs(i - 21);
    }
    sizes[22] = 3;
    assertThat(plan(image(sizes))).contains(new Compact(210, 240, true));
  }

  static Change merged(FileMerge merge) {
    List<SealedFile> made = new ArrayList<>();
    Map<Route, Long> bytes =
        merge.inputs().stream()
            .collect(
                Collectors.groupingBy(
                    SealedFile::route, Collectors.summingLong(SealedFile::lengthBytes)));
    for (FileMerge.Output output : merge.outputs()) {
      made.add(from(output.route(), file(output.end(), bytes.get(output.route()), false)));
    }
    return new Change.FilesMerged(merge.inputs().stream().map(SealedFile::end).toList(), made);
  }

  @Test
  void aRunHasThreeFilesOfEachOfAThousandRoutes() {
    List<SealedFile> files = new ArrayList<>();
    for (int i = 0; i < 3_000; i++) {
      files.add(from(Route.of(new UUID(8, i % 1_000)), file(i + 1, 100_000 + i, true)));
    }
    RegionImage image = RegionImage.EMPTY.withFiles(files);
    FileMerge merge = FileMerge.of(5_000, plan(image).orElseThrow(), image);
    assertThat(merge.inputs()).hasSize(3_000);
    assertThat(merge.outputs()).hasSize(1_000);
  }

  @Test
  void aSmallDiskGetsSmallFiles() {
    assertThat(
            CompactionPlan.next(equalFiles(8), List.of(), Long.MAX_VALUE, 200 * MB, file -> false))
        .contains(new Compact(RegionImage.NOTHING, 40, true));
  }
}
