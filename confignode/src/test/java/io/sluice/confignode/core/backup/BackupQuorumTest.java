package io.sluice.confignode.core.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.FeatureLevels;
import io.sluice.confignode.core.command.Images;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.util.List;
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
  void aClusterWithOlderNodesNeedsAllOfThem() {
    assertThat(BackupQuorum.obstacle(CLUSTER, Set.of())).isEmpty();
    assertThat(BackupQuorum.obstacle(CLUSTER, Set.of(2)).orElseThrow()).contains("upgraded");
  }
}
