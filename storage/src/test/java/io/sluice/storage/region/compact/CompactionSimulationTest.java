package io.sluice.storage.region.compact;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.RegionView.Hidden;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry.Compact;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A region's files over hours and weeks of virtual time, merged as {@link CompactionPlan} says: how
 * many there are, and how often a byte is rewritten. Fails with a rule that only considers the
 * number of files.
 */
@Tag("storage")
class CompactionSimulationTest {
  private static final long MB = 1 << 20;
  private static final int MINUTES_A_DAY = 24 * 60;

  /** Limit of files that are not full. */
  private static final int SMALL_FILES_MAX = 48;

  private final List<PipeFloor> floors = new ArrayList<>();
  private final Deque<Compact> ordered = new ArrayDeque<>();
  private RegionImage image = RegionImage.EMPTY;
  private long index;
  private long writtenBytes;
  private long rewrittenBytes;
  private int filesMax;

  private void add(long bytes, boolean loaded) {
    image =
        image.replay(
            List.of(
                new Change.FileAdded(CompactionPlanTest.file(index, bytes, loaded)),
                new Change.Advanced(1, index, index)));
  }

  private void write(long bytes, boolean loaded) {
    index++;
    add(bytes, loaded);
    writtenBytes += bytes;
  }

  private void delete() {
    index++;
    Hidden hidden = new Hidden(new TimeRange(index, index), index);
    image = image.replay(new Change.PointsHidden("root.x.d", List.of("s"), hidden));
  }

  private void order() {
    if (ordered.isEmpty()) {
      CompactionPlan.next(image, floors, index, 0, file -> false).ifPresent(ordered::add);
    }
  }

  private void merge() {
    if (!ordered.isEmpty()) {
      FileMerge merge = FileMerge.of(index, ordered.remove(), image);
      assertThat(merge).isNotNull();
      rewrittenBytes += merge.inputs().stream().mapToLong(SealedFile::lengthBytes).sum();
      image = image.replay(CompactionPlanTest.merged(merge));
    }
    filesMax = Math.max(filesMax, image.files().size());
  }

  private double amplification() {
    return (double) rewrittenBytes / writtenBytes;
  }

  /** Merges take effect up to twelve files late; pipes run, rest, and lose their receivers. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("essential")
  void aFileEverySecondForTwelveHours(long seed) {
    Random random = new Random(seed);
    int pipes = random.nextInt(4);
    long[] positions = new long[pipes];
    boolean[] away = new boolean[pipes];
    int filesUntilDone = 1;
    for (int second = 0; second < 43_200; second++) {
      index += random.nextInt(5);
      write(400 + random.nextInt(2_000), seed % 2 == 0 && random.nextInt(3) == 0);
      floors.clear();
      for (int i = 0; i < pipes; i++) {
        away[i] ^= random.nextInt(3_000) == 0;
        long end = image.firstFileAfter(positions[i]).map(SealedFile::end).orElse(0L);
        positions[i] = away[i] || end == 0 ? positions[i] : end;
        floors.add(new PipeFloor(positions[i], end == 0 ? positions[i] : end, i % 2 == 0));
      }
      if (ordered.isEmpty()) {
        order();
      } else if (--filesUntilDone <= 0) {
        filesUntilDone = 1 + random.nextInt(12);
        merge();
      }
    }
    assertThat(filesMax).isLessThanOrEqualTo(SMALL_FILES_MAX);
    assertThat(amplification()).isLessThan(18);
  }

  /**
   * Three weeks behind forty files that are full: a small file a minute, an hour a day with much
   * more, deletions; a pipe is stopped for the second week.
   */
  @ParameterizedTest
  @CsvSource({"true, 2000, 20", "false, 600000, 5"})
  void threeWeeksBehindLargeFiles(boolean deletionsTravel, int bytesMax, int amplificationMax) {
    Random random = new Random(7);
    for (int i = 0; i < 40; i++) {
      index++;
      add(CompactionPlan.RUN_BYTES_MAX / 2 + random.nextInt(64 << 20), false);
    }
    int large = 40;
    long position = index;
    int deletionsAhead = 0;
    for (int minute = 0; minute < 21 * MINUTES_A_DAY; minute++) {
      boolean busy = bytesMax > 100_000 && minute / 60 % 24 == 9;
      write(busy ? 2 * MB + random.nextInt(4 << 20) : 1_000 + random.nextInt(bytesMax), false);
      boolean stopped = minute / (7 * MINUTES_A_DAY) == 1;
      if (random.nextInt(MINUTES_A_DAY / 2) == 0) {
        delete();
        deletionsAhead++;
      }
      if (!stopped) {
        position = index;
        deletionsAhead = 0;
      }
      floors.clear();
      floors.add(new PipeFloor(position, position, deletionsTravel));
      order();
      merge();
      long full = large + writtenBytes / (CompactionPlan.RUN_BYTES_MAX / 2);
      assertThat(image.files()).hasSizeLessThan((int) full + SMALL_FILES_MAX + 8 * deletionsAhead);
    }
    assertThat(amplification()).as("times a byte is rewritten").isLessThan(amplificationMax);
  }

  /**
   * File sizes that a rule based on doubling would never merge. Even then, the number of files
   * within the size of a full one must be limited.
   */
  @Test
  @Tag("essential")
  void theWorstOrderOfSizesLeavesFewFilesInTheRoomOfOne() {
    for (int i = 1; i <= 256; i++) {
      index++;
      add(64L << 10 << 2 * Integer.numberOfTrailingZeros(i), false);
      order();
      merge();
    }
    List<SealedFile> files = image.files();
    for (int from = 0; from < files.size(); from++) {
      long bytes = 0;
      int to = from;
      while (to < files.size() && bytes <= CompactionPlan.RUN_BYTES_MAX) {
        bytes += files.get(to++).lengthBytes();
      }
      assertThat(to - from).isLessThan(100);
    }
  }

  /** Each range has a file of nearly every sender, in any order. */
  @ParameterizedTest
  @CsvSource({"50, 200, 300000", "300, 40, 30000"})
  @Tag("essential")
  void keepsUpWithManySenders(int senders, int ranges, int bytesMax) {
    Random random = new Random(senders);
    List<Route> routes = new ArrayList<>();
    for (int i = 0; i < senders; i++) {
      routes.add(Route.of(new UUID(8, i)));
    }
    for (int range = 0; range < ranges; range++) {
      Collections.shuffle(routes, random);
      List<Change> changes = new ArrayList<>();
      for (Route route : routes.subList(random.nextInt(3), senders)) {
        SealedFile file = CompactionPlanTest.file(++index, 1 + random.nextInt(bytesMax), true);
        changes.add(new Change.FileAdded(CompactionPlanTest.from(route, file)));
        writtenBytes += file.lengthBytes();
      }
      changes.add(new Change.Advanced(1, index, index));
      image = image.replay(changes);
      for (int merges = 0; merges < 2; merges++) {
        order();
        merge();
      }
    }

    assertThat(filesMax).isLessThan(12 * senders);
    assertThat(amplification()).isLessThan(12);
  }

  /**
   * Every edge adds 10 GB in a year, as files of about 21 MB. To keep the test fast, files are
   * merged only soon after their arrival, and one file stands for all older ones.
   */
  @ParameterizedTest
  @ValueSource(ints = {50, 300, 1_000})
  void theFilesOfManyRoutesBecomeFullWithinAYear(int edges) {
    Random random = new Random(edges);
    List<Route> routes = IntStream.range(0, edges).mapToObj(i -> Route.of(new UUID(8, i))).toList();
    long oldFiles = 0;
    long oldBytes = 0;
    List<SealedFile> recent = List.of();
    index = 1;
    for (int day = 0; day < 365; day += 3) {
      List<SealedFile> files = new ArrayList<>(recent);
      files.add(0, CompactionPlanTest.file(1, oldBytes, false));
      for (int i = 0; i < 4 * edges; i++) {
        SealedFile file = CompactionPlanTest.file(++index, 16 * MB + random.nextInt(8 << 20), true);
        files.add(CompactionPlanTest.from(routes.get(i % edges), file));
        writtenBytes += file.lengthBytes();
      }
      image = image.withFiles(files);
      for (order(); !ordered.isEmpty(); order()) {
        merge();
      }
      recent = image.files().subList(1, image.files().size());
      int old = Math.max(0, recent.size() - 2 * edges);
      oldFiles += old;
      oldBytes += recent.subList(0, old).stream().mapToLong(SealedFile::lengthBytes).sum();
      recent = recent.subList(old, recent.size());
    }

    assertThat((double) (oldFiles + recent.size()) / ((double) writtenBytes / 1e9))
        .as("files per GB")
        .isLessThan(25);
    assertThat(amplification()).isLessThan(3);
  }
}
