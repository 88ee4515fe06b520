package io.sluice.datanode.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.thread.WriteGroup;
import io.sluice.datanode.replication.raft.EntryEncoder;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.EntryBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class BatchWriterTest {
  private static final long NEVER_MS = 600_000;

  private final BlockingQueue<SharedBatch> written = new LinkedBlockingQueue<>();
  private boolean upgraded = true;
  private final BatchWriter writer =
      new BatchWriter(
          batch -> {
            written.add((SharedBatch) batch);
            return new CompletableFuture<>();
          },
          Runnable::run,
          () -> upgraded);

  private List<CompletableFuture<ApplyResult>> insertInto(int regions) {
    return IntStream.range(0, regions)
        .mapToObj(
            i ->
                writer.append(
                    new UUID(1, i),
                    EntryEncoder.prepareSmall(Writes.row("root.x.d", "s", 1, i)),
                    null))
        .toList();
  }

  private void assertOneBatch(int entries, int version) throws Exception {
    SharedBatch batch = written.take();
    ByteBuffer bytes = batch.getContent().asReadOnlyByteBuffer();
    assertThat(EntryBatch.decode(bytes))
        .hasSize(entries)
        .isEqualTo(batch.entries().stream().map(SharedBatch.Entry::item).toList());
    assertThat((int) bytes.getShort(2)).isEqualTo(version);
    assertThat(written).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, 2", "false, 1"})
  void aGroupIsOneBatchThatAllNodesCanRead(boolean allUpgraded, int version) throws Exception {
    upgraded = allUpgraded;
    var group = new WriteGroup(2, NEVER_MS);
    group.run(() -> insertInto(5));
    assertThat(written).isEmpty();
    group.run(() -> insertInto(3));
    assertOneBatch(8, version);
  }

  @Test
  void anotherWriteDoesNotWaitForAGroup() throws Exception {
    new WriteGroup(2, NEVER_MS).run(() -> insertInto(5));
    insertInto(1);
    assertOneBatch(6, 1);
  }

  @Test
  void aBlockedMemberDoesNotBlockTheOthers() throws Exception {
    new WriteGroup(2).run(() -> insertInto(1));
    assertThat(written.take().entries()).hasSize(1);
  }
}
