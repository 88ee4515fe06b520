package io.sluice.datanode.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.NoPeers;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Entries at which a replica of 0.1.0 would stop stay out of the log at feature level 1. */
@Tag("replicas")
@Tag("essential")
class GatedEntriesTest {
  private static final ClusterFeatures LEVEL_1 =
      new ClusterFeatures(FeatureLevels.OF_0_1_0, List.of());

  private record Gated(Feature feature, LogEntry entry) {}

  @TempDir Path folder;

  @Test
  void entriesAreRejectedUntilTheLevelRises() throws Exception {
    SeriesInfo series = Writes.series("root.x.d", "s", TSDataType.INT64);
    SeriesInfo aliased = series.with(SeriesProperties.NONE.withAlias("speed"));
    List<Gated> gated =
        List.of(
            new Gated(
                Feature.SERIES_PROPERTIES, new LogEntry.CreateSeries(List.of(aliased), false)),
            new Gated(
                Feature.SERIES_PROPERTIES,
                new LogEntry.AlterSeries(
                    series.key(), new PropertyChange.AddTags(Map.of("k", "v")))),
            new Gated(Feature.REPLICATED_PROPERTIES, new LogEntry.StartPropertyJournal()),
            new Gated(
                Feature.REPLICATED_PROPERTIES,
                new LogEntry.LoadProperties(
                    new Source(new UUID(3, 3), new UUID(4, 4)),
                    PropertyPosition.NONE,
                    new PropertyPosition(1, 1, 1, 1),
                    List.of())),
            new Gated(
                Feature.RESTORED_SERIES, LogEntry.LoadProperties.restored(Source.LOAD, List.of())),
            new Gated(Feature.LARGE_ENTRIES, Writes.tablet("root.x.wide", 0, 1, 10_000)),
            new Gated(Feature.SENDER_CERTIFICATES, checkpoint("CN=edge")));
    var options =
        new RegionHostOptions(new UUID(1, 1), 1, folder, "127.0.0.1", 0, RegionOptions.DEFAULT);
    try (RegionHost host =
        RegionHost.open(options, new TsFileSealer(SealOptions.DEFAULT), new NoPeers())) {
      LocalRegion region =
          host.create(new UUID(2, 2), "root.x", List.of(new RegionMember(1, "127.0.0.1", 1)));

      host.limitFeaturesTo(() -> LEVEL_1);
      for (Gated one : gated) {
        assertThat(region.propose(one.entry()).get())
            .isEqualTo(
                new ApplyResult.Unavailable(
                    StatusCode.UNSUPPORTED, LEVEL_1.rejection(one.feature())));
      }
      assertThat(region.propose(Writes.tablet("root.x.long", 0, 20_000, 2)).get())
          .as("a tablet that can be cut by rows")
          .isInstanceOf(ApplyResult.Applied.class);

      host.limitFeaturesTo(() -> ClusterFeatures.ALL);
      for (Gated one : gated) {
        assertThat(region.propose(one.entry()).get()).isInstanceOf(ApplyResult.Applied.class);
      }
    }
  }

  private static LogEntry checkpoint(String subject) {
    return new LogEntry.WriteCheckpoint(
        new SourceCheckpoint(
            new Source(new UUID(3, 3), new UUID(4, 4)),
            5,
            1,
            0,
            0,
            new EpochHistory(List.of(new EpochHistory.Span(1, 8))),
            List.of(new UUID(2, 2)),
            Map.of(),
            new SourceCheckpoint.PipeFacts("p", 1_000, "127.0.0.1", subject, "root.x", true)),
        0);
  }
}
