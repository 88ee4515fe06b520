package io.sluice.confignode.core.command;

import static io.sluice.confignode.core.command.Images.after;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.FeatureLevels;
import io.sluice.confignode.core.metadata.ClusterImage;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RaiseFeatureLevelTest {
  /** ConfigNode 0, and DataNodes 1 and 2. */
  private final ClusterImage cluster = Images.cluster(2);

  private static int level(ClusterImage image, Map<Integer, Integer> supported) {
    return after(image, new RaiseFeatureLevel(supported, false)).featureLevel();
  }

  @Test
  void theOldestNodeOfEitherKindSetsTheLevel() {
    assertThat(level(cluster, Map.of(0, 3, 1, 3, 2, 1))).isEqualTo(1);
    assertThat(level(cluster, Map.of(0, 2, 1, 3, 2, 3))).isEqualTo(2);
    assertThat(level(cluster, Map.of(0, 3, 1, 3, 2, 3))).isEqualTo(3);
    assertThat(level(cluster, Map.of(0, 99, 1, 99, 2, 99))).isEqualTo(FeatureLevels.SUPPORTED);
  }

  @Test
  void theLevelNeverFalls() {
    ClusterImage raised = after(cluster, new RaiseFeatureLevel(Map.of(0, 2, 1, 2, 2, 2), false));
    assertThat(level(raised, Map.of(0, 3, 1, 1))).isEqualTo(2);
  }

  @Test
  void aSilentNodeIsPresumedToRun020IfTheMetadataWasWrittenBy020() {
    Map<Integer, Integer> oneSilent = Map.of(0, 3, 1, 3);
    assertThat(level(after(cluster, Images.database("root.a", 1, 2)), oneSilent)).isEqualTo(1);
    assertThat(level(after(cluster, Images.sharing("root.a", 1, 1, 2)), oneSilent)).isEqualTo(2);
    assertThat(level(after(cluster, new RightsCommand.CreateRole("reader")), oneSilent))
        .isEqualTo(2);
  }

  @Test
  void aNodeThatAnswersIsNeverPresumedToBeNewer() {
    ClusterImage shared = after(cluster, Images.sharing("root.a", 1, 1, 2));
    assertThat(level(shared, Map.of(0, 3, 1, 3, 2, 1))).isEqualTo(1);
  }
}
