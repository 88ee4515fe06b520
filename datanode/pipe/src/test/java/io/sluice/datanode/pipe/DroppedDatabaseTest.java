package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DeliveredDropInfo;
import io.sluice.common.rpc.PartRegionResp;
import io.sluice.common.rpc.PartingRegion;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.internal.server.InternalService;
import io.sluice.datanode.request.QuarantineRequest;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.sync.sender.report.FeedReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * DROP DATABASE on the edge, with real regions and pipes. The tests execute the ConfigNode's steps
 * themselves.
 */
@Tag("pipes")
class DroppedDatabaseTest extends ConnectedClusters {
  private static final String DEVICE = "root.vehicle.d";

  private final List<DeliveredDropInfo> delivered = new ArrayList<>();

  /** False has the effect of a receiver that is too old to be told of delivered drops. */
  private boolean repeatsDrops = true;

  DroppedDatabaseTest() {
    super(2, 3);
    syncDeletions = true;
  }

  private void write(long firstTime) throws Exception {
    for (int device = 0; device < 8; device++) {
      edge.write(tablet(DEVICE + device, firstTime, 100, 2), DEVICE + device);
      edge.write(row("root.ship.x" + device, "speed", firstTime, 7), "root.ship.x" + device);
    }
  }

  private void drop(String database, Long... pipes) throws Exception {
    edge.decide(
        now -> {
          now.getDatabases().removeIf(info -> info.getName().equals(database));
          List<PartingRegion> pendingDrops = pendingDrops(now);
          now.getRegions()
              .removeIf(
                  region ->
                      region.getDatabase().equals(database)
                          && pendingDrops.add(new PartingRegion(region, List.of(pipes))));
          now.setPartings(pendingDrops);
        });
    settle();
  }

  private static List<PartingRegion> pendingDrops(Catalog catalog) {
    return new ArrayList<>(catalog.isSetPartings() ? catalog.getPartings() : List.of());
  }

  /** Asks each dropped region once how far its pipes are, and deletes those that no pipe needs. */
  private void settle() throws Exception {
    InternalService service = edge.service;
    List<PartingRegion> rest = new ArrayList<>();
    for (PartingRegion pendingDrop : pendingDrops(edge.clusterRegions.catalog())) {
      String uuid = pendingDrop.getRegion().getUuid();
      PartRegionResp answer = service.partRegion(uuid);
      assertThat(answer.getStatus().getCode()).isEqualTo(StatusCode.SUCCESS);
      List<Long> pipes = new ArrayList<>(pendingDrop.getPipeNumbers());
      pipes.removeAll(answer.getPassedPipes());
      RegionInfo region = pendingDrop.getRegion();
      answer
          .getDropContents()
          .forEach(
              (pipe, content) ->
                  delivered.add(
                      new DeliveredDropInfo(
                          pipe,
                          region.getId(),
                          uuid,
                          region.getDatabase(),
                          region.getCreatedAtMs(),
                          answer.getDropIndex(),
                          content)));
      if (pipes.isEmpty()) {
        assertThat(service.deleteRegion(uuid).getCode()).isEqualTo(StatusCode.SUCCESS);
      } else {
        rest.add(new PartingRegion(pendingDrop.getRegion(), pipes));
      }
    }
    edge.decide(
        now ->
            now.setPartings(rest).setDeliveredDrops(repeatsDrops ? List.copyOf(delivered) : null));
  }

  /** STOP is answered before the feeds have stopped; then they tell the receiver. */
  private void awaitStopped() {
    await()
        .atMost(PATIENCE)
        .until(
            () ->
                cloud.regions().stream()
                    .flatMap(region -> region.image().checkpoints().values().stream())
                    .noneMatch(checkpoint -> checkpoint.pipe().running()));
  }

  private int kept() {
    return pendingDrops(edge.clusterRegions.catalog()).size();
  }

  private void awaitGone() {
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              settle();
              return kept() == 0;
            });
    assertThat(edge.regions())
        .extracting(region -> region.id().toString())
        .containsExactlyInAnyOrderElementsOf(
            edge.clusterRegions.catalog().getRegions().stream().map(RegionInfo::getUuid).toList());
  }

  private void awaitAtCloud(Map<String, String> points) {
    await().atMost(PATIENCE).untilAsserted(() -> assertThat(cloud.points()).isEqualTo(points));
  }

  @Test
  void aDropTravelsAndHidesOnlyWhatItsSenderBrought() throws Exception {
    run(1);
    write(1_000);
    awaitAtCloud(edge.points());
    cloud.write(row(DEVICE + 1, "own", 5, 5), DEVICE + 1);
    drop("root.vehicle", 1L);
    assertThat(edge.points().keySet()).allMatch(point -> point.startsWith("root.ship."));
    Map<String, String> expected = new HashMap<>(edge.points());
    expected.put(DEVICE + "1.own 5", "5");
    awaitAtCloud(expected);
    awaitGone();
    assertThat(cloud.clusterRegions.regions("root.vehicle")).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStoppedPipeKeepsTheRegionsUntilItHasSentThem(boolean deletions) throws Exception {
    syncDeletions = deletions;
    run(1);
    write(1_000);
    Map<String, String> first = edge.points();
    awaitAtCloud(first);
    operate(PipeOperation.STOP, 1);
    awaitStopped();
    write(2_000);
    Map<String, String> written = edge.points();
    drop("root.vehicle", 1L);
    Map<String, String> ships = edge.points();
    edge.stop();
    edge.start();
    settle();
    assertThat(kept()).isEqualTo(2);
    assertThat(edge.points()).isEqualTo(ships);
    assertThat(cloud.points()).isEqualTo(first);
    operate(PipeOperation.START, 1);
    awaitAtCloud(deletions ? ships : written);
    awaitGone();
    assertThat(cloud.points()).isEqualTo(deletions ? ships : written);
  }

  /**
   * The deletion of the old database would hide the new one's rows. Fails with this bug: both are
   * sent at the same time.
   */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDatabaseMadeAgainIsSentAfterTheOldOne(boolean deletions) throws Exception {
    syncDeletions = deletions;
    run(1);
    write(1_000);
    Map<String, String> all = edge.points();
    awaitAtCloud(all);
    cloud.stop();
    drop("root.vehicle", 1L);
    for (int device = 0; device < 8; device++) {
      edge.write(tablet(DEVICE + device, 1_001, 1, 1), DEVICE + device);
      edge.write(row(DEVICE + device, "fresh", 1_001, 2), DEVICE + device);
    }
    edge.flush();
    settle();
    assertThat(kept()).isEqualTo(2);
    for (LocalRegion region : edge.regions()) {
      boolean waits =
          region.database().equals("root.vehicle") && region.image().droppedIndex() == 0;
      assertThat(edge.source(region).shippedBy(1)).isEqualTo(!waits);
    }
    Map<String, String> now = edge.points();
    cloud.start();
    awaitGone();
    all.putAll(now);
    awaitAtCloud(deletions ? now : all);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSeriesThatIsRejectedAfterTheDropKeepsItsRegionUntilItIsSentOrGivenUp(boolean givenUp)
      throws Exception {
    syncDeletions = false;
    String device = "root.vehicle.clash";
    cloud.write(
        new LogEntry.CreateSeries(
            List.of(Writes.series(device, "level", TSDataType.BOOLEAN)), false),
        device);
    operate(PipeOperation.CREATE, 1);
    write(1_000);
    Map<String, String> expected = new HashMap<>(edge.points());
    edge.write(row(device, "level", 1, 7), device);
    UUID id = edge.clusterRegions.regionOf(device).id();
    drop("root.vehicle", 1L);
    operate(PipeOperation.START, 1);

    awaitAtCloud(expected);
    await()
        .atMost(PATIENCE)
        .until(() -> edge.pipes().reports().stream().allMatch(FeedReport::caughtUp));
    settle();
    assertThat(kept()).isEqualTo(1);
    RegionAccess region =
        edge.clusterRegions
            .region(pendingDrops(edge.clusterRegions.catalog()).get(0).getRegion().getId())
            .orElseThrow();
    assertThat(region.id()).isEqualTo(id);
    assertThat(region.ask(new QuarantineRequest(1, true)))
        .extracting(QuarantinedRange::times)
        .containsExactly(new TimeRange(1, 1));

    if (givenUp) {
      region.propose(new LogEntry.DiscardDeleted(1)).join();
    } else {
      cloud.write(new LogEntry.DeleteSeries(List.of(PathPattern.parse(device + ".level"))), device);
      region.propose(new LogEntry.Rejoin(1)).join();
      expected.put(device + ".level 1", "7");
    }
    awaitGone();
    assertThat(cloud.points()).isEqualTo(expected);
  }

  @Test
  void aPipeThatIsMadeLaterShipsNothingOfIt() throws Exception {
    run(1);
    write(1_000);
    Map<String, String> all = edge.points();
    awaitAtCloud(all);
    operate(PipeOperation.STOP, 1);
    awaitStopped();
    drop("root.vehicle", 1L);
    operate(PipeOperation.DROP, 1);
    run(2);
    edge.write(row("root.ship.x1", "speed", 9, 9), "root.ship.x1");
    all.put("root.ship.x1.speed 9", "9");
    awaitAtCloud(all);
    settle();
    assertThat(edge.pipes().reports())
        .allMatch(report -> report.pipeNumber() != 2 || report.database().equals("root.ship"));
  }

  private void backUpCloud() throws Exception {
    cloud.stop();
    try (Stream<Path> files = Files.walk(cloud.folder)) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve("backup").resolve(cloud.folder.relativize(file)));
      }
    }
    cloud.start();
  }

  private void restoreCloud() throws Exception {
    cloud.stop();
    DurableFiles.deleteTree(cloud.folder);
    Files.move(folder.resolve("backup"), cloud.folder);
    cloud.start();
  }

  private void sendHeartbeats() {
    edge.pipes().sendHeartbeats("edge", "test", new NodeProblems());
  }

  @Test
  @Tag("essential")
  void heartbeatRepeatsADropForARestoredReceiverAndSparesOtherPoints() throws Exception {
    sinkOptions = sink -> sink.setHeartbeatIntervalSeconds(1);
    scope = new PipeScope(PipeSelection.ALL, PathPrefix.parse("root.site"), false);
    cloud.write(row("root.site.vehicle.d1", "own", 5, 5), "root.site.vehicle.d1");
    run(1);
    sendHeartbeats();
    for (String measurement : List.of("gone", "deleted", "deselected")) {
      edge.write(row(DEVICE + 1, measurement, 1, 1), DEVICE + 1);
    }
    await().atMost(PATIENCE).until(() -> cloud.points().size() == 4);
    cloud.write(row("root.site.vehicle.d1", "gone", 6, 6), "root.site.vehicle.d1");
    backUpCloud();
    scope =
        scope.alteredTo(
            SelectingClusters.selection(TimeRange.ALL, "root.**.gone", "root.**.deleted"));
    operate(PipeOperation.ALTER, 1);
    edge.write(
        new LogEntry.DeleteSeries(List.of(PathPattern.parse("root.**.deleted"))), DEVICE + 1);
    drop("root.vehicle", 1L);
    awaitGone();
    Map<String, String> expected =
        Map.of(
            "root.site.vehicle.d1.own 5",
            "5",
            "root.site.vehicle.d1.gone 6",
            "6",
            "root.site.vehicle.d1.deselected 1",
            "1");
    awaitAtCloud(expected);
    scope = scope.alteredTo(PipeSelection.ALL);
    operate(PipeOperation.ALTER, 1);

    restoreCloud();

    assertThat(edge.regions()).isEmpty();
    awaitAtCloud(expected);
  }

  /** Drops root.vehicle after a backup of the cloud, and returns the points in that backup. */
  private Map<String, String> dropAfterBackup() throws Exception {
    sinkOptions = sink -> sink.setHeartbeatIntervalSeconds(1);
    run(1);
    write(1_000);
    Map<String, String> backedUp = edge.points();
    awaitAtCloud(backedUp);
    backUpCloud();
    drop("root.vehicle", 1L);
    awaitGone();
    return backedUp;
  }

  @Test
  void dropIsRepeatedBeforeTheRowsOfItsSuccessor() throws Exception {
    dropAfterBackup();
    write(2_000);
    awaitAtCloud(edge.points());

    restoreCloud();

    awaitAtCloud(edge.points());
    sendHeartbeats();
    cloud.stop();
    cloud.start();
    write(3_000);
    awaitAtCloud(edge.points());
  }

  @Test
  void dropIsNotRepeatedAfterItsSuccessorHasArrived() throws Exception {
    repeatsDrops = false;
    Map<String, String> all = dropAfterBackup();
    restoreCloud();
    write(2_000);
    all.putAll(edge.points());
    awaitAtCloud(all);

    repeatsDrops = true;
    settle();
    sendHeartbeats();

    await().atMost(PATIENCE).until(() -> delivered.stream().allMatch(this::isSettledAtCloud));
    assertThat(cloud.points()).isEqualTo(all);
  }

  private boolean isSettledAtCloud(DeliveredDropInfo drop) {
    return cloud.regions().stream()
        .flatMap(region -> region.image().appliedPositions().entrySet().stream())
        .filter(applied -> applied.getKey().regionId().toString().equals(drop.getRegionUuid()))
        .allMatch(applied -> applied.getValue().index() == drop.getIndex());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("essential")
  void theAlarmsOfARecreatedDatabaseDoNotWaitForTheOldBulk(boolean deletions) throws Exception {
    syncDeletions = deletions;
    String alarm = "root.vehicle.alarm";
    sinkOptions =
        sink ->
            sink.setLinkAttributes(Map.of("priority", alarm + ".*", "byte_budget", "1kB/month"));
    edge.write(tablet(DEVICE, 1_000, 500, 20), DEVICE);
    run(1);
    await().atMost(PATIENCE).until(() -> edge.pipes().reports().toString().contains("used up"));
    edge.write(row(DEVICE, "level", 1, 111), DEVICE);
    edge.write(row(alarm, "code", 1, 111), alarm);
    drop("root.vehicle", 1L);
    edge.write(row(DEVICE, "level", 1, 222), DEVICE);
    edge.write(row(alarm, "code", 1, 222), alarm);

    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              settle();
              assertThat(cloud.points().entrySet()).containsAnyElementsOf(edge.points().entrySet());
            });
    assertThat(cloud.points().keySet()).noneMatch(point -> point.contains("level"));

    sinkOptions = sink -> sink.setLinkAttributes(Map.of("priority", alarm + ".*"));
    operate(PipeOperation.START, 1);
    awaitGone();
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(cloud.points()).containsAllEntriesOf(edge.points()));
  }
}
