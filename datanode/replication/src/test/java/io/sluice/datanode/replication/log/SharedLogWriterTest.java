package io.sluice.datanode.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.datanode.replication.PointsFileWriter;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.store.MemoryBudget;
import io.sluice.storage.region.store.MissingFiles;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedLogWriterTest {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final UUID REGION = new UUID(2, 2);

  @TempDir Path folder;
  private final List<LogEntry> offered = new ArrayList<>();

  private CompletableFuture<RaftClientReply> reject(Message batch) {
    ((SharedBatch) batch).entries().forEach(entry -> offered.add(entry.proposed().entry()));
    return CompletableFuture.failedFuture(new IOException("transferring leadership"));
  }

  @Test
  void firstEntriesThatWereRejectedPrecedeTheNextWriteOfTheSameTerm() throws Exception {
    LogEntry first = new LogEntry.ForgetPipe(7);
    LogEntry row = Writes.row("root.x.d", "s", 1, 1);
    RegionStore.create(folder, new ManifestIdentity(CLUSTER, REGION, "root.x"));
    try (RegionStore store =
        RegionStore.open(
            folder,
            CLUSTER,
            REGION,
            new PointsFileWriter(),
            new MemoryBudget(1 << 20),
            MissingFiles.NOWHERE)) {
      var writer =
          new SharedLogWriter(
              REGION,
              new BatchWriter(this::reject, Runnable::run),
              new LeaderGate(),
              () -> store,
              () -> 0,
              () -> ClusterFeatures.ALL,
              () -> List.of(first));
      writer.append(EntryEncoder.prepareSmall(row), null).get();
      offered.clear();

      writer.append(EntryEncoder.prepareSmall(row), null).get();
    }

    assertThat(offered).hasSize(3).endsWith(first, row);
    assertThat(offered.get(0)).isInstanceOf(LogEntry.NewLeader.class);
  }
}
