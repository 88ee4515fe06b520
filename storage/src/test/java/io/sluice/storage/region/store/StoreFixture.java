package io.sluice.storage.region.store;

import static io.sluice.storage.region.Writes.series;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.LoadFile;
import io.sluice.storage.region.entry.LogEntry.Seal;
import io.sluice.storage.region.manifest.ManifestIdentity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** For tests of one region's store: what its log says is applied entry by entry. */
abstract class StoreFixture {
  static final UUID CLUSTER = new UUID(1, 1);
  static final UUID REGION = new UUID(2, 2);
  static final Source SOURCE = new Source(new UUID(3, 3), new UUID(4, 4));
  static final String DEVICE = "root.x.d";

  @TempDir Path temp;
  Path folder;
  final FakeSealedFileWriter writer = new FakeSealedFileWriter();
  final MemoryBudget memory = new MemoryBudget(1 << 30);
  RegionStore store;
  long index;

  @BeforeEach
  final void create() throws Exception {
    folder = temp.resolve("region");
    RegionStore.create(folder, new ManifestIdentity(CLUSTER, REGION, "root.x"));
    store = open();
    store.goLive();
  }

  @AfterEach
  final void close() throws Exception {
    store.close();
  }

  final RegionStore open() throws IOException {
    return RegionStore.open(folder, CLUSTER, REGION, writer, memory, MissingFiles.NOWHERE);
  }

  final ApplyResult apply(LogEntry entry) throws IOException {
    return store.apply(1, ++index, entry, null);
  }

  final void flushAll() throws IOException {
    while (store.flushNext()) {
      assertThat(index).isPositive();
    }
  }

  final void seal() throws IOException {
    apply(new Seal());
    flushAll();
  }

  /** As after a crash: what the manifest has, and nothing else. */
  final void reopen() throws IOException {
    store.close();
    store = open();
    index = Math.max(0, store.image().index());
  }

  static List<PathPattern> pattern(String path) {
    return List.of(PathPattern.parse(path));
  }

  /** A changeset of {@link #SOURCE}, with a staged file that holds no points. */
  final LoadFile stage(String name, AppliedPosition expect, AppliedPosition set)
      throws IOException {
    Path staged = new RegionFolder(folder).staged(name);
    Files.writeString(staged, "file " + name);
    return new LoadFile(
        SOURCE,
        expect,
        set,
        name,
        Files.size(staged),
        DurableFiles.crc32c(staged),
        List.of(series(DEVICE, "s", TSDataType.INT64)),
        new TimeRange(1, 2));
  }

  /** Of the first pipe, at this index of the sender's log. */
  static AppliedPosition position(long at) {
    return new AppliedPosition(1, 1, at);
  }

  static SourceCheckpoint checkpoint(long session) {
    return checkpoint(session, 2);
  }

  static SourceCheckpoint checkpoint(long session, long position) {
    return new SourceCheckpoint(
        SOURCE,
        session,
        1,
        position,
        0,
        EpochHistory.EMPTY,
        List.of(),
        Map.of(),
        new SourceCheckpoint.PipeFacts("p", 1, "127.0.0.1", "root.x", true));
  }
}
