package io.sluice.storage.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.read.AgingRegion.Series;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.rollup.Rollup;
import io.sluice.storage.rollup.Rollups;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.upkeep.RegionUpkeep;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Counts the TsFiles that queries of a long history look into, and follows the upkeep of its
 * rollups.
 */
class LongHistoryTest {
  private static final List<Statistic> ALL =
      Stream.of(Statistic.values()).filter(one -> one != Statistic.INCREASE).toList();
  private static final int FILES = 64;
  private static final long FILE_TICKS = 2_000;
  private static final Series SETPOINT = new Series("oven", "setpoint", TSDataType.TEXT);
  private static final Series RUNNING = new Series("oven", "running", TSDataType.BOOLEAN);
  private static final Series ENERGY = new Series("oven", "energy", TSDataType.INT64);
  private static final Binary RECIPE = new Binary("bread", StandardCharsets.UTF_8);

  @TempDir Path directory;
  private AgingRegion region;

  @BeforeEach
  void fill() throws IOException {
    region = new AgingRegion(directory, List.of(500L, 1_000L), SealOptions.DEFAULT);
    for (int file = 0; file < FILES; file++) {
      seal(file);
    }
  }

  @AfterEach
  void close() {
    region.close();
  }

  private void seal(int file) throws IOException {
    long start = file * FILE_TICKS;
    NavigableMap<Long, Object> energy = new TreeMap<>();
    LongStream.range(start, start + FILE_TICKS).forEach(time -> energy.put(time, time % 777));
    Map<Series, NavigableMap<Long, Object>> points =
        new HashMap<>(
            Map.of(
                ENERGY, energy, RUNNING, new TreeMap<>(Map.of(start + 5, true, start + 9, false))));
    if (file == 0) {
      points.put(SETPOINT, new TreeMap<>(Map.of(1L, RECIPE)));
    }
    region.seal(file + 1L, points);
  }

  /** Runs the upkeep to its end, and returns the rollups on disk. */
  private List<Path> settle() throws IOException {
    var upkeep = new RegionUpkeep(region.rollups, directory);
    for (int steps = 0; upkeep.step(region.view.files(), true, 0); steps++) {
      assertThat(steps).isLessThan(10);
    }
    try (Stream<Path> listed = Files.list(directory.resolve(Rollups.DIRECTORY))) {
      List<Path> files = listed.toList();
      assertThat(100 * files.stream().mapToLong(file -> file.toFile().length()).sum())
          .isLessThanOrEqualTo(
              3 * region.view.files.stream().mapToLong(SealedFile::lengthBytes).sum());
      return files;
    }
  }

  private Map<Long, List<Object>> chart(Series series) throws StatusException {
    return region.summarize(
        series, TimeRange.ALL, new Panes(0, 1_500), ALL, new StepRule(10, 777, StepRule.RELATIVE));
  }

  private long lookupsOfLatestSetpoint() throws StatusException {
    long before = region.indexLookups();
    assertThat(region.scan(List.of(SETPOINT), TimeRange.ALL, true, 1))
        .containsExactly(List.of(1L, RECIPE));
    return region.indexLookups() - before;
  }

  @Test
  void anOldLatestValueIsSearchedInEachFileAtMostOnce() throws Exception {
    assertThat(lookupsOfLatestSetpoint()).isEqualTo(FILES);
    assertThat(lookupsOfLatestSetpoint()).isZero();
    seal(FILES);
    assertThat(region.scan(List.of(SETPOINT), TimeRange.after(FILES * FILE_TICKS), true, 1))
        .isEmpty();
    assertThat(lookupsOfLatestSetpoint()).isOne();
    settle();
    region.restart();
    assertThat(lookupsOfLatestSetpoint())
        .as("the newest file and that of the point")
        .isLessThanOrEqualTo(2);
  }

  @Test
  void aChartReadsOnlyTheFilesOfCorrections() throws Exception {
    var raw = List.of(chart(ENERGY), chart(RUNNING));
    settle();
    region.restart();
    assertThat(List.of(chart(ENERGY), chart(RUNNING))).isEqualTo(raw);
    assertThat(region.indexLookups()).isZero();

    region.delete(ENERGY, new TimeRange(9_010, 9_019), FILES + 1);
    region.keepInMemory(Long.MAX_VALUE, Map.of(ENERGY, new TreeMap<>(Map.of(30_100L, 5_000L))));
    Map<Long, List<Object>> corrected = chart(ENERGY);
    assertThat(corrected.get(9_000L).get(ALL.indexOf(Statistic.COUNT))).isEqualTo(1_490L);
    assertThat(corrected.get(30_000L).get(ALL.indexOf(Statistic.GREATEST))).isEqualTo(5_000L);
    assertThat(region.indexLookups()).isEqualTo(2);
  }

  @Test
  void rollupsAreRebuiltMergedAndRemovedWithTheirFiles() throws Exception {
    Map<Long, List<Object>> raw = chart(ENERGY);
    Path damaged = settle().get(0);
    Files.write(damaged, new byte[10], StandardOpenOption.WRITE);
    assertThat(chart(ENERGY)).isEqualTo(raw);
    assertThat(settle()).hasSize(1).doesNotContain(damaged);

    for (int file = FILES; file < FILES + 80; file++) {
      seal(file);
      settle();
    }
    assertThat(region.rollups.of(directory).all())
        .map(Rollup::inputCount)
        .containsExactly(16, 16, 48, 64);
    for (long end = 1; end <= FILES + 80; end++) {
      region.remove(end);
      settle();
    }
    assertThat(settle()).isEmpty();
  }

  @Test
  void outdatedRollupsAreRebuiltOneAtATime() throws Exception {
    settle();
    for (int file = FILES; file < FILES + 16; file++) {
      seal(file);
    }
    for (Path file : settle()) {
      byte[] bytes = Files.readAllBytes(file);
      bytes[bytes.length - 1] = 2;
      Files.write(file, bytes);
    }
    region.restart();
    var upkeep = new RegionUpkeep(region.rollups, directory);
    List<List<Boolean>> outdated = new ArrayList<>();
    do {
      outdated.add(region.rollups.of(directory).all().stream().map(Rollup::isOutdated).toList());
    } while (upkeep.step(region.view.files(), true, 0));

    assertThat(outdated)
        .hasToString("[[true, true], [true], [false, true], [false], [false, false]]");
  }

  @Test
  void aCorruptFileGetsNoRollupAndStopsNoOther() throws Exception {
    Files.write(region.view.files.get(5).path(), new byte[99], StandardOpenOption.WRITE);
    settle();
    assertThat(region.view.files)
        .filteredOn(file -> region.rollups.of(directory).placeOf(file) == null)
        .containsExactly(region.view.files.get(5));
    assertThatThrownBy(() -> chart(ENERGY)).hasMessageContaining("checksum");
  }

  @Test
  void aWideScanDoesNotSearchAllLaterFilesForEachBlock() throws Exception {
    int blocks = 100;
    assertThat(region.scan(List.of(SETPOINT, RUNNING, ENERGY), TimeRange.ALL, false, 16L * blocks))
        .hasSize(16 * blocks);
    assertThat(region.indexLookups()).isLessThanOrEqualTo(11L * blocks);
  }

  @Test
  void aCancelledQueryOpensNoFurtherFile() {
    var killed = new StatusException(StatusCode.QUERY_WAS_KILLED, "killed");
    var cancellation =
        new Cancellation(() -> Optional.of(killed).filter(any -> region.indexLookups() >= 3));
    List<Cancellation.Work<Object, RuntimeException>> queries =
        List.of(
            this::lookupsOfLatestSetpoint,
            () -> chart(ENERGY),
            () -> region.scan(List.of(SETPOINT), TimeRange.ALL, true, 0));
    for (var query : queries) {
      region.restart();
      assertThatThrownBy(() -> cancellation.run(query)).isSameAs(killed);
      assertThat(region.indexLookups()).isEqualTo(3);
    }
  }
}
