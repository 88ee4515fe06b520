package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.sync.digest.RowPage;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.verify.PipeVerifier;
import io.sluice.datanode.verify.Receiver;
import io.sluice.datanode.verify.RegionReport;
import io.sluice.datanode.verify.RowDifference;
import io.sluice.datanode.verify.RowsFiles;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.ToLongFunction;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** VERIFY PIPE between two clusters of one DataNode each, over a real connection. */
@Tag("pipes")
class VerifiedPipeTest extends ConnectedClusters {

  VerifiedPipeTest() {
    super(2, 3);
  }

  private List<RegionReport> verify(long startTimeMs) throws Exception {
    return reports(startTimeMs, false);
  }

  private List<RegionReport> reports(long startTimeMs, boolean repairs) throws Exception {
    return reports(edge.pipes().receivers(), startTimeMs, repairs);
  }

  private List<RegionReport> reports(Receiver.Reaching receivers, long startTimeMs, boolean repairs)
      throws Exception {
    PipeVerifier verifier =
        new PipeVerifier(
            receivers,
            edge.pipes().rowsFiles(),
            edge.expiry,
            edge.clusterRegions::features,
            () -> false,
            MonotonicClock.SYSTEM);
    return onEachRegionOfTheEdge(
        (region, database) ->
            repairs
                ? verifier.repair(verified(startTimeMs), region, database)
                : verifier.verify(verified(startTimeMs), region, database));
  }

  private List<String> differences(long startTimeMs) throws Exception {
    return verify(startTimeMs).stream()
        .flatMap(report -> report.differences().stream())
        .map(VerifiedPipeTest::text)
        .sorted()
        .toList();
  }

  private static String text(RowDifference one) {
    return "%s %d..%d missing %d, changed %d, extra %d"
        .formatted(
            one.part().device(),
            one.span().first(),
            one.span().last(),
            one.missing(),
            one.changed(),
            one.extra());
  }

  private static void delete(PipeNode node, String series, long first, long last) throws Exception {
    for (LocalRegion region : node.regions()) {
      List<PathPattern> patterns = List.of(PathPattern.parse(series));
      region.propose(new LogEntry.DeleteData(patterns, new TimeRange(first, last))).get();
    }
  }

  private long fileBytes() {
    long bytes = 0;
    for (LocalRegion region : edge.regions()) {
      try (RegionView view = region.view()) {
        bytes += view.files().stream().mapToLong(SealedFile::lengthBytes).sum();
      }
    }
    return bytes;
  }

  @Test
  void amongAMillionPointsTheOnesThatDifferAreFoundForAHundredthOfTheirBytes() throws Exception {
    for (int device = 0; device < 10; device++) {
      String name = "root.v.d" + device;
      for (int batch = 0; batch < 10; batch++) {
        edge.write(tablet(name, batch * 2_000L, 2_000, 5), name);
      }
    }
    run(1);
    List<RegionReport> equal = verify(Long.MIN_VALUE);
    assertThat(equal).allMatch(report -> report.differences().isEmpty());
    assertThat(equal.stream().mapToLong(RegionReport::rows).sum()).isEqualTo(200_000);
    assertThat(equal.stream().mapToLong(RegionReport::devices).sum()).isEqualTo(10);

    cloud.write(tablet("root.v.d3", 7_777_000, 1, 5), "root.v.d3");
    delete(cloud, "root.v.d5.*", 12_345, 12_345);
    delete(cloud, "root.v.d8.s2", 19_999, 19_999);
    List<RegionReport> reports = verify(Long.MIN_VALUE);
    assertThat(reports.stream().flatMap(one -> one.differences().stream()))
        .extracting(VerifiedPipeTest::text)
        .containsExactlyInAnyOrder(
            "root.v.d3 7777000..7777000 missing 0, changed 0, extra 1",
            "root.v.d5 12345..12345 missing 1, changed 0, extra 0",
            "root.v.d8 19999..19999 missing 0, changed 1, extra 0");
    long exchanged = reports.stream().mapToLong(RegionReport::exchangedBytes).sum();
    assertThat(exchanged).isLessThan(fileBytes() / 100);
  }

  @Test
  void whatIsNotThePipesToSendIsNotCompared() throws Exception {
    edge.write(tablet("root.v.d", 0, 500, 2), "root.v.d");
    run(1, 200);
    cloud.write(row("root.other.d", "s", 1, 1), "root.other.d");
    await().atMost(PATIENCE).until(() -> cloud.points().size() == 2 * 300 + 1);
    cloud.write(row("root.v.d", "only_there", 300, 1), "root.v.d");
    cloud.write(tablet("root.v.d", 100, 5, 2), "root.v.d");
    assertThat(differences(200)).isEmpty();
  }

  @Test
  void rowsThatAreWrittenMeanwhileAreNotReported() throws Exception {
    run(1);
    edge.write(tablet("root.v.d", 0, 500, 2), "root.v.d");
    Thread writer =
        new Thread(
            () -> {
              for (long time = 500; !Thread.currentThread().isInterrupted(); time++) {
                try {
                  edge.write(tablet("root.v.d", time, 1, 2), "root.v.d");
                  edge.write(tablet("root.v.e", time % 50, 1, 2), "root.v.e");
                } catch (Exception e) {
                  return;
                }
              }
            });
    writer.start();
    try {
      for (int i = 0; i < 5; i++) {
        assertThat(differences(Long.MIN_VALUE)).isEmpty();
      }
    } finally {
      writer.interrupt();
      writer.join();
    }
  }

  @Test
  void aRepairSendsWhatTheReceiverLacksAndNoMore() throws Exception {
    for (int device = 0; device < 4; device++) {
      edge.write(tablet("root.v.d" + device, 0, 500, 3), "root.v.d" + device);
    }
    run(1, 100);
    assertThat(differences(100)).isEmpty();
    delete(cloud, "root.v.d1.*", 150, 160);
    delete(cloud, "root.v.d1.s2", 300, 300);
    delete(cloud, "root.v.d2.*", 499, 499);
    cloud.write(row("root.v.d3", "only_there", 7, 7), "root.v.d3");
    cloud.write(tablet("root.v.d3", 900, 1, 3), "root.v.d3");
    Map<String, String> wanted = new TreeMap<>(edge.points());
    wanted.keySet().removeIf(key -> Long.parseLong(key.substring(key.indexOf(' ') + 1)) < 100);
    cloud.points().keySet().stream()
        .filter(key -> key.contains("only_there") || key.endsWith(" 900"))
        .forEach(key -> wanted.put(key, "extra"));
    assertThat(reports(100, true).stream().mapToLong(report -> report.differences().size()).sum())
        .isEqualTo(4);
    assertThat(differences(100))
        .containsExactly("root.v.d3 900..900 missing 0, changed 0, extra 1");
    Map<String, String> arrived = new TreeMap<>(cloud.points());
    arrived.replaceAll(
        (key, value) -> wanted.getOrDefault(key, "").equals("extra") ? "extra" : value);
    assertThat(arrived).isEqualTo(wanted);
    for (LocalRegion region : edge.regions()) {
      assertThat(
              region.image().quarantine().resends(1).stream()
                  .flatMap(resend -> resend.parts().stream()))
          .allMatch(part -> part.times().last() - part.times().first() <= 10);
    }
  }

  @Test
  void aRepairIsSentByTheNextProcessToo() throws Exception {
    edge.write(tablet("root.v.d", 0, 500, 3), "root.v.d");
    run(1);
    assertThat(differences(Long.MIN_VALUE)).isEmpty();
    delete(cloud, "root.v.d.*", 20, 30);
    cloud.stop();
    List<Resend.Part> parts = List.of(new Resend.Part("root.v.d", new TimeRange(20, 30)));
    edge.write(new LogEntry.SendAgain(1, parts), "root.v.d");
    edge.stop();
    edge.start();
    cloud.start();
    awaitEqual();
  }

  @Test
  void aReceiverThatIsAwayIsSaidToBe() throws Exception {
    run(1);
    edge.write(tablet("root.v.d", 0, 50, 2), "root.v.d");
    assertThat(differences(Long.MIN_VALUE)).isEmpty();
    cloud.stop();
    try {
      assertThatThrownBy(() -> verify(Long.MIN_VALUE))
          .isInstanceOf(StatusException.class)
          .hasMessageContaining(
              "cannot query the receiver: connection to 127.0.0.1:" + cloud.clientPort());
    } finally {
      cloud.start();
    }
  }

  /** Fails if questions are not retried. */
  @Test
  void aQuestionThatTheReceiverDiesOverIsAskedAgain() throws Exception {
    edge.write(tablet("root.v.d", 0, 500, 2), "root.v.d");
    run(1);
    assertThat(differences(Long.MIN_VALUE)).isEmpty();
    delete(cloud, "root.v.d.*", 20, 30);

    assertThat(
            reports(restartingOnce(), Long.MIN_VALUE, false).stream()
                .flatMap(report -> report.differences().stream()))
        .extracting(VerifiedPipeTest::text)
        .containsExactly("root.v.d 20..30 missing 11, changed 0, extra 0");
  }

  @Test
  void pointsOfADeletedSeriesAreExtraAtTheReceiver() throws Exception {
    edge.write(tablet("root.v.d", 0, 5, 2), "root.v.d");
    run(1);
    awaitEqual();

    edge.write(new LogEntry.DeleteSeries(List.of(PathPattern.parse("root.v.d.s1"))), "root.v.d");

    assertThat(differences(Long.MIN_VALUE))
        .containsExactly("root.v.d 0..4 missing 0, changed 0, extra 5");
  }

  @Test
  @Tag("essential")
  void rowsThatHaveExpiredAtTheReceiverAreNeitherReportedNorSentAgain() throws Exception {
    long nowMs = WallClock.SYSTEM.nowMs();
    edge.write(tablet("root.v.d", 0, 5, 2), "root.v.d");
    edge.write(tablet("root.v.d", nowMs, 5, 2), "root.v.d");
    run(1);
    awaitEqual();
    cloud.setTtl("root.v", 3_600_000);

    assertThat(verify(Long.MIN_VALUE))
        .allMatch(RegionReport::equal)
        .filteredOn(report -> report.devices() > 0)
        .singleElement()
        .satisfies(
            report ->
                assertThat(report.receiverExpiry().firstShownTime())
                    .isBetween(nowMs - 3_600_000, nowMs));

    delete(cloud, "root.v.d.*", nowMs, nowMs + 1);
    reports(Long.MIN_VALUE, true);
    assertThat(
            edge.regions().stream()
                .flatMap(region -> region.image().quarantine().resends(1).stream())
                .flatMap(resend -> resend.parts().stream()))
        .containsExactly(new Resend.Part("root.v.d", new TimeRange(nowMs, nowMs + 1)));
  }

  @Test
  void receiverTtlsOfDevicesAndPatternsApplyToPrefixedPaths() throws Exception {
    scope = new PipeScope(PipeSelection.ALL, PathPrefix.parse("root.fleet.e1"), false);
    cloud.write(row("root.fleet.own", "s", 1, 1), "root.fleet.own");
    for (String device : List.of("root.v.d", "root.v.kept", "root.v.line.a", "root.v.line.b")) {
      edge.write(tablet(device, 0, 5, 1), device);
    }
    run(1);
    assertThat(differences(Long.MIN_VALUE)).isEmpty();
    delete(cloud, "root.fleet.e1.**", 2, 2);
    cloud.setTtlRules(
        Map.of(
            "root.fleet.e1.**",
            60_000L,
            "root.fleet.e1.v.kept",
            0L,
            "root.fleet.e1.v.line.**",
            0L,
            "root.fleet.e1.v.line.b",
            60_000L));

    assertThat(differences(Long.MIN_VALUE))
        .containsExactly(
            "root.v.kept 2..2 missing 1, changed 0, extra 0",
            "root.v.line.a 2..2 missing 1, changed 0, extra 0");
  }

  /** One row expires in each millisecond. A lost connection loses the receiver's fixed cutoffs. */
  @Test
  void cutoffThatMovesDuringTheComparisonIsNoDifference() throws Exception {
    long firstMs = WallClock.SYSTEM.nowMs() - 3_600_000;
    for (int batch = 0; batch < 20; batch++) {
      edge.write(tablet("root.v.d", firstMs + batch * 5_000, 5_000, 1), "root.v.d");
    }
    run(1);
    assertThat(differences(Long.MIN_VALUE)).isEmpty();
    cloud.setTtl("root.v", 3_600_000);

    assertThat(verify(Long.MIN_VALUE))
        .allMatch(report -> report.equal() && report.exchangedBytes() < 1_000);
    assertThat(reports(restartingOnce(), Long.MIN_VALUE, false)).allMatch(RegionReport::equal);
  }

  @Test
  void eachDeviceIsComparedAsFarAsItsOwnTtlReaches() throws Exception {
    edge.write(tablet("root.v.d", 0, 5, 1), "root.v.d");
    edge.write(tablet("root.v.kept", 0, 5, 1), "root.v.kept");
    run(1);
    awaitEqual();

    cloud.setTtl("root.v", 3_600_000);
    edge.setTtl("root.v", 3_600_000);
    edge.setTtlRules(Map.of("root.v.kept", 0L));
    cloud.setTtlRules(Map.of("root.v.kept", 0L));
    delete(cloud, "root.v.**", 0, 4);
    assertThat(differences(Long.MIN_VALUE))
        .containsExactly("root.v.kept 0..4 missing 5, changed 0, extra 0");
  }

  @Test
  void regionWithQuarantinedSeriesIsNotEqual() throws Exception {
    var text = Writes.series("root.v.d", "s0", TSDataType.TEXT);
    cloud.write(new LogEntry.CreateSeries(List.of(text), false), "root.v.d");
    edge.write(tablet("root.v.d", 0, 5, 2), "root.v.d");
    run(1);

    assertThat(verify(Long.MIN_VALUE))
        .filteredOn(report -> !report.equal())
        .singleElement()
        .satisfies(report -> assertThat(report.differences()).isEmpty());
  }

  private Receiver.Reaching restartingOnce() {
    return (pipe, region, database, alsoAt) ->
        new RestartedReceiver(
            edge.pipes().receivers().reach(pipe, region, database, alsoAt),
            cloud,
            new AtomicBoolean());
  }

  /** Restarts before it is first asked for hashes. */
  private record RestartedReceiver(Receiver real, PipeNode node, AtomicBoolean restarted)
      implements Receiver {
    @Override
    public Optional<ToLongFunction<String>> cutoffs() throws StatusException {
      return real.cutoffs();
    }

    @Override
    public UUID clusterId() {
      return real.clusterId();
    }

    @Override
    public String named() {
      return real.named();
    }

    @Override
    public List<RangeHash> ranges(List<DigestSpans> parts) throws StatusException {
      try {
        if (!restarted.getAndSet(true)) {
          node.stop();
          node.start();
        }
      } catch (Exception e) {
        throw new AssertionError(e);
      }
      return real.ranges(parts);
    }

    @Override
    public RowPage rows(DigestPart part, TimeRange span) throws StatusException {
      return real.rows(part, span);
    }

    @Override
    public List<CorruptFile> corrupt() throws StatusException {
      return real.corrupt();
    }

    @Override
    public OptionalLong unselectedSeries(CorruptFile file, PipeScope scope) throws StatusException {
      return real.unselectedSeries(file, scope);
    }

    @Override
    public Repaired repair(CorruptFile file, RowsFiles.Written rows, long sentFromMs, boolean force)
        throws StatusException {
      return real.repair(file, rows, sentFromMs, force);
    }

    @Override
    public long exchangedBytes() {
      return real.exchangedBytes();
    }

    @Override
    public void close() {
      real.close();
    }
  }
}
