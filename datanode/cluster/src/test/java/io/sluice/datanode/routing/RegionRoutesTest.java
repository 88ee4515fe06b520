package io.sluice.datanode.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.Patience;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.PropertyState;
import io.sluice.common.sync.SharedDevice;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.internal.client.ReceivingCluster;
import io.sluice.datanode.loopback.FakeRegionsNode;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.request.SummaryRequest;
import io.sluice.datanode.request.SyncStateRequest;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.SummaryScan;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import io.sluice.storage.read.series.StepRule;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("replicas")
class RegionRoutesTest {
  private static final ScanRequest SCAN =
      new ScanRequest(
          List.of(new SeriesKey("root.v.d0", "s0"), new SeriesKey("root.v.d0", "`x.y`")),
          List.of(TSDataType.INT64, TSDataType.TEXT),
          new TimeRange(Long.MIN_VALUE, Long.MAX_VALUE),
          true,
          3_000_000);

  private static final SummaryRequest COUNTS =
      new SummaryRequest(new SummaryScan(SCAN, Panes.ONE, List.of(Statistic.COUNT)));

  @TempDir Path folder;
  private InProcessCluster<FakeRegionsNode> cluster;
  private FakeRegionsNode here;
  private FakeRegionsNode there;
  private FakeRegion remote;
  private FakeRegion local;

  @BeforeEach
  void open() throws Exception {
    cluster = InProcessCluster.start(folder, 2, FakeRegionsNode.factory());
    here = cluster.nodes.get(0);
    there = cluster.nodes.get(1);
    here.clusterRegions.regionForWriting("root.v.d0");
    local = here.regions.regions.values().iterator().next();
    remote = there.regions.regions.values().iterator().next();
  }

  @AfterEach
  void close() throws Exception {
    cluster.close();
  }

  private RegionAccess toRemote() {
    return here.routes.to(remote.id);
  }

  @Test
  void anEntryGoesToTheNodeThatHoldsTheRegion() {
    LogEntry entry = new LogEntry.DeleteSeries(List.of(PathPattern.parse("root.v.**")));
    assertThat(toRemote().propose(entry).join()).isEqualTo(new ApplyResult.Applied(1));
    assertThat(remote.entries)
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("effect")
        .containsExactly(entry);
    assertThat(here.routes.to(local.id).propose(entry).join())
        .isEqualTo(new ApplyResult.Applied(1));
    assertThat(local.entries)
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("effect")
        .containsExactly(entry);
    assertThat(toRemote().flush().join()).isEqualTo(new ApplyResult.Applied(2));
  }

  /** Four threads process them and 64 more may be queued; further ones wait. */
  @Test
  void noneOfManyWritesIsRefused() {
    List<CompletableFuture<ApplyResult>> writes =
        IntStream.range(0, 500).mapToObj(i -> toRemote().propose(new LogEntry.Seal())).toList();
    assertThat(writes)
        .allSatisfy(write -> assertThat(write.join()).isInstanceOf(ApplyResult.Applied.class));
  }

  @Test
  void everyOutcomeArrivesAsItWas() {
    for (ApplyResult outcome :
        List.of(
            new ApplyResult.Applied(7, new SharedDevice("root.v.d", new UUID(3, 4))),
            new ApplyResult.Refused(StatusCode.METADATA_ERROR, "type of s0 differs"),
            new ApplyResult.Unavailable(StatusCode.WRITE_REJECTED, "memory"),
            new ApplyResult.AppliedPositionMismatch(new AppliedPosition(3, -5, 77)),
            new ApplyResult.AppliedPositionMismatch(null))) {
      remote.answer = outcome;
      assertThat(toRemote().propose(new LogEntry.Seal()).join()).isEqualTo(outcome);
    }
  }

  @Test
  void seriesAndCountsComeFromTheOtherNode() throws Exception {
    SeriesInfo series =
        new SeriesInfo(
            "root.v.d0",
            true,
            new SeriesSpec(
                "`x.y`", TSDataType.STRING, TSEncoding.DICTIONARY, CompressionType.ZSTD));
    remote.series.add(series);
    assertThat(toRemote().ask(new SeriesRequest(List.of(PathPattern.parse("root.v.**")))))
        .containsExactly(series);
    assertThat(toRemote().ask(new SeriesRequest(List.of(PathPattern.parse("root.w.**")))))
        .isEmpty();
    assertThat(toRemote().ask(COUNTS).getPositionCount()).isEqualTo(there.reader.rowsPerBlock);
    assertThat(there.reader.last).isEqualTo(SCAN);
    assertThat(remote.openViews).hasValue(0);
  }

  @Test
  void summariesComeInOneBlock() throws Exception {
    List<Statistic> statistics = List.of(Statistic.LAST, Statistic.COUNT);
    SummaryScan wanted =
        new SummaryScan(SCAN, new Panes(-3, 60_000), statistics, new StepRule(7, 65_536, 0.5), 2);
    TsBlock block = toRemote().ask(new SummaryRequest(wanted));
    assertThat(block.getPositionCount()).isEqualTo(there.reader.rowsPerBlock);
    assertThat(there.reader.lastSummaries).isEqualTo(wanted);
    assertThat(remote.openViews).hasValue(0);
  }

  @ParameterizedTest
  @CsvSource({"true, 0", "false, 0", "false, 1"})
  void aCancelledQueryStopsOnTheOtherNode(boolean summaries, int block) {
    there.reader.endlessAt = block;
    var timeout = new StatusException(StatusCode.QUERY_TIMEOUT, "too long");
    var query =
        new Cancellation(
            () -> Optional.of(timeout).filter(any -> there.reader.endlessReads.get() > 0));
    assertThatThrownBy(() -> query.run(() -> summaries ? toRemote().ask(COUNTS) : secondBlock()))
        .isSameAs(timeout);
    Patience.await()
        .until(() -> there.reader.endlessReads.get() == 0 && remote.openViews.get() == 0);
  }

  private TsBlock secondBlock() throws StatusException {
    try (RowBlocks rows = toRemote().scan(SCAN)) {
      rows.next();
      return rows.next();
    }
  }

  @Test
  void aScanComesBlockByBlock() throws Exception {
    List<Long> times = new ArrayList<>();
    try (RowBlocks rows = toRemote().scan(SCAN)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          assertThat(block.getColumn(0).getLong(row)).isEqualTo(block.getTimeByIndex(row));
          assertThat(block.getColumn(1).isNull(row)).isTrue();
          times.add(block.getTimeByIndex(row));
        }
      }
      assertThat(rows.next()).isNull();
    }
    assertThat(times).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L, 10L, 11L);
    assertThat(there.reader.last).isEqualTo(SCAN);
    assertThat(there.reader.open).hasValue(0);
    assertThat(there.service.openScans()).isZero();
  }

  /** A client may pause for longer than another node keeps an idle scan open. */
  @Test
  void aScanGoesOnAfterItsNodeHasClosedIt() throws Exception {
    there.reader.blocks = 6;
    ScanRequest ascending = new ScanRequest(SCAN.columns(), SCAN.types(), TimeRange.ALL, false, 0);
    List<Long> times = new ArrayList<>();
    try (RowBlocks rows = toRemote().scan(ascending)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          times.add(block.getTimeByIndex(row));
        }
        Patience.await()
            .until(
                () -> {
                  // The next block is asked for ahead, maybe only now.
                  there.nowMs.addAndGet(FakeRegionsNode.SERVICE.scanIdleMsMax());
                  return there.service.openScans() == 0;
                });
      }
    }
    assertThat(times)
        .containsExactlyElementsOf(LongStream.range(0, 24).boxed().toList())
        .as("each row once, in order");
    assertThat(there.reader.open).hasValue(0);
  }

  @Test
  void aScanThatIsGivenUpIsClosedThere() throws Exception {
    there.reader.blocks = 1_000;
    RowBlocks rows = toRemote().scan(SCAN);
    rows.next();
    rows.next();
    assertThat(there.reader.open).hasValue(1);
    rows.close();
    Patience.await().untilAsserted(() -> assertThat(there.reader.open).hasValue(0));
    assertThat(remote.openViews).hasValue(0);
  }

  @Test
  void whatBreaksInTheMiddleOfAScanIsSaid() throws Exception {
    there.reader.failsAt = 1;
    try (RowBlocks rows = toRemote().scan(SCAN)) {
      assertThat(rows.next().getPositionCount()).isEqualTo(4);
      assertThatExceptionOfType(StatusException.class)
          .isThrownBy(rows::next)
          .withMessage("damaged on purpose");
    }
    assertThat(there.service.openScans()).isZero();
  }

  @Test
  void aBlockTooLargeForAFrameComesInParts() throws Exception {
    there.reader.rowsPerBlock = 3_000_000;
    there.reader.blocks = 1;
    long rowsSeen = 0;
    int blocks = 0;
    try (RowBlocks rows = toRemote().scan(SCAN)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        assertThat(block.getTimeByIndex(0)).isEqualTo(rowsSeen);
        rowsSeen += block.getPositionCount();
        blocks++;
      }
    }
    assertThat(rowsSeen).isEqualTo(3_000_000);
    assertThat(blocks).isGreaterThan(1);
  }

  @Test
  void aDeadNodeIsNamed() {
    RegionAccess access = toRemote();
    there.stop();
    String name =
        "{id="
            + there.id
            + ", internalEndPoint=TEndPoint(ip:127.0.0.1, port:"
            + there.server.port()
            + ")}";
    assertThatExceptionOfType(StatusException.class)
        .isThrownBy(() -> access.ask(COUNTS))
        .withMessage("Connection refused on DataNode: " + name)
        .satisfies(e -> assertThat(e.code()).isEqualTo(StatusCode.DISPATCH_ERROR));
    assertThat(access.propose(new LogEntry.Seal()).join())
        .isEqualTo(
            new ApplyResult.Unavailable(
                StatusCode.DISPATCH_ERROR, "Connection refused on DataNode: " + name));
  }

  @Test
  void aRegionThatIsNotThereYetIsWaitedFor() throws Exception {
    UUID id = remote.id;
    there.regions.regions.clear();
    CompletableFuture<ApplyResult> write = toRemote().propose(new LogEntry.Seal());
    int asked = cluster.configNode.calls.get();
    Patience.await().until(() -> cluster.configNode.calls.get() > asked);
    FakeRegion late = there.regions.add(id, "root.v");

    assertThat(write.join()).isEqualTo(new ApplyResult.Applied(1));
    assertThat(late.entries).hasSize(1);
  }

  @Test
  void aRegionWithoutLeaderIsNotRead() {
    local.leads = false;
    remote.leads = false;
    for (UUID id : List.of(local.id, remote.id)) {
      assertThatExceptionOfType(StatusException.class)
          .isThrownBy(() -> here.routes.to(id).ask(COUNTS))
          .withMessageContaining("has no leader")
          .satisfies(e -> assertThat(e.code()).isEqualTo(StatusCode.DISPATCH_ERROR));
    }
  }

  @Test
  void aRegionThatMovedIsFoundWithTheNewCatalog() throws Exception {
    UUID id = remote.id;
    there.regions.regions.clear();
    FakeRegion moved = here.regions.add(id, "root.v");
    cluster.configNode.change(
        catalog -> {
          for (RegionInfo region : catalog.getRegions()) {
            if (region.getUuid().equals(id.toString())) {
              region.setReplicas(List.of(here.id));
            }
          }
        });

    assertThat(toRemote().propose(new LogEntry.Seal()).join())
        .isEqualTo(new ApplyResult.Applied(1));
    assertThat(moved.entries).hasSize(1);
  }

  @Test
  void aRegionThatWasDroppedIsNotWaitedFor() {
    there.regions.regions.clear();
    cluster.configNode.change(
        catalog -> {
          catalog.getDatabases().clear();
          catalog.getRegions().clear();
        });
    assertThat(toRemote().propose(new LogEntry.Seal()).join())
        .isInstanceOfSatisfying(
            ApplyResult.Unavailable.class,
            gone -> assertThat(gone.code()).isEqualTo(StatusCode.DATABASE_NOT_EXIST));
  }

  @Test
  void aReadOnlyNodeTakesDeletionsButNoRows() {
    there.readOnly = true;
    Source source = new Source(UUID.randomUUID(), UUID.randomUUID());
    for (LogEntry growing :
        List.of(
            new LogEntry.InsertRows(List.of()),
            new LogEntry.CreateSeries(List.of(), true),
            new LogEntry.LoadFile(
                source,
                null,
                new AppliedPosition(1, 1, 1),
                "piece",
                1,
                1,
                List.of(),
                new TimeRange(0, 1)))) {
      assertThat(toRemote().propose(growing).join())
          .isInstanceOfSatisfying(
              ApplyResult.Unavailable.class,
              refused -> assertThat(refused.code()).isEqualTo(StatusCode.READ_ONLY));
    }
    LogEntry deletion = new LogEntry.DeleteSeries(List.of(PathPattern.parse("root.v.**")));
    assertThat(toRemote().propose(deletion).join()).isEqualTo(new ApplyResult.Applied(1));
  }

  @Test
  void syncStateComesWithRecordAndCheckpoint() throws Exception {
    Source source = new Source(UUID.randomUUID(), UUID.randomUUID());
    assertThat(toRemote().ask(new SyncStateRequest(source)))
        .isEqualTo(
            new SyncStateRequest.SyncState(null, null, SourceHistory.NONE, PropertyState.NONE));
    AppliedPosition record = new AppliedPosition(1, 2, 3);
    SourceCheckpoint checkpoint =
        new SourceCheckpoint(
            source,
            9,
            1,
            3,
            0,
            new EpochHistory(List.of(new EpochHistory.Span(1, 2))),
            List.of(remote.id),
            Map.of(remote.id, record),
            new SourceCheckpoint.PipeFacts("p", 5, "127.0.0.1", "root.v", true));
    remote.change(
        new Change.AppliedPositionSet(source, record), new Change.CheckpointSet(checkpoint));
    assertThat(toRemote().ask(new SyncStateRequest(source)))
        .isEqualTo(
            new SyncStateRequest.SyncState(
                record, checkpoint, SourceHistory.NONE, PropertyState.NONE));
  }

  @Test
  void aFileIsStagedWithTheSameBytesHereAndThere() throws Exception {
    byte[] bytes = new byte[(9 << 20) + 17];
    new Random(1).nextBytes(bytes);
    Path file = Files.write(folder.resolve("piece"), bytes);
    for (FakeRegion region : List.of(local, remote)) {
      RegionAccess access = here.routes.to(region.id);
      access.stage(file, "piece-1.tsfile");
      access.stage(file, "piece-1.tsfile");
      assertThat(Files.readAllBytes(region.staging.resolve("piece-1.tsfile"))).isEqualTo(bytes);
      try (var names = Files.list(region.staging)) {
        assertThat(names).as("nothing else is left").hasSize(1);
      }
    }
    Path empty = Files.write(folder.resolve("empty"), new byte[0]);
    toRemote().stage(empty, "empty");
    assertThat(remote.staging.resolve("empty")).isEmptyFile();
  }

  @Test
  void receivedPipesOfAllNodesAreOneRowEach() throws Exception {
    SourceCheckpoint.PipeFacts facts =
        new SourceCheckpoint.PipeFacts("p", 5, "10.0.0.1", "root.v", true);
    UUID edge = UUID.randomUUID();
    for (FakeRegion region : List.of(local, remote)) {
      region.change(
          new Change.CheckpointSet(
              new SourceCheckpoint(
                  new Source(edge, UUID.randomUUID()),
                  1,
                  1,
                  0,
                  0,
                  EpochHistory.EMPTY,
                  List.of(),
                  Map.of(),
                  facts)));
    }
    ReceivingCluster receiving =
        new ReceivingCluster(here.id, here.catalog, here.regions, here.routes, address -> false);
    assertThat(receiving.pipes())
        .singleElement()
        .satisfies(
            row -> {
              assertThat(row.getName()).isEqualTo("p");
              assertThat(row.getDatabase()).isEqualTo("root.v");
              assertThat(row.getSenderAddress()).isEqualTo("10.0.0.1");
            });

    local.leads = false;
    ReceivingCluster refusing =
        new ReceivingCluster(here.id, here.catalog, here.regions, here.routes, pipe -> true);
    assertThat(refusing.pipes())
        .as("refused by a node that does not lead the region")
        .singleElement()
        .extracting(ReceivedPipe::getHealth)
        .isEqualTo(PipeHealth.ERROR);

    local.image = RegionImage.EMPTY;
    CountDownLatch goOn = new CountDownLatch(1);
    there.stopped = goOn;
    assertThat(receiving.pipes()).as("a node that hangs is left out").isEmpty();
    goOn.countDown();
    there.stop();
    assertThat(receiving.pipes()).as("a node that does not answer is left out").isEmpty();
  }
}
