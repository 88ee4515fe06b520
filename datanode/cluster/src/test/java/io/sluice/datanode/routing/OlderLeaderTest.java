package io.sluice.datanode.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.status.StatusCode;
import io.sluice.datanode.loopback.FakeRegionsNode;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Like a leader of 0.1.0, a fake region does not check the feature level. */
@Tag("replicas")
@Tag("essential")
class OlderLeaderTest {
  @TempDir Path folder;

  @Test
  void anEntryThatTheLeaderCannotDecodeIsRejectedBeforeItIsSent() throws Exception {
    ClusterFeatures level1 = new ClusterFeatures(FeatureLevels.OF_0_1_0, List.of());
    LogEntry tags =
        new LogEntry.AlterSeries(
            new SeriesKey("root.v.d", "s"), new PropertyChange.AddTags(Map.of("k", "v")));
    try (var cluster = new InProcessCluster<>(folder, FakeRegionsNode.factory())) {
      cluster.configNode.features = level1;
      RegionAccess region = cluster.startNode(1).clusterRegions.regionForWriting("root.v.d");
      assertThat(region.propose(tags).get())
          .isEqualTo(
              new ApplyResult.Unavailable(
                  StatusCode.UNSUPPORTED, level1.rejection(Feature.SERIES_PROPERTIES)));
    }
  }
}
