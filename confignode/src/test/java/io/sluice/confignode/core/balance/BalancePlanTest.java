package io.sluice.confignode.core.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.confignode.core.command.BalanceCommand;
import io.sluice.confignode.core.command.DatabaseCommand;
import io.sluice.confignode.core.command.DropEmptyLogs;
import io.sluice.confignode.core.command.Images;
import io.sluice.confignode.core.command.RegionCommand;
import io.sluice.confignode.core.command.RemovalCommand;
import io.sluice.confignode.core.metadata.LogSplit;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.metadata.RegionChange;
import io.sluice.confignode.core.region.DeletionFence;
import io.sluice.confignode.core.region.SplitSteps;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class BalancePlanTest {
  private static final long GB = BalancedCluster.GB;

  private final BalancedCluster cluster = new BalancedCluster();

  private void standaloneWith(int edges, long bytes) {
    for (int edge = 0; edge < edges; edge++) {
      cluster.create("root.e" + edge, 1, 1, bytes + edge);
    }
  }

  @Test
  void aStandaloneCloudBecomesThreeNodesWithThreeReplicasAndThenFour() {
    standaloneWith(12, 1_000);
    cluster.addNodes(2);
    cluster.balance(true);
    assertThat(cluster.replicas()).containsExactly(4L, 4L, 4L);

    cluster.decide(new BalanceCommand.SetReplicationFactor(cluster.databases(), 3));
    cluster.balance(true);
    assertThat(cluster.replicas()).containsExactly(12L, 12L, 12L);
    assertThat(cluster.leaders()).containsExactly(4L, 4L, 4L);
    assertThat(cluster.image.balance().resizing()).isEmpty();

    cluster.addNodes(1);
    assertThat(cluster.balance(true).uneven()).isEmpty();
    assertThat(cluster.replicas()).containsExactly(9L, 9L, 9L, 9L);
    assertThat(cluster.leaders()).containsExactly(3L, 3L, 3L, 3L);
  }

  @Test
  void aFactorChangesOnlyItsDatabaseAndAlsoWhileTheBalancerIsOff() {
    standaloneWith(3, GB);
    cluster.decide(new DatabaseCommand.SetTtl("root.e1", 5));
    cluster.addNodes(2);

    cluster.decide(new BalanceCommand.SetReplicationFactor(List.of("root.e1"), 3));
    cluster.balance(false);
    assertThat(cluster.replicas()).containsExactly(3L, 1L, 1L);
    assertThat(cluster.image.databases().databases().get("root.e1").ttlMs()).isEqualTo(5);

    cluster.decide(new BalanceCommand.SetReplicationFactor(List.of("root.e1"), 1));
    cluster.balance(false);
    assertThat(cluster.regionOf("root.e1").replicas()).hasSize(1).doesNotContain(1);
  }

  @Test
  void aFactorNeedsEnoughNodes() {
    standaloneWith(1, GB);
    cluster.addNodes(1);
    assertThatThrownBy(
            () ->
                new BalanceCommand.SetReplicationFactor(cluster.databases(), 3)
                    .decide(cluster.image, 0))
        .hasMessageContaining("the cluster has 2");

    cluster.down.add(2);
    cluster.decide(new BalanceCommand.SetReplicationFactor(cluster.databases(), 2));
    assertThat(cluster.balance(true).blocked().orElseThrow()).contains("cannot be reached");
  }

  @Test
  void manualPlacementsStayUntilTheyAreUnpinned() {
    standaloneWith(4, GB);
    cluster.addNodes(1);
    int region = cluster.regionOf("root.e0").id();
    cluster.decide(
        new BalanceCommand.Manual(
            region, new RegionCommand.Migrate(region, 1, 2, cluster.running())));
    cluster.complete();

    assertThat(cluster.balance(true).uneven().orElseThrow()).contains("pinned");
    assertThat(cluster.replicas()).containsExactly(0L, 4L);

    cluster.decide(new BalanceCommand.Unpin(List.of(region)));
    cluster.balance(true);
    assertThat(cluster.replicas()).containsExactly(2L, 2L);
  }

  @Test
  void aCancelledMoveDoesNotBeginAgain() {
    standaloneWith(2, GB);
    cluster.addNodes(1);
    cluster.decide(
        cluster
            .plan(true)
            .planned()
            .get(0)
            .command(cluster.image, cluster.running(), UUID::randomUUID));
    cluster.complete();
    BalanceStep move = cluster.plan(true).planned().get(0);
    cluster.decide(move.command(cluster.image, cluster.running(), UUID::randomUUID));
    assertThat(cluster.plan(true).underWay()).containsExactly(move);

    cluster.decide(new BalanceCommand.CancelMigrations());
    cluster.complete();

    assertThat(cluster.replicas()).containsExactly(2L, 0L);
    assertThat(cluster.plan(true).planned()).noneMatch(step -> step.logId() == move.logId());
  }

  @Test
  void aNodeGetsNoMoreThanItHasRoomFor() {
    standaloneWith(10, GB);
    cluster.addNodes(1);
    cluster.roomBytes.put(2, 7 * GB / 2);

    BalancePlan plan = cluster.plan(true);

    assertThat(plan.planned().stream().mapToLong(BalanceStep::copiedBytes).sum())
        .isBetween(2 * GB, 5 * GB / 2);
    assertThat(plan.uneven().orElseThrow()).contains("DataNode 2 has no room");
  }

  @Test
  void anOutageMovesNothing() {
    standaloneWith(12, GB);
    cluster.addNodes(3);
    cluster.decide(new BalanceCommand.SetReplicationFactor(cluster.databases(), 3));
    cluster.balance(true);

    cluster.down.add(2);

    assertThat(cluster.plan(true).planned()).isEmpty();
  }

  @Test
  void aLogIsSplitForTheDisksOfItsNode() {
    standaloneWith(8, GB);
    cluster.logBytesMax = 3 * GB;

    cluster.balance(true);

    assertThat(
            cluster.image.databases().liveRegions().stream()
                .collect(Collectors.groupingBy(Region::logId, Collectors.counting()))
                .values())
        .allMatch(regions -> regions <= 2);
  }

  @Test
  void regionsOfAnySizesEndEvenAndStaySoWhileTheyGrow() {
    for (int seed = 0; seed < 40; seed++) {
      Random random = new Random(seed);
      var other = new BalancedCluster();
      int factor = seed % 2 == 0 ? 1 : 3;
      other.addNodes(factor - 1);
      for (int edge = 0; edge < 150; edge++) {
        other.create("root.e" + edge, factor, 1, random.nextLong(GB, 10 * GB));
      }
      other.addNodes(1 + random.nextInt(4));
      other.balance(true);
      assertThat(BalancedCluster.deviation(other.storedBytes()))
          .as("seed %d", seed)
          .isLessThan(0.1);
      assertThat(BalancedCluster.deviation(other.leaders()))
          .as("seed %d", seed)
          .isLessThan(factor == 1 ? 1 : 0.1);

      other.grow(bytes -> 2 * bytes);
      assertThat(other.plan(true).planned()).as("seed %d", seed).isEmpty();
    }
  }

  @Test
  void aLogWithADamagedRegionIsLeftAlone() {
    standaloneWith(4, GB);
    cluster.addNodes(1);
    cluster.impaired.add(cluster.image.databases().logOf(cluster.regionOf("root.e0")).uuid());

    assertThat(cluster.plan(true).planned()).isEmpty();
    assertThat(cluster.plan(true).uneven().orElseThrow()).contains("has failed");
  }

  @Test
  void deletingItsDatabaseTakesARegionOutOfASplitWithOneReplica() {
    standaloneWith(2, GB);
    Region first = cluster.regionOf("root.e0");
    int second = cluster.regionOf("root.e1").id();
    cluster.decide(
        new BalanceCommand.Split(first.logId(), new UUID(9, 9), List.of(first.id(), second)));
    LogSplit split = cluster.image.balance().splits().get(first.logId());

    cluster.image =
        cluster.image.replay(
            List.of(new MetadataRecord.RegionSet(first.drain(RegionChange.NOBODY))));

    assertThat(SplitSteps.continuing(cluster.image.databases(), split))
        .extracting(Region::id)
        .containsExactly(second);
  }

  @Test
  void aNewDatabaseAvoidsALogThatIsLosingAReplica() {
    cluster.addNodes(2);
    cluster.create("root.a", 3, 1, GB);
    for (Region log : cluster.image.databases().logs()) {
      cluster.decide(
          new RegionCommand.RemoveReplica(log.id(), log.replicas().get(2), cluster.running()));
    }

    cluster.create("root.b", 3, 1, GB);
    cluster.complete();

    assertThat(cluster.regionOf("root.b").replicas()).hasSize(3);
  }

  @Test
  void aDeadReplicaAndACancelledFactorAreShortages() {
    standaloneWith(1, GB);
    cluster.addNodes(1);
    cluster.down.add(1);
    assertThat(cluster.summary().message())
        .isEqualTo("Replicas on DataNodes [1] are not running. See SHOW REGIONS.");
    cluster.down.clear();
    cluster.decide(new BalanceCommand.SetReplicationFactor(cluster.databases(), 2));
    cluster.decide(new BalanceCommand.CancelMigrations());
    assertThat(cluster.summary().message())
        .contains("ALTER DATABASE root.e0 WITH DATA_REPLICATION_FACTOR=2");
  }

  @Test
  void aBalancerThatIsOffBlamesNothingForAnUnevenCluster() {
    standaloneWith(4, GB);
    cluster.addNodes(1);
    assertThat(cluster.plan(false).uneven()).isEmpty();
  }

  @Test
  void nodesGetDataInProportionToTheirDisks() {
    standaloneWith(20, GB);
    cluster.addNodes(1);
    cluster.sizeBytes.put(2, 25 * GB);
    cluster.balance(true);
    assertThat(cluster.replicas()).containsExactly(16L, 4L);
    assertThat(cluster.summary().status()).isEqualTo(BalanceSummary.Status.EVEN);
  }

  @Test
  void unequalNodesThatAllHaveEverythingAreEven() {
    standaloneWith(6, GB);
    cluster.addNodes(2);
    cluster.sizeBytes.put(2, 25 * GB);
    cluster.decide(new BalanceCommand.SetReplicationFactor(cluster.databases(), 3));
    cluster.balance(true);
    assertThat(cluster.summary().status()).isEqualTo(BalanceSummary.Status.EVEN);
  }

  @Test
  void aNodeCanBeRemovedAtEveryStepOfAMoveAwayFromIt() {
    standaloneWith(1, GB);
    cluster.addNodes(1);
    int log = cluster.regionOf("root.e0").logId();
    cluster.decide(new RegionCommand.Migrate(log, 1, 2, cluster.running()));
    while (cluster.image.databases().changes().containsKey(log)) {
      assertThat(
              Images.after(cluster.image, new RemovalCommand.RemoveDataNode(1, cluster.running()))
                  .nodes()
                  .removing())
          .containsExactly(1);
      cluster.decide(new RegionCommand.Advance(cluster.image.databases().changes().get(log)));
    }
  }

  @Test
  void aDroppedLogAcceptsWritesUntilItsReplicasAreDeleted() {
    standaloneWith(1, GB);
    cluster.addNodes(1);
    Region log = cluster.image.databases().logOf(cluster.regionOf("root.e0"));
    cluster.decide(new RemovalCommand.RemoveDataNode(1, cluster.running()));
    cluster.decide(new DatabaseCommand.DeleteDatabases(cluster.databases()));
    cluster.decide(new DropEmptyLogs(Set.of()));
    assertThat(DeletionFence.outlivesItsDrop(log, cluster.image.databases())).isTrue();
    cluster.complete();
    assertThat(DeletionFence.outlivesItsDrop(log, cluster.image.databases())).isFalse();
  }
}
