package io.sluice.datanode.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.datanode.replication.PointsFileWriter;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.store.MemoryBudget;
import io.sluice.storage.region.store.MissingFiles;
import io.sluice.storage.region.store.RegionStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedLogWriterTest {
  private static final UUID CLUSTER = new UUID(1, 1);
  private static final UUID REGION = new UUID(2, 2);

  @TempDir Path folder;
  private final List<LogEntry> offered = new ArrayList<>();

  private final Queue<CompletableFuture<Message>> unanswered = new ArrayDeque<>();

  private CompletableFuture<Message> offer(Message batch) {
    ((SharedBatch) batch).entries().forEach(entry -> offered.add(entry.proposed().entry()));
    var reply = new CompletableFuture<Message>();
    unanswered.add(reply);
    return reply;
  }

  private void rejectAll() {
    while (!unanswered.isEmpty()) {
      unanswered.remove().completeExceptionally(new IOException("transferring leadership"));
    }
  }

  @Test
  void noWriteIsOfferedUntilTheFirstEntriesOfTheTermAreAccepted() throws Exception {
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
      LeaderGate gate = new LeaderGate();
      gate.open(gate.begin());
      var writer =
          new SharedLogWriter(
              new BatchWriter(this::offer, Runnable::run, () -> true),
              gate,
              store,
              () -> 0,
              () -> ClusterFeatures.ALL,
              database -> List.of(first));
      for (int attempt = 0; attempt < 2; attempt++) {
        offered.clear();
        var epoch = writer.beginEpoch();
        var result = writer.append(EntryEncoder.prepareSmall(row), null);
        rejectAll();
        assertThat(epoch.getNow(null)).isInstanceOf(ApplyResult.Unavailable.class);

        assertThat(result.getNow(null)).isInstanceOf(ApplyResult.Unavailable.class);
        assertThat(offered).hasSize(2).endsWith(first);
        assertThat(offered.get(0)).isInstanceOf(LogEntry.NewLeader.class);
      }
    }
  }
}
