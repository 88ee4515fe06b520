package io.sluice.datanode.replication;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.NoPeers;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.compact.Excess;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.compact.PipeFloors;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("replicas")
@Tag("essential")
class FullDiskTest {
  private static final int FILES = 12;

  private static final Duration AT_ONCE = Duration.ofSeconds(15);

  @TempDir Path folder;
  private volatile Optional<Excess> excess = Optional.empty();

  private final PipeFloors floors =
      new PipeFloors() {
        @Override
        public Optional<List<PipeFloor>> of(UUID region) {
          return Optional.of(List.of());
        }

        @Override
        public boolean hasExcess(UUID region) {
          return excess.isPresent();
        }

        @Override
        public Optional<Excess> takeExcess(UUID region) {
          return excess;
        }
      };

  @Test
  void filesMakeRoomWhileAMergeWaitsForIt() throws Exception {
    CountDownLatch refused = new CountDownLatch(1);
    SealedFileMerger merger =
        (inputs, targets, schema, goOn) -> {
          refused.countDown();
          throw new IOException("No space left on device");
        };
    RegionHostOptions options =
        new RegionHostOptions(new UUID(1, 2), 1, folder, "127.0.0.1", 0, RegionOptions.DEFAULT);
    FileTools tools = new FileTools(new TsFileSealer(SealOptions.DEFAULT), merger, path -> {});
    try (RegionHost host = RegionHost.open(options, tools, new NoPeers())) {
      host.mergeAsAllowedBy(floors);
      LocalRegion region =
          host.create(UUID.randomUUID(), "root.x", List.of(new RegionMember(1, "127.0.0.1", 1)));
      for (int time = 0; time < FILES; time++) {
        assertThat(region.propose(row("root.x.d", "s", time, time)).get())
            .isInstanceOf(Applied.class);
        assertThat(region.flush().get(60, TimeUnit.SECONDS)).isInstanceOf(Applied.class);
      }
      assertThat(refused.await(60, TimeUnit.SECONDS)).isTrue();
      excess = Optional.of(new Excess(Map.of(1L, Long.MAX_VALUE), -1, Long.MAX_VALUE, false));
      await().atMost(AT_ONCE).until(() -> region.figures().files() == 0);
    }
  }
}
