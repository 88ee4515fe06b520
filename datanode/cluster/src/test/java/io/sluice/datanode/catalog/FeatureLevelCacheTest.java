package io.sluice.datanode.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.FeatureLevelInfo;
import io.sluice.common.rpc.HeartbeatReq;
import io.sluice.common.rpc.NodeFeatureLevel;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureLevelCacheTest {
  @Test
  void theVersionOfAReleasedConfigNodeIsInferredFromItsCatalog() {
    assertThat(new FeatureLevelCache(new Catalog()).current().level()).isEqualTo(1);
    assertThat(new FeatureLevelCache(new Catalog().setTemplates(List.of())).current().level())
        .isEqualTo(2);
  }

  @Test
  void heartbeatsNameTheOlderNodesAndNeverLowerTheLevel() {
    var older =
        List.of(new NodeFeatureLevel("DataNode 1", 1), new NodeFeatureLevel("DataNode 2", 2));
    var level1 = new FeatureLevelInfo(1, older);
    var cache = new FeatureLevelCache(new Catalog().setTemplates(List.of()).setFeatures(level1));
    assertThat(cache.current().rejection(Feature.TEMPLATES))
        .endsWith(": DataNode 1 (version 0.1.0).");

    cache.update(new HeartbeatReq());
    assertThat(cache.current().rejection(Feature.TEMPLATES)).contains("the leading ConfigNode");

    cache.update(new HeartbeatReq().setFeatures(new FeatureLevelInfo(2, List.of())));
    cache.update(new HeartbeatReq().setFeatures(level1));
    assertThat(cache.current().level()).isEqualTo(2);
  }
}
