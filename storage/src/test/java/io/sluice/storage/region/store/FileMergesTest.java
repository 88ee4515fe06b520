package io.sluice.storage.region.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.StoredPoints;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.compact.Excess;
import io.sluice.storage.region.compact.UnsentDropPlan;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.Compact;
import io.sluice.storage.region.entry.LogEntry.InsertRows;
import io.sluice.storage.region.entry.LogEntry.Row;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.tsfile.cut.DeletedShare;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Merges on a region's store with real files. Fails if files are deleted while they are read. */
@Tag("storage")
class FileMergesTest {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final UUID REGION = new UUID(2, 2);

  /** Pipes only write times below 0, clients only the others. */
  private static final String SHARED = "root.x.shared";

  private static final SealedFileWriter WRITER = new TsFileSealer(SealOptions.DEFAULT);
  private static final SealedFileMerger MERGER = new TsFileMerger(SealOptions.DEFAULT);

  @TempDir Path temp;
  private final StoredPoints reader = new StoredPoints();
  private final Map<String, Long> expected = new TreeMap<>();

  /** Path and time of the points that were last written by a loaded file. */
  private final Map<String, Boolean> fromElsewhere = new HashMap<>();

  private final List<LogEntry> log = new ArrayList<>();
  private final List<Long> deletions = new ArrayList<>();
  private final Set<Path> corrupt = new HashSet<>();
  private Path folder;
  private RegionStore store;
  private AppliedPosition applied;
  private int folders;

  /** Entries since all was flushed that may have closed a range. */
  private int closed;

  private static final class CrashedException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @BeforeEach
  void create() throws Exception {
    folder = temp.resolve("region-" + folders++);
    RegionStore.create(folder, new ManifestIdentity(CLUSTER, REGION, "root.x"));
    log.clear();
    expected.clear();
    fromElsewhere.clear();
    deletions.clear();
    applied = null;
    open();
  }

  @AfterEach
  void close() throws Exception {
    store.close();
    reader.close();
  }

  private void open() throws IOException {
    MemoryBudget memory = new MemoryBudget(1 << 30);
    store = RegionStore.open(folder, CLUSTER, REGION, WRITER, memory, MissingFiles.NOWHERE);
    for (long index = store.image().index() + 1; index < log.size(); index++) {
      store.apply(1, index, log.get((int) index), null);
      flushWhenManyWait(log.get((int) index));
    }
    store.goLive();
  }

  /** As after a crash: what is durable, and the log behind it. */
  private void reopen() throws IOException {
    store.close();
    open();
  }

  private long apply(LogEntry entry) throws IOException {
    log.add(entry);
    assertThat(store.apply(1, log.size() - 1, entry, null)).isInstanceOf(Applied.class);
    flushWhenManyWait(entry);
    return log.size() - 1;
  }

  /** Flushes early, since applying would otherwise wait for the flusher, which is this thread. */
  private void flushWhenManyWait(LogEntry entry) throws IOException {
    boolean mayClose =
        !(entry instanceof LogEntry.InsertRows) && !(entry instanceof LogEntry.Compact);
    if (mayClose && ++closed >= 3) {
      flush();
    }
  }

  private void write(String device, long time, long value) throws IOException {
    apply(Writes.row(device, "s", time, value));
    put(device, time, value, false);
  }

  private void put(String device, long time, long value, boolean loaded) {
    expected.put(device + ".s " + time, value);
    fromElsewhere.put(device + ".s " + time, loaded);
  }

  private void delete(String device, long first, long last) throws IOException {
    deletions.add(
        apply(
            new LogEntry.DeleteData(
                List.of(PathPattern.parse(device + ".s")), new TimeRange(first, last))));
    for (long time = first; time <= last; time++) {
      expected.remove(device + ".s " + time);
    }
  }

  /** The loading cluster deletes its own again: of times below 0, which nobody else writes. */
  private void deleteFromElsewhere(String device, long first, long last) throws IOException {
    if (applied == null) {
      return;
    }
    AppliedPosition set = new AppliedPosition(1, 9, log.size());
    Deletion.Device series = new Deletion.Device(device, List.of("s"));
    Deletion deletion = new Deletion(new TimeRange(first, last), false, List.of(series));
    deletions.add(apply(new LogEntry.LoadDeletion(StagedPoints.SOURCE, applied, set, deletion)));
    applied = set;
    for (long time = first; time <= Math.min(last, -1); time++) {
      expected.remove(device + ".s " + time);
    }
  }

  private void load(String device, long firstTime, int count, long value) throws IOException {
    for (int i = 0; i < count; i++) {
      put(device, firstTime + i, value + i, true);
    }
    AppliedPosition set = new AppliedPosition(1, 9, log.size());
    apply(new StagedPoints(device, firstTime, count, value).in(List.of(store), applied, set));
    applied = set;
  }

  private void seal() throws IOException {
    apply(new LogEntry.Seal());
    flush();
  }

  private void flush() throws IOException {
    while (store.flushNext()) {
      assertThat(store.durable().index()).isNotNegative();
    }
    closed = 0;
  }

  private boolean mergeNext() throws IOException {
    return store.mergeNext(MERGER, corrupt::contains, reader.files()::forget);
  }

  private boolean mergeOrdered() {
    return !store.image().orders().pending().isEmpty();
  }

  private void merge() throws IOException {
    while (mergeNext()) {
      assertThat(store.durable().files()).isNotEmpty();
    }
  }

  private void check() throws Exception {
    assertThat(reader.of(store::view)).isEqualTo(expected);
  }

  /** Checks that the folder has no files that the region does not list. */
  private void checkFolder() throws IOException {
    try (var present = Files.list(store.folder().files())) {
      assertThat(present)
          .containsExactlyInAnyOrderElementsOf(
              store.image().files().stream().map(SealedFile::path).toList());
    }
  }

  /** Twelve files, written and loaded, with points overwritten and deleted. */
  private long twelveFiles() throws Exception {
    for (int i = 0; i < 6; i++) {
      write("root.x.d1", 10, i);
      write("root.x.d1", 20 + i, i);
      load("root.x.d2", 100 + i, 5, 1_000 * i);
      write("root.x.d2", 102 + i, -i);
      if (i == 3) {
        delete("root.x.d1", 20, 22);
      }
      seal();
    }
    check();
    assertThat(store.durable().files()).hasSizeGreaterThanOrEqualTo(12);
    return store.durable().index();
  }

  @Test
  @Tag("essential")
  void filesOfEachOriginBecomeOneWithTheSamePoints() throws Exception {
    long last = twelveFiles();
    apply(new Compact(-1, last, true));
    merge();
    check();
    checkFolder();
    assertThat(store.durable().files()).hasSize(2);
    for (SealedFile file : store.durable().files()) {
      Map<String, Long> own = new TreeMap<>();
      try (RegionView view = oneFile(file)) {
        assertThat(view.files()).hasSize(1);
      }
      own.putAll(reader.of(() -> oneFile(file)));
      Map<String, Long> wanted = new TreeMap<>(expected);
      wanted.keySet().removeIf(key -> fromElsewhere.get(key) != file.loaded());
      assertThat(own).isEqualTo(wanted);
    }
    reopen();
    check();
    checkFolder();
  }

  /** The region with one file of it only. */
  private RegionView oneFile(SealedFile file) {
    var image = store.image().withFiles(List.of(file));
    return new StoreView(Optional.empty(), image, List.of(), new FilePins().pin());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("essential")
  void aCrashAtAnyStepLosesAndDoublesNothing(boolean orderIsDurable) throws Exception {
    int steps = 0;
    boolean crashed = true;
    while (crashed) {
      store.close();
      create();
      long last = twelveFiles();
      apply(new Compact(-1, last, true));
      write("root.x.d1", 10, 77);
      if (orderIsDurable) {
        seal();
      }
      AtomicInteger left = new AtomicInteger(steps++);
      crashed = false;
      try {
        while (store.mergeNext(MERGER, path -> {}, () -> countDown(left))) {
          check();
        }
      } catch (CrashedException e) {
        crashed = true;
      }
      reopen();
      check();
      checkFolder();
      flush();
      apply(new Compact(-1, last, true));
      merge();
      check();
      assertThat(store.durable().files()).hasSizeLessThanOrEqualTo(3);
      checkFolder();
    }
    assertThat(steps).isGreaterThan(12);
  }

  private static void countDown(AtomicInteger left) {
    if (left.getAndDecrement() == 0) {
      throw new CrashedException();
    }
  }

  @Test
  @Tag("essential")
  void aReaderThatBeganBeforeReadsOnAndItsFilesGoWhenItEnds() throws Exception {
    long last = twelveFiles();
    List<Path> old = store.durable().files().stream().map(SealedFile::path).toList();
    SeriesInfo series = Writes.series("root.x.d2", "s", TSDataType.INT64);
    long read = 0;
    try (RowBlocks rows = reader.rows(store.view(), series)) {
      apply(new Compact(-1, last, true));
      merge();
      assertThat(old).allSatisfy(path -> assertThat(path).exists());
      try (RegionView later = store.view()) {
        assertThat(later.files()).hasSize(2);
      }
      assertThat(old).allSatisfy(path -> assertThat(path).exists());
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        read += block.getPositionCount();
      }
    }
    assertThat(read)
        .isEqualTo(expected.keySet().stream().filter(key -> key.contains("d2")).count());
    assertThat(old).allSatisfy(path -> assertThat(path).doesNotExist());
    checkFolder();
  }

  @Test
  @Tag("essential")
  void anImageThatIsBeingCopiedKeepsItsFiles() throws Exception {
    long last = twelveFiles();
    try (DurableImage image = store.openImage()) {
      apply(new Compact(-1, last, true));
      merge();
      for (DurableImage.Entry entry : image.entries()) {
        assertThat(Files.size(entry.path())).isEqualTo(entry.lengthBytes());
        assertThat(DurableFiles.crc32c(entry.path())).isEqualTo(entry.crc32c());
      }
    }
    check();
  }

  @Test
  @Tag("essential")
  void aMergeWaitsForItsRangesAndEndsWhenTheStoreCloses() throws Exception {
    write("root.x.d1", 1, 1);
    seal();
    write("root.x.d1", 2, 2);
    long sealed = apply(new LogEntry.Seal());
    apply(new Compact(-1, sealed, true));
    assertThat(mergeOrdered()).isTrue();
    assertThat(store.mergeWaits()).isFalse();
    assertThat(mergeNext()).isFalse();
    flush();
    assertThat(store.mergeWaits()).isTrue();
    store.beginClose();
    assertThat(mergeNext()).isFalse();
    reopen();
    flush();
    merge();
    check();
    assertThat(store.durable().files()).hasSize(1);
  }

  /**
   * The second deletion has taken the first one's place, and the merge may leave out neither. Fails
   * with "is aligned in some files and not in others" and "is INT64, not DOUBLE".
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("essential")
  void seriesDeletedTwiceWithOtherTypesBetweenAreMerged(boolean applyDeletions) throws Exception {
    apply(Writes.row("root.x.d1", "s", 1, 1));
    apply(Writes.row("root.x.d2", "s", 1, 1));
    seal();
    LogEntry deletion = new LogEntry.DeleteSeries(List.of(PathPattern.parse("root.x.**")));
    apply(deletion);
    for (String device : List.of("root.x.d1", "root.x.d2")) {
      boolean aligned = device.endsWith("2");
      List<SeriesSpec> specs = List.of(Writes.spec("s", TSDataType.DOUBLE));
      apply(new InsertRows(List.of(new Row(device, aligned, 2, specs, List.of(2.0)))));
    }
    seal();
    apply(new Compact(-1, store.durable().index(), applyDeletions));
    apply(deletion);
    flush();
    merge();
    assertThat(store.durable().files()).hasSize(1);
    assertThat(store.durable().files().get(0).times()).isEqualTo(new TimeRange(2, 2));
    write("root.x.d1", 3, 3);
    check();
    checkFolder();
  }

  /** Once it is in the manifest, the order itself may be lost by a crash. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("essential")
  void whatWentUnsentIsGoneForGoodAndRemembered(boolean crashedBefore) throws Exception {
    for (int time = 1; time <= 3; time++) {
      write("root.x.d1", time, time);
      seal();
    }
    List<SealedFile> files = store.durable().files();
    Excess excess = new Excess(Map.of(7L, -1L), -1, files.get(0).lengthBytes() + 1, false);
    UnsentDropPlan plan =
        UnsentDropPlan.of(
            store.durable(), store.durable(), files.get(2).end(), excess, Long.MIN_VALUE);
    assertThat(plan.files()).isEqualTo(files.subList(0, 2));
    UnsentDrop drop = plan.drop(1, 1_000);
    assertThat(drop.bytes()).isEqualTo(files.get(0).lengthBytes() + files.get(1).lengthBytes());
    assertThat(drop.times()).isEqualTo(new TimeRange(1, 2));
    apply(new LogEntry.DropUnsent(drop));
    if (crashedBefore) {
      write("root.x.d1", 4, 4);
      seal();
      reopen();
    }
    merge();
    expected.keySet().removeAll(List.of("root.x.d1.s 1", "root.x.d1.s 2"));
    check();
    checkFolder();
    seal();
    reopen();
    assertThat(store.image().unsentDrops()).containsExactly(drop);
    check();
  }

  /** A leader of 0.3.0 has skipped the merge for lack of space, and drops only the expired file. */
  @Test
  @Tag("essential")
  void aReplicaKeepsUnexpiredPointsThatItHasMergedWithADroppedFile() throws Exception {
    write("root.x.d1", 900, 1);
    seal();
    write("root.x.d1", 1, 2);
    seal();
    long last = store.durable().files().get(1).end();
    Excess excess = new Excess(Map.of(7L, -1L), -1, Long.MAX_VALUE, true);
    UnsentDrop drop =
        UnsentDropPlan.of(store.durable(), store.durable(), last, excess, 500).drop(1, 0);
    apply(new Compact(-1, last, true));
    apply(new LogEntry.DropUnsent(drop));

    merge();

    assertThat(store.durable().files()).hasSize(1);
    check();
  }

  @Test
  @Tag("essential")
  void aMergeWaitsForACorruptFileAlsoAfterARestart() throws Exception {
    long last = twelveFiles();
    Path damaged = store.durable().files().get(3).path();
    byte[] intact = Files.readAllBytes(damaged);
    byte[] bytes = intact.clone();
    bytes[bytes.length / 3] ^= 4;
    Files.write(damaged, bytes);
    apply(new Compact(-1, last, true));
    assertThatThrownBy(this::mergeNext).hasMessageContaining(damaged.getFileName().toString());
    corrupt.add(damaged);
    seal();
    reopen();

    assertThat(mergeNext()).isFalse();
    assertThat(store.mergesStalled()).get().asString().contains(damaged.toString());
    checkFolder();

    Files.write(damaged, intact);
    corrupt.clear();
    merge();
    assertThat(store.durable().files()).hasSize(2);
    check();
  }

  @Test
  @Tag("essential")
  void ordersStayOutOfTheManifestWhileAnOlderNodeMayCopyIt() throws Exception {
    store.storeOrdersIf(() -> false);
    apply(new Compact(-1, twelveFiles(), true));
    seal();
    assertThat(store.durable().orders()).isEqualTo(FileOrders.NONE);
    merge();
    assertThat(store.durable().files()).hasSize(2);
    assertThat(store.durable().orders()).isEqualTo(FileOrders.NONE);
  }

  /** The second deletion covers the first, which alone the merge may apply. */
  @Test
  @Tag("essential")
  void aLateMergeAppliesTheSameDeletionsAsAPromptOne() throws Exception {
    write("root.x.d1", 1, 1);
    write("root.x.d1", 2, 2);
    seal();
    write("root.x.d1", 3, 3);
    seal();
    delete("root.x.d1", 1, 1);
    apply(new Compact(-1, store.durable().index(), true));
    delete("root.x.d1", 1, 2);
    seal();
    reopen();
    merge();
    assertThat(store.durable().files())
        .extracting(SealedFile::times)
        .containsExactly(new TimeRange(2, 3));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16})
  void anyHistoryShowsTheSamePoints(long seed) throws Exception {
    Random random = new Random(seed);
    for (int i = 0; i < 250; i++) {
      String device = "root.x.d" + random.nextInt(4);
      long time = random.nextInt(40);
      switch (random.nextInt(16)) {
        case 0 -> load(device, time, 1 + random.nextInt(10), random.nextInt(1_000));
        case 1 -> load(SHARED, -20 + random.nextInt(15), 5, random.nextInt(1_000));
        case 2 -> delete(device, time, time + random.nextInt(10));
        case 9 -> deleteFromElsewhere(SHARED, -20 + random.nextInt(15), random.nextInt(15));
        case 10 -> write(SHARED, time, random.nextInt(1_000));
        case 3 -> apply(new LogEntry.Seal());
        case 4 -> {
          apply(new LogEntry.Seal());
          flush();
        }
        case 5 -> store.flushNext();
        case 6 -> order(random);
        case 7 -> {
          while (random.nextInt(4) > 0 && mergeNext()) {
            check();
          }
        }
        case 8 -> {
          if (random.nextInt(4) == 0) {
            reopen();
            check();
          }
        }
        default -> write(device, time, random.nextInt(1_000));
      }
      if (store.flushWaits() && random.nextInt(3) == 0) {
        store.flushNext();
      }
    }
    check();
    seal();
    apply(new Compact(-1, store.durable().index(), true));
    merge();
    check();
    assertThat(store.durable().files()).hasSizeLessThanOrEqualTo(2);
    reopen();
    check();
    checkFolder();
  }

  /** Proposes a merge of some neighbouring durable ranges, like a leader. */
  private void order(Random random) throws IOException {
    List<SealedFile> files = store.durable().files();
    if (files.size() < 2 || mergeOrdered()) {
      return;
    }
    int from = random.nextInt(files.size() - 1);
    int to = from + 2 + random.nextInt(files.size() - from - 1);
    long first = files.get(from).end();
    long last = files.get(to - 1).end();
    boolean among = deletions.stream().anyMatch(index -> first < index && index <= last);
    long after = from == 0 ? -1 : files.get(from - 1).end();
    apply(new Compact(after, last, among || random.nextBoolean()));
  }

  /** Replicas execute an order at different times, and must arrive at the same files. */
  @Test
  @Tag("essential")
  void removalOfDeletedPointsAppliesExactlyTheDeletionsBeforeItsOrder() throws Exception {
    load("root.x.d1", 0, 100, 0);
    seal();
    SealedFile file = store.durable().files().get(0);
    delete("root.x.d1", 0, 59);
    apply(new LogEntry.RemoveDeleted(file.end()));
    delete("root.x.d1", 0, 79);
    write("root.x.d1", 5, -1);
    seal();
    reopen();
    merge();
    SealedFile rewritten = store.durable().files().get(0);
    assertThat(rewritten.times()).isEqualTo(new TimeRange(60, 99));
    assertThat(rewritten)
        .extracting(SealedFile::start, SealedFile::end, SealedFile::route)
        .containsExactly(file.start(), file.end(), file.route());
    assertThat(mergeOrdered()).isFalse();
    reopen();
    check();
    checkFolder();
  }

  @Test
  @Tag("essential")
  void aDeletionInsideAChunkDoesNotCountBecauseARewriteWouldNotChangeThat() throws Exception {
    load("root.x.d1", 0, 100, 0);
    seal();
    Path file = store.durable().files().get(0).path();
    assertThat(DeletedShare.of(file, series -> List.of(new TimeRange(1, 98)))).isZero();
    assertThat(
            DeletedShare.of(file, series -> List.of(new TimeRange(-5, 49), new TimeRange(75, 200))))
        .isEqualTo(0.75);
    assertThat(DeletedShare.of(file, series -> List.of(TimeRange.ALL))).isOne();
  }
}
