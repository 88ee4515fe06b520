package io.sluice.storage.region.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.read.BlockChecksums;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Large files of a region have block checksums for as long as the region lists them. */
class BlockChecksumFilesTest {
  private static final ManifestIdentity IDENTITY =
      new ManifestIdentity(new UUID(1, 1), new UUID(2, 2), "root.x");

  @TempDir Path temp;
  private Path folder;
  private RegionStore store;
  private long index;

  @BeforeEach
  void create() throws IOException {
    folder = temp.resolve("region");
    RegionStore.create(folder, IDENTITY);
    open();
  }

  @AfterEach
  void close() throws IOException {
    store.close();
  }

  private void open() throws IOException {
    store =
        RegionStore.open(
            folder,
            IDENTITY.clusterId(),
            IDENTITY.regionId(),
            new TsFileSealer(SealOptions.DEFAULT),
            new MemoryBudget(1 << 30),
            MissingFiles.NOWHERE);
    store.goLive();
  }

  private void apply(LogEntry entry) throws IOException {
    store.apply(1, index++, entry, null);
  }

  private void seal(LogEntry entry) throws IOException {
    apply(entry);
    apply(new LogEntry.Seal());
    while (store.flushNext()) {
      assertThat(store.durable().index()).isNotNegative();
    }
  }

  private void sealLargeFile() throws IOException {
    seal(Writes.tablet("root.x.d", index * 100_000, 50_000, 8));
  }

  private void assertOnlyListedFiles(int withChecksums) throws IOException {
    List<Path> expected = new ArrayList<>();
    store.durable().files().forEach(file -> expected.add(file.path()));
    for (int i = 0; i < withChecksums; i++) {
      expected.add(BlockChecksums.pathOf(expected.get(i)));
    }
    try (Stream<Path> present = Files.list(store.folder().files())) {
      assertThat(present).containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  @Test
  void sealsAndMergesCreateAndRemoveThem() throws IOException {
    sealLargeFile();
    sealLargeFile();
    seal(Writes.row("root.x.small", "s", 1, 1));
    assertOnlyListedFiles(2);

    apply(new LogEntry.Compact(-1, store.durable().index(), true));
    store.mergeNext(new TsFileMerger(SealOptions.DEFAULT), path -> false, path -> {});

    assertThat(store.durable().files()).hasSize(1);
    assertOnlyListedFiles(1);
  }

  @Test
  void loadedFileGetsThem() throws IOException {
    var points = new StagedPoints("root.x.d", 0, 400_000, 0);
    seal(points.in(List.of(store), null, new AppliedPosition(1, 9, 0)));
    assertOnlyListedFiles(1);
  }

  @Test
  void startRemovesThoseOfUnlistedFiles() throws IOException {
    sealLargeFile();
    Files.createFile(BlockChecksums.pathOf(store.folder().sealed(0)));
    Files.createFile(BlockChecksums.pathOf(store.folder().merged(99, 100)));
    store.close();
    open();
    assertOnlyListedFiles(1);
  }
}
