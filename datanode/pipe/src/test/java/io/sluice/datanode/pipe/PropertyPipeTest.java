package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.series;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.HeartbeatReq;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeScopeInfo;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.tsfile.enums.TSDataType;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tags and aliases in a pipe from two regions to three. */
@Tag("pipes")
class PropertyPipeTest extends ConnectedClusters {
  private static final String DEVICE = "root.x.d";

  PropertyPipeTest() {
    super(2, 3);
  }

  private void runWithProperties(String pattern, String... prefix) throws Exception {
    var sink = new PipeSinkInfo("s", "IoTDB", "127.0.0.1", cloud.clientPort(), 0);
    var pipe =
        new PipeInfo("p1", 1, sink, 5_000, Long.MIN_VALUE, syncDeletions, PipeStatus.STOP)
            .setScope(new PipeScopeInfo(List.of(pattern), Long.MAX_VALUE, List.of(prefix), true));
    edge.pipes()
        .control()
        .operate(PipeOperation.CREATE, pipe.deepCopy().setChangedAt(++tableVersion));
    pipe.setStatus(PipeStatus.RUNNING).setChangedAt(++tableVersion);
    edge.pipes().control().operate(PipeOperation.START, pipe);
  }

  private static SeriesProperties tagged(String alias, String value) {
    return new SeriesProperties(alias, Map.of("k", value), Map.of(), Map.of());
  }

  private static void create(PipeNode node, String device, String name, SeriesProperties with)
      throws Exception {
    var series = series(device, name, TSDataType.INT64).with(with);
    node.write(new LogEntry.CreateSeries(List.of(series), false), device);
  }

  private static void delete(PipeNode node, String device, String name) throws Exception {
    node.write(new LogEntry.DeleteSeries(List.of(PathPattern.parse(device + "." + name))), device);
  }

  private static Map<String, SeriesProperties> schema(PipeNode node) {
    Map<String, SeriesProperties> all = new TreeMap<>();
    for (LocalRegion region : node.regions()) {
      region
          .image()
          .series(List.of(PathPattern.parse("root.**")))
          .forEach(series -> all.put(series.key().path(), series.properties()));
    }
    return all;
  }

  private String causes() {
    return edge.pipes().control().details(1).stream()
        .map(feed -> feed.isSetCause() ? feed.getCause() : "")
        .collect(Collectors.joining());
  }

  private static void soon(ThrowingRunnable check) {
    await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20)).untilAsserted(check);
  }

  /** Once the position has reached the last data, the properties must be there without waiting. */
  private void assertEqualWhenCaughtUp() {
    soon(
        () ->
            assertThat(edge.pipes().control().details(1))
                .hasSize(2)
                .allMatch(feed -> feed.getPosition() >= feed.getLastDataIndex()));
    assertThat(schema(cloud)).isEqualTo(schema(edge));
  }

  @Test
  void pointsPassAnOldReceiverAndPropertiesFollowItsUpgrade() throws Exception {
    try (var old = new InProcessCluster<>(folder.resolve("old"), PipeNode.factory(3))) {
      old.configNode.features = new ClusterFeatures(FeatureLevels.OF_0_2_0, List.of());
      cloud = old.startNode(1);
      for (int i = 0; i < 12; i++) {
        create(edge, DEVICE + i, "s", tagged("a", "v" + i));
        edge.write(row(DEVICE + i, "s", 1, i), DEVICE + i);
      }
      runWithProperties("root.**");
      awaitEqual();
      soon(() -> assertThat(causes()).contains("PROPERTIES: ", "level 3 is required"));
      assertThat(schema(cloud).values()).containsOnly(SeriesProperties.NONE);

      cloud.catalog.features().update(new HeartbeatReq().setFeatures(ClusterFeatures.ALL.toWire()));
      soon(() -> assertThat(schema(cloud)).isEqualTo(schema(edge)));
      soon(() -> assertThat(causes()).isEmpty());
    }
  }

  @Test
  void changesHaveArrivedWhenThePipeHasCaughtUp() throws Exception {
    for (int i = 0; i < 12; i++) {
      create(edge, DEVICE + i, "s", tagged("a", "v" + i));
    }
    runWithProperties("root.**");
    soon(() -> assertThat(schema(cloud)).isEqualTo(schema(edge)));

    create(edge, DEVICE, "withoutPoints", tagged(null, "new"));
    var rename = new PropertyChange.Rename("k", "renamed");
    edge.write(new LogEntry.AlterSeries(new SeriesKey(DEVICE + 1, "a"), rename), DEVICE + 1);
    assertEqualWhenCaughtUp();

    delete(edge, DEVICE + 2, "s");
    edge.write(row(DEVICE + 2, "s", 1, 2), DEVICE + 2);
    assertEqualWhenCaughtUp();
  }

  @Test
  void aTakenAliasWarnsAndATypeConflictWaitsForRetry() throws Exception {
    String mapped = "root.site.x.d";
    cloud.write(row(mapped, "taken", 1, 1), mapped);
    cloud.write(
        new LogEntry.CreateSeries(List.of(series(mapped, "s21", TSDataType.TEXT)), false), mapped);
    create(edge, DEVICE, "s1", tagged("taken", "1"));
    create(edge, DEVICE, "secret", tagged(null, "0"));
    runWithProperties("root.x.d.s*1", "site");
    soon(() -> assertThat(causes()).contains("the alias taken of root.site.x.d.s1 is skipped"));
    assertThat(edge.held(1)).isEmpty();
    assertThat(schema(cloud)).containsEntry(mapped + ".s1", tagged(null, "1")).hasSize(3);

    delete(cloud, mapped, "taken");
    soon(() -> assertThat(causes()).isEmpty());
    assertThat(schema(cloud)).containsEntry(mapped + ".s1", tagged("taken", "1"));

    create(edge, DEVICE, "s21", tagged(null, "2"));
    soon(() -> assertThat(edge.held(1)).hasSize(1));
    delete(cloud, mapped, "s21");
    edge.retry(1);
    soon(() -> assertThat(schema(cloud)).containsEntry(mapped + ".s21", tagged(null, "2")));
  }

  @Test
  void aPipeWithoutTheOptionStoresNothingNew() throws Exception {
    create(edge, DEVICE, "s", tagged("a", "v"));
    edge.write(row(DEVICE, "s", 1, 1), DEVICE);
    run(1);
    awaitEqual();
    for (PipeNode node : List.of(edge, cloud)) {
      for (LocalRegion region : node.regions()) {
        assertThat(region.image().propertyJournal()).isEqualTo(RegionImage.EMPTY.propertyJournal());
        assertThat(region.image().receivedProperties())
            .isEqualTo(RegionImage.EMPTY.receivedProperties());
      }
    }
  }
}
