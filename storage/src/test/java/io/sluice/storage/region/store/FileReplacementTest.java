package io.sluice.storage.region.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.StoredPoints;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.scrub.RepairWindow;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two replicas apply one log and merge at their own pace; files of one replace the other's. */
@Tag("storage")
@Tag("essential")
class FileReplacementTest {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final UUID REGION = new UUID(2, 2);
  private static final SealedFileWriter WRITER = new TsFileSealer(SealOptions.DEFAULT);
  private static final SealedFileMerger MERGER = new TsFileMerger(SealOptions.DEFAULT);

  @TempDir Path temp;
  private final StoredPoints reader = new StoredPoints();
  private final Map<String, Long> expected = new TreeMap<>();
  private final List<LogEntry> log = new ArrayList<>();
  private RegionStore here;
  private RegionStore there;
  private AppliedPosition applied;

  private static final class CrashedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @BeforeEach
  void create() throws Exception {
    for (String name : List.of("here", "there")) {
      RegionStore.create(temp.resolve(name), new ManifestIdentity(CLUSTER, REGION, "root.x"));
    }
    here = open("here");
    there = open("there");
  }

  @AfterEach
  void close() throws Exception {
    here.close();
    there.close();
    reader.close();
  }

  private RegionStore open(String name) throws IOException {
    RegionStore store =
        RegionStore.open(
            temp.resolve(name),
            CLUSTER,
            REGION,
            WRITER,
            new MemoryBudget(1 << 30),
            MissingFiles.NOWHERE);
    for (long index = store.image().index() + 1; index < log.size(); index++) {
      store.apply(1, index, log.get((int) index), null);
      flush(store);
    }
    store.goLive();
    return store;
  }

  private static void flush(RegionStore store) throws IOException {
    boolean more = true;
    while (more) {
      more = store.flushNext();
    }
  }

  private void apply(LogEntry entry) throws IOException {
    log.add(entry);
    for (RegionStore store : List.of(here, there)) {
      assertThat(store.apply(1, log.size() - 1, entry, null)).isInstanceOf(Applied.class);
      flush(store);
    }
  }

  private void write(long time, long value) throws IOException {
    String device = "root.x.d" + time % 3;
    apply(Writes.row(device, "s", time, value));
    expected.put(device + ".s " + time, value);
  }

  private void load(long firstTime, int count, long value) throws IOException {
    String device = "root.x.d1";
    for (int i = 0; i < count; i++) {
      expected.put(device + ".s " + (firstTime + i), value + i);
    }
    AppliedPosition set = new AppliedPosition(1, 9, log.size());
    apply(new StagedPoints(device, firstTime, count, value).in(List.of(here, there), applied, set));
    applied = set;
  }

  private void delete(long first, long last) throws IOException {
    apply(
        new LogEntry.DeleteData(
            List.of(PathPattern.parse("root.x.d0.s")), new TimeRange(first, last)));
    for (long time = first; time <= last; time++) {
      expected.remove("root.x.d0.s " + time);
    }
  }

  private void merge(RegionStore store) throws IOException {
    boolean more = true;
    while (more) {
      more = store.mergeNext(MERGER, path -> false, reader.files()::forget);
    }
  }

  private void check(RegionStore store) throws Exception {
    assertThat(reader.of(store::view)).isEqualTo(expected);
    Set<Path> listed =
        store.durable().files().stream().map(SealedFile::path).collect(Collectors.toSet());
    assertThat(listed).allSatisfy(path -> assertThat(path).exists());
  }

  /** What was loaded since the last durable range is there too. */
  private void checkFolder(RegionStore store) throws Exception {
    Set<Path> listed =
        store.image().files().stream().map(SealedFile::path).collect(Collectors.toSet());
    try (Stream<Path> present = Files.list(store.folder().files())) {
      assertThat(present.collect(Collectors.toSet())).isEqualTo(listed);
    }
    assertThat(store.folder().repairing()).doesNotExist();
  }

  /** Replaces a file like a repair, but without a network. */
  private boolean replace(SealedFile file, Runnable step) throws IOException {
    FileReplacement arriving = here.replacement();
    Path into = arriving.begin();
    try (DurableImage image = there.openImage()) {
      for (DurableImage.Entry entry : image.entries()) {
        Path target = into.resolve(entry.name());
        Files.createDirectories(target.getParent());
        Files.copy(entry.path(), target);
      }
    }
    Optional<RepairWindow> window =
        RepairWindow.of(file, here.durable(), arriving.arrived(), other -> false);
    boolean done = window.isPresent() && here.replace(window.get(), reader.files()::forget, step);
    arriving.clear();
    return done;
  }

  private void fiveFiles() throws Exception {
    for (int i = 0; i < 5; i++) {
      for (long time = 3 * i; time < 3 * i + 9; time++) {
        write(time, 100 * i + time);
      }
      if (i == 2) {
        load(4, 6, 7_000);
      }
      if (i == 3) {
        delete(9, 12);
      }
      apply(new LogEntry.Seal());
    }
  }

  /** Fails when the window's other files stay listed beside the peer's merged one. */
  @Test
  void whatOneHasMergedTakesThePlaceOfManyAndTheOtherWayRound() throws Exception {
    fiveFiles();
    apply(new LogEntry.Compact(-1, log.size() - 1, true));
    merge(there);
    int merged = there.durable().files().size();
    assertThat(here.durable().files()).hasSizeGreaterThan(merged);
    assertThat(replace(here.durable().files().get(1), () -> {})).isTrue();
    assertThat(here.durable().files()).hasSize(merged);
    check(here);
    checkFolder(here);
    here.close();
    here = open("here");
    check(here);
    RegionStore swapped = here;
    here = there;
    there = swapped;
    assertThat(replace(here.durable().files().get(0), () -> {})).isTrue();
    check(here);
  }

  /** Fails if the corrupt file is deleted before the manifest lists the new one. */
  @Test
  void aCrashAtAnyStepLeavesTheOneOrTheOther() throws Exception {
    fiveFiles();
    boolean crashed = true;
    for (int steps = 0; crashed; steps++) {
      AtomicInteger left = new AtomicInteger(steps);
      crashed = false;
      try {
        replace(
            here.durable().files().get(2),
            () -> {
              if (left.getAndDecrement() == 0) {
                throw new CrashedException();
              }
            });
      } catch (CrashedException e) {
        crashed = true;
      }
      here.close();
      here = open("here");
      check(here);
      checkFolder(here);
      assertThat(steps).isLessThan(10);
    }
  }

  @Test
  void filesThatWereMergedMeanwhileStayAsTheyAre() throws Exception {
    fiveFiles();
    SealedFile file = here.durable().files().get(1);
    Path into = here.replacement().begin();
    try (DurableImage image = there.openImage()) {
      for (DurableImage.Entry entry : image.entries()) {
        Files.createDirectories(into.resolve(entry.name()).getParent());
        Files.copy(entry.path(), into.resolve(entry.name()));
      }
    }
    RepairWindow window =
        RepairWindow.of(file, here.durable(), here.replacement().arrived(), other -> false)
            .orElseThrow();
    apply(new LogEntry.Compact(-1, log.size() - 1, true));
    merge(here);
    List<SealedFile> before = here.durable().files();
    assertThat(here.replace(window, path -> {})).isFalse();
    assertThat(here.durable().files()).isEqualTo(before);
    check(here);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void anyHistoryShowsTheSamePoints(long seed) throws Exception {
    Random random = new Random(seed);
    for (int i = 0; i < 150; i++) {
      long time = random.nextInt(60);
      switch (random.nextInt(10)) {
        case 0 -> load(time, 1 + random.nextInt(8), random.nextInt(1_000));
        case 1 -> delete(time, time + random.nextInt(8));
        case 2, 3 -> apply(new LogEntry.Seal());
        case 4 -> {
          long after = random.nextBoolean() ? -1 : random.nextInt(log.size() + 1) - 1;
          apply(new LogEntry.Compact(after, here.durable().index(), random.nextBoolean()));
        }
        case 5 -> merge(random.nextBoolean() ? here : there);
        case 6 -> {
          List<SealedFile> files = here.durable().files();
          if (!files.isEmpty()) {
            replace(files.get(random.nextInt(files.size())), () -> {});
            check(here);
          }
        }
        case 7 -> {
          RegionStore swapped = here;
          here = there;
          there = swapped;
        }
        default -> write(time, random.nextInt(1_000));
      }
    }
    check(here);
    check(there);
    checkFolder(here);
    checkFolder(there);
  }
}
