package io.sluice.datanode.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.storage.region.SharedLogPlace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A deleted region leaves its shared log, and no node begins it again. */
@Tag("replicas")
class RegionEndTest extends SharedLogFixture {
  @Test
  void aRegionThatEndedIsGoneAndItsNeighboursStay() throws Exception {
    start(HostNode.small(0), 1);
    List<UUID> regions = begin(3);
    write(regions, 0, 10);
    UUID gone = regions.remove(1);
    Path its = groups.replica(1, gone).stagingFolder().getParent();
    cluster.node(1).host.delete(gone);
    assertThat(cluster.node(1).host.find(gone)).isEmpty();
    await().atMost(RegionGroups.PATIENCE).until(() -> !Files.exists(its));
    cluster.node(1).stop();
    cluster.startNode(1);
    assertHold(regions, 10);
    assertThat(cluster.node(1).host.find(gone)).isEmpty();
  }

  @Test
  void aRegionThatEndedUnwrittenIsNotBegunByALaterLeaderWithAnOldCatalog() throws Exception {
    start(HostNode.small(0), 3);
    UUID region = UUID.randomUUID();
    groups.placeInLog(region, log, "root.x");
    int leader = groups.awaitLogLeader(log);
    cluster.node(leader).host.end(region, log);
    cluster.node(leader).stop();

    begin(1);
    assertThat(cluster.node(groups.awaitLogLeader(log)).host.use(region)).isEmpty();
  }

  @Test
  void aLeaderThatSkippedEntriesKnowsWhichRegionsHaveEnded() throws Exception {
    start(HostNode.small(0), 3);
    UUID written = begin(1).get(0);
    UUID deleted = UUID.randomUUID();
    UUID kept = UUID.randomUUID();
    groups.placeInLog(deleted, log, "root.deleted");
    groups.placeInLog(kept, log, "root.kept");
    int leader = groups.awaitLogLeader(log);
    int away = leader % 3 + 1;
    cluster.node(away).stop();
    cluster.node(leader).host.end(deleted, log);
    fillLog(written);
    write(List.of(written), 0, 1);
    awaitFirstFileGone(leader);
    awaitFirstFileGone(6 - leader - away);
    peers.mute.addAll(List.of(1, 2, 3));
    cluster.startNode(away);

    peers.mute.clear();
    groups.handOverLog(log, away);
    RegionHost cutOff = cluster.node(away).host;

    assertThat(peers.imagesOpened.get()).isPositive();
    assertThat(cutOff.use(deleted)).isEmpty();
    assertThat(cutOff.use(kept)).isPresent();
  }

  @Test
  void aWriteThatRacesWithTheEndOfARegionDoesNotBeginItAfterwards() throws Exception {
    start(HostNode.small(0), 1);
    RegionHost host = cluster.node(groups.awaitLogLeader(log)).host;
    for (int i = 0; i < 50; i++) {
      UUID region = UUID.randomUUID();
      groups.placeInLog(region, log, "root.x" + i);
      CompletableFuture<?> write = CompletableFuture.runAsync(() -> host.use(region));
      host.end(region, log);
      write.get();

      assertThat(host.find(region)).isEmpty();
    }
  }

  @Test
  void aWriteDoesNotBeginARegionThatRemainsOnlyForItsPipes() throws Exception {
    start(HostNode.small(0), 1);
    UUID region = UUID.randomUUID();
    cluster.places.put(region, new SharedLogPlace(log, "root.x", true));
    RegionHost host = cluster.node(groups.awaitLogLeader(log)).host;

    assertThat(host.use(region)).isEmpty();
    assertThat(host.useToDrop(region)).isPresent();
  }
}
