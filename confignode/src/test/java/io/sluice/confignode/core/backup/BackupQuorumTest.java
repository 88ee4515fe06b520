package io.sluice.confignode.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.FeatureLevels;
import io.sluice.confignode.core.command.Images;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.RegionChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BackupQuorumTest {
  private static final ClusterImage CLUSTER =
      Images.after(Images.cluster(3), Images.replicated("root.three", 3, 1, 2, 3));

  private static ClusterImage upgraded(ClusterImage image) {
    return image.replay(List.of(new MetadataRecord.FeatureLevelSet(FeatureLevels.SUPPORTED)));
  }

  @Test
  void aBackupNeedsAQuorumOfEveryRegionAndOfTheConfigNodes() {
    ClusterImage image = upgraded(CLUSTER);

    assertThat(BackupQuorum.obstacle(image, Set.of(2))).isEmpty();
    assertThat(BackupQuorum.obstacle(image, Set.of(2, 3)).orElseThrow()).contains("root.three");
    assertThat(BackupQuorum.obstacle(image, Set.of(0)).orElseThrow()).contains("ConfigNodes");
  }

  @Test
  void aSingleReplicaNeedsItsNode() {
    ClusterImage image = upgraded(Images.after(CLUSTER, Images.database("root.one", 2)));

    assertThat(BackupQuorum.obstacle(image, Set.of(2)).orElseThrow()).contains("root.one");
    assertThat(BackupQuorum.obstacle(image, Set.of(3))).isEmpty();
  }

  @Test
  void edgesKeepTheirPointsUnlessEachLeaderWasCopied() {
    Map<Integer, Integer> leaders = new HashMap<>();
    assertThat(BackupQuorum.hasLeaders(CLUSTER, Set.of(), leaders)).isTrue();
    assertThat(BackupQuorum.hasLeaders(CLUSTER, Set.of(2), leaders)).isFalse();

    CLUSTER.databases().logs().forEach(log -> leaders.put(log.id(), 1));
    assertThat(BackupQuorum.hasLeaders(CLUSTER, Set.of(2), leaders)).isTrue();
    assertThat(BackupQuorum.hasLeaders(CLUSTER, Set.of(1), leaders)).isFalse();
  }

  @Test
  void aMoveToANodeThatIsDownHoldsUpNoBackup() {
    ClusterImage single =
        Images.made(Images.after(Images.cluster(2), Images.database("root.one", 1)));
    int region = single.databases().regions().keySet().iterator().next();
    ClusterImage moving =
        single.replay(
            List.of(new MetadataRecord.RegionChangeSet(RegionChange.migrate(region, 1, 2, 0))));

    assertThat(moving.unsettledPlacement(node -> false)).isPresent();
    assertThat(moving.unsettledPlacement(node -> node == 2)).isEmpty();
  }

  @Test
  void aClusterWithOlderNodesNeedsAllOfThem() {
    assertThat(BackupQuorum.obstacle(CLUSTER, Set.of())).isEmpty();
    assertThat(BackupQuorum.obstacle(CLUSTER, Set.of(2)).orElseThrow()).contains("upgraded");
  }
}
