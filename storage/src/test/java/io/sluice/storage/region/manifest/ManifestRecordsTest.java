package io.sluice.storage.region.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.FormatPage;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.LostTimes;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceHistory;
import io.sluice.common.sync.TimeLimits;
import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.Baseline;
import io.sluice.storage.region.Delivery;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.Recovery;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Removals;
import io.sluice.storage.region.RemovedOutages;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.Settlement;
import io.sluice.storage.region.SourceHorizon;
import io.sluice.storage.region.SourceProgress;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.UnsentDrop;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.defer.Deferrals;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.AppliedWrites;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.image.PropertyJournal;
import io.sluice.storage.region.image.PropertySources;
import io.sluice.storage.region.image.SamplingLayers;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Test;

/** Checks that each type of change has a codec and a declared level. */
class ManifestRecordsTest {
  private static final Path FILES = Path.of("files");
  private static final UUID CLUSTER = new UUID(1, 2);
  private static final Source SOURCE = new Source(CLUSTER, new UUID(3, 4));
  private static final String DEVICE = "root.x.d";
  private static final SeriesKey KEY = new SeriesKey(DEVICE, "s");
  private static final SeriesSpec SPEC = Writes.spec("s", TSDataType.DOUBLE);
  private static final SeriesProperties PROPERTIES = SeriesProperties.NONE.withAlias("speed");
  private static final TimeRange TIMES = new TimeRange(5, 6);
  private static final SealedFile FILE =
      new SealedFile(1, 2, FILES.resolve("2.tsfile"), 3, 4, TIMES, Route.of(CLUSTER));

  private static List<Change> samples() {
    return List.of(
        new Change.SeriesAdded(DEVICE, true, List.of(SPEC)),
        new Change.SeriesRemoved(DEVICE, List.of("s")),
        new Change.TypeChanged(1, new TypeChange(DEVICE, SPEC, Route.HERE)),
        new Change.PropertiesSet(DEVICE, "s", PROPERTIES),
        new Change.SamplingSet(
            DEVICE,
            List.of("s"),
            new SamplingLayers(
                Sampling.sampled(Duration.ofMillis(5), Sampling.SetBy.IMPORT),
                Sampling.undecided(Sampling.SetBy.MQTT),
                Sampling.onChange(Sampling.SetBy.SPARKPLUG),
                Route.of(CLUSTER))),
        new Change.PropertyJournalStarted(),
        new Change.PropertiesRevised(new PropertyJournal.Revision(1, 2, KEY)),
        new Change.PropertySourcesSet(KEY, new PropertySources(PROPERTIES, List.of(), null)),
        new Change.PropertyPositionSet(SOURCE, new PropertyPosition(1, 2, 3, 4)),
        new Change.PointsHidden(DEVICE, List.of("s"), new RegionView.Hidden(TIMES, 1)),
        new Change.DeviceWritten(DEVICE, CLUSTER),
        new Change.AppliedPositionSet(SOURCE, new AppliedPosition(1, 2, 3)),
        new Change.CheckpointSet(ManifestTest.checkpoint(1)),
        new Change.CheckpointRemoved(SOURCE),
        new Change.SourceHistorySet(SOURCE, SourceHistory.NONE.withIndexes(2, 1)),
        new Change.SourceProgressSet(new SourceProgress(SOURCE, 1, 2, 3, 4, Settlement.NONE)),
        new Change.SourceProgressSet(
            new SourceProgress(SOURCE, 1, 2, 3, 4, new Settlement(5, 6, 7, 8))),
        new Change.HorizonSet(
            new SourceHorizon(
                SOURCE.clusterId(),
                "root.v",
                List.of(
                    new SourceHorizon.Slot(
                        5,
                        new TimeLimits(6, new TreeMap<>(Map.of("root.v.d0", 4L))),
                        List.of(PathPattern.parse("root.v.**")))),
                LostTimes.below("root.v", TimeSet.of(TIMES)),
                List.of(new SourceHorizon.Advance(3, TIMES)))),
        new Change.TimesRecovered(new Recovery(3, Set.of(KEY), TimeSet.of(TIMES))),
        new Change.DeferralsSet(1, new Deferrals(List.of(), List.of(), 2)),
        new Change.LeaderBegan(1, 2),
        new Change.SeriesQuarantined(1, List.of(new QuarantinedSeries(KEY, 2, 3, 4, "type"))),
        new Change.SeriesQuarantined(1, List.of(new QuarantinedSeries(KEY, 2, 3, 4, "type", 3))),
        new Change.ResendAsked(1, new Resend(2, List.of(new Resend.Part(DEVICE, TIMES)))),
        new Change.SelectionStepAdded(1, new SelectionStep(4, 2, 3, TIMES)),
        new Change.BaselineSet(1, new Baseline(4, 2, 3, 5, true)),
        new Change.DeliverySet(1, new Delivery(CLUSTER, 2)),
        new Change.PipeForgotten(1),
        new Change.WritesApplied(new AppliedWrites(Map.of(), true)),
        new Change.TimesReached(1),
        new Change.DatabaseDropped(1),
        new Change.UnsentDropped(new UnsentDrop(List.of(1L), 2, 3, 4, 5, 6, TIMES)),
        new Change.RemovalsRecorded(
            Removals.NONE.withOutages(
                Map.of(KEY, new RemovedOutages(TimeSet.of(new TimeRange(1, 2)))))),
        new Change.RemovalsRecorded(Removals.of(new Loss(Loss.Cause.RESET, 1, 2, 3, TIMES, 4))),
        new Change.OrdersSet(
            new FileOrders(3, List.of(new FileOrders.Order(2, new LogEntry.RemoveDeleted(1))))),
        new Change.FileAdded(FILE),
        new Change.FilesMerged(List.of(2L), List.of(FILE)),
        new Change.Advanced(1, 3, 2));
  }

  @Test
  void eachTypeHasACodecAndALevel() throws IOException {
    FormatPage.assertEachTypeHasASample(Change.class, samples());
    FormatPage page = FormatPage.read("manifest.md");
    for (Change change : samples()) {
      var bytes = new ByteArrayOutputStream();
      ManifestRecords.write(new DataOutputStream(bytes), change);
      ByteBuffer in = ByteBuffer.wrap(bytes.toByteArray());
      assertThat(page.kind(in.get(0)).name()).isEqualTo(change.getClass().getSimpleName());
      assertThat(ManifestRecords.read(in, FILES)).isEqualTo(change);
      assertThat(in.remaining()).isZero();
    }
    page.assertNoOtherKindIsRead(
        kind -> ManifestRecords.read(ByteBuffer.allocate(64).put(0, kind.byteValue()), FILES),
        "record of unknown kind");
    page.assertVersions(6, 39, FeatureLevels.SUPPORTED);
  }
}
