package io.sluice.maintenance.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.maintenance.store.BackupDirectory;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.store.MemoryBudget;
import io.sluice.storage.region.store.MissingFiles;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RegionCopyTest {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final UUID REGION = new UUID(2, 2);

  @TempDir Path folder;
  private BackupDirectory backups;
  private FileCopier copier;
  private RegionStore store;

  @BeforeEach
  void createRegion() throws IOException {
    backups = BackupDirectory.forWriting(folder.resolve("backups"), CLUSTER);
    copier = new FileCopier(backups.chunks(), List.of());
    RegionStore.create(folder.resolve("region"), new ManifestIdentity(CLUSTER, REGION, "root.x"));
    store = open("region");
    store.goLive();
  }

  @AfterEach
  void close() throws IOException {
    store.close();
    backups.close();
  }

  private RegionStore open(String name) throws IOException {
    return RegionStore.open(
        folder.resolve(name),
        CLUSTER,
        REGION,
        new TsFileSealer(SealOptions.DEFAULT),
        new MemoryBudget(1 << 30),
        MissingFiles.NOWHERE);
  }

  private RegionCopy take() throws IOException {
    return RegionCopy.take(folder.resolve("region"), "copy", copier).orElseThrow();
  }

  /** Applies a changeset of a pipe as the first entry of the log. */
  private LogEntry load() throws IOException {
    Path staged = Files.writeString(store.folder().staging().resolve("staged"), "rows");
    LogEntry load =
        new LogEntry.LoadFile(
            new Source(new UUID(3, 3), new UUID(4, 4)),
            null,
            new AppliedPosition(1, 1, 1),
            "staged",
            Files.size(staged),
            DurableFiles.crc32c(staged),
            List.of(Writes.series("root.x.d", "s", TSDataType.INT64)),
            new TimeRange(1, 2));
    store.apply(1, 1, load, null);
    return load;
  }

  private void flush(long index) throws IOException {
    store.apply(1, index, new LogEntry.Seal(), null);
    while (store.flushWaits()) {
      store.flushNext();
    }
  }

  private void assertReplays(RegionCopy copy, LogEntry load) throws IOException {
    for (Map.Entry<String, StoredFile> file : copy.files().entrySet()) {
      backups.chunks().extract(file.getValue(), file.getKey(), folder.resolve(file.getKey()));
    }
    try (RegionStore restored = open("copy")) {
      assertThat(restored.apply(1, 1, load, null)).isInstanceOf(ApplyResult.Applied.class);
    }
  }

  @Test
  void fileThatIsStillStagedIsCopied() throws IOException {
    RegionCopy copy = take();
    LogEntry load = load();

    assertThat(copy.addLoadedFiles(1)).isTrue();
    assertReplays(copy, load);
  }

  @Test
  void fileThatBecameDurableAfterTheManifestWasCopiedIsCopied() throws IOException {
    RegionCopy copy = take();
    LogEntry load = load();
    flush(2);

    assertThat(store.folder().staging()).isEmptyDirectory();
    assertThat(copy.addLoadedFiles(2)).isTrue();
    assertReplays(copy, load);
  }

  @Test
  void fileThatHasBeenRemovedRequiresAnotherCopy() throws IOException {
    RegionCopy copy = take();
    load();
    flush(2);
    Files.delete(store.durable().files().get(0).path());

    assertThat(copy.addLoadedFiles(2)).isFalse();
  }

  @Test
  void sealedFileIsReadOnlyOnce() throws IOException {
    load();
    flush(2);
    RegionCopy first = take();
    Files.writeString(store.durable().files().get(0).path(), "junk");

    assertThat(take().files()).isEqualTo(first.files());
  }

  @Test
  void logMustReachTheManifest() throws IOException {
    load();
    flush(2);

    assertThat(take().isCoveredBy(1)).isFalse();
    assertThat(take().isCoveredBy(2)).isTrue();
  }
}
