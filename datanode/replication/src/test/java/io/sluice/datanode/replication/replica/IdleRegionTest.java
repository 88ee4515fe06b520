package io.sluice.datanode.replication.replica;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.datanode.replication.RegionHost;
import io.sluice.datanode.replication.RegionHostOptions;
import io.sluice.storage.region.ApplyResult.Applied;
import io.sluice.storage.region.NoPeers;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("replicas")
@Tag("essential")
class IdleRegionTest {
  /** As many as may be worth a merge; a pipe that has received none of them forbids it. */
  private static final int FILES = 8;

  private static final int ROUNDS = 3;

  @TempDir Path folder;
  private final Map<UUID, Integer> plans = new ConcurrentHashMap<>();

  @Test
  void noMergeIsPlannedForARegionWithFewFiles() throws Exception {
    FileTools tools =
        new FileTools(
            new TsFileSealer(SealOptions.DEFAULT),
            new TsFileMerger(SealOptions.DEFAULT),
            path -> {});
    try (RegionHost host =
        RegionHost.open(
            new RegionHostOptions(new UUID(1, 2), 1, folder, "127.0.0.1", 0, RegionOptions.DEFAULT),
            tools,
            new NoPeers())) {
      host.mergeAsAllowedBy(
          region -> {
            plans.merge(region, 1, Integer::sum);
            return Optional.of(List.of(new PipeFloor(0, 0, false)));
          });
      LocalRegion few = sealed(host, "root.few", FILES - 1);
      LocalRegion many = sealed(host, "root.many", FILES);
      int before = plans.getOrDefault(many.id(), 0);
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> plans.getOrDefault(many.id(), 0) >= before + ROUNDS);
      assertThat(plans).doesNotContainKey(few.id());
    }
  }

  private static LocalRegion sealed(RegionHost host, String database, int files) throws Exception {
    LocalRegion region =
        host.create(UUID.randomUUID(), database, List.of(new RegionMember(1, "127.0.0.1", 1)));
    for (int time = 0; time < files; time++) {
      assertThat(region.propose(row(database + ".d", "s", time, time)).get())
          .isInstanceOf(Applied.class);
      assertThat(region.flush().get(60, TimeUnit.SECONDS)).isInstanceOf(Applied.class);
    }
    return region;
  }
}
