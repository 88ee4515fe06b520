package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.tablet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.FlippedBit;
import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.verify.RegionReport;
import io.sluice.datanode.verify.VerifiedPipe;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.Deletion;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.RegionScrub;
import io.sluice.storage.region.scrub.ScrubReport;
import io.sluice.storage.repair.BroughtRows;
import io.sluice.storage.repair.Repairs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A bit flips in files of a receiver that has one replica; its sender has the rows still. */
@Tag("pipes")
class CorruptReceiverTest extends ConnectedClusters {

  CorruptReceiverTest() {
    super(2, 1);
  }

  private List<RegionReport> verify() throws Exception {
    return onEachRegionOfTheEdge(
        (region, database) -> edge.verifier().verify(verified(Long.MIN_VALUE), region, database));
  }

  /** The result for each file after all regions have sent their rows. */
  private List<Repaired> bringBack() throws Exception {
    return bringBack(false);
  }

  private List<Repaired> bringBack(boolean force) throws Exception {
    Map<CorruptFile, Repaired> last = new LinkedHashMap<>();
    onEachRegionOfTheEdge(
            (region, database) ->
                edge.verifier()
                    .corruptFileRepair(force, syncDeletions)
                    .repair(verified(Long.MIN_VALUE), region, database))
        .forEach(all -> all.forEach(outcome -> last.put(outcome.file(), outcome.repaired())));
    return List.copyOf(last.values());
  }

  private void shipped() throws Exception {
    edge.flush();
    assertThat(verify()).allMatch(report -> report.differences().isEmpty());
    cloud.flush();
  }

  private LocalRegion target() {
    return cloud.regions().get(0);
  }

  private List<SealedFile> files() {
    try (RegionView view = target().view()) {
      return view.files();
    }
  }

  private ScrubReport scrub() throws Exception {
    RegionScrub scrubs = cloud.scrubs();
    long scrub = scrubs.begin(List.of(target().id()));
    RegionScrub.Progress progress = scrubs.await(scrub, 1);
    while (!progress.done()) {
      progress = scrubs.await(scrub, 1_000);
    }
    return progress.reports().get(0);
  }

  private SealedFile rot(SealedFile file) throws Exception {
    FlippedBit.at(file.path(), file.lengthBytes() / 2);
    assertThat(scrub().corrupt())
        .extracting(ScrubReport.Found::path)
        .contains(file.path().toString());
    return file;
  }

  /** Points of s0 in one entry, so that they are sent in one file. */
  private static LogEntry points(String device, double value, long... times) {
    SeriesSpec spec = Writes.spec("s0", TSDataType.DOUBLE);
    return new LogEntry.InsertRows(
        Arrays.stream(times)
            .mapToObj(time -> new LogEntry.Row(device, false, time, List.of(spec), List.of(value)))
            .toList());
  }

  private void atCloud(LogEntry entry) throws Exception {
    cloud.write(entry, "root.v.d0");
  }

  private void deleteAtCloud(String series, long first, long last) throws Exception {
    List<PathPattern> patterns = List.of(PathPattern.parse(series));
    atCloud(new LogEntry.DeleteData(patterns, new TimeRange(first, last)));
  }

  @Test
  void repairDoesNotWaitForAFetchFromTheSender() throws Exception {
    run(1);
    edge.write(points("root.v.d0", 1, 1, 2), "root.v.d0");
    shipped();
    Source fetch = Source.ofFetch(files().get(0).route().clusters().get(0));
    Deletion nothing =
        new Deletion(
            TimeRange.ALL, false, List.of(new Deletion.Device("root.v.d0", List.of("unknown"))));
    atCloud(new LogEntry.LoadDeletion(fetch, null, new AppliedPosition(1, 1, 1), nothing));
    rot(files().get(0));

    assertThat(bringBack()).extracting(Repaired::state).containsExactly(Repaired.State.DONE);
  }

  /**
   * Fails when digests do not leave corrupt files out, and when one of two sending regions is not
   * waited for.
   */
  @Test
  void everyCorruptFileIsHadFromTheSenderAndKeptForPeople() throws Exception {
    run(1);
    for (int batch = 0; batch < 3; batch++) {
      for (int device = 0; device < 6; device++) {
        edge.write(tablet("root.v.d" + device, batch * 100L, 100, 3), "root.v.d" + device);
      }
      shipped();
    }
    Map<String, String> before = cloud.points();
    assertThat(before).isEqualTo(edge.points()).hasSize(3 * 6 * 300);
    List<SealedFile> corrupt = List.copyOf(files());
    for (SealedFile file : corrupt) {
      rot(file);
    }
    assertThat(verify()).allMatch(report -> report.corruptFiles() == corrupt.size());
    assertThat(verify().stream().flatMap(report -> report.differences().stream())).isNotEmpty();

    assertThat(bringBack())
        .hasSize(corrupt.size())
        .allMatch(repaired -> repaired.state() == Repaired.State.DONE);
    assertThat(cloud.points()).isEqualTo(before);
    assertThat(scrub().corrupt()).isEmpty();
    assertThat(files()).doesNotContainAnyElementsOf(corrupt).hasSize(corrupt.size());
    for (SealedFile file : corrupt) {
      assertThat(file.path()).doesNotExist();
      Path kept = file.path().resolveSibling("../rotten/" + file.path().getFileName()).normalize();
      assertThat(Files.size(kept)).isEqualTo(file.lengthBytes());
    }
    shipped();
    assertThat(bringBack()).isEmpty();

    cloud.stop();
    cloud.start();
    assertThat(cloud.points()).isEqualTo(before);
  }

  @Test
  void whatTheReceiversOwnClientsDidSinceStays() throws Exception {
    run(1);
    edge.write(tablet("root.v.d0", 0, 100, 2), "root.v.d0");
    shipped();
    SealedFile loaded = files().get(0);
    atCloud(points("root.v.d0", -1, 10));
    deleteAtCloud("root.v.d0.*", 20, 29);
    edge.write(points("root.v.d0", 7, 25), "root.v.d0");
    edge.write(points("root.v.d0", 8, 40), "root.v.d0");
    edge.flush();
    await().atMost(PATIENCE).until(() -> "8.0".equals(cloud.points().get("root.v.d0.s0 40")));
    Map<String, String> before = cloud.points();
    assertThat(before).hasSize(200 - 20 + 1).containsEntry("root.v.d0.s0 10", "-1.0");

    rot(loaded);
    assertThat(bringBack())
        .allMatch(repaired -> repaired.state() == Repaired.State.DONE)
        .hasSize(1);
    assertThat(cloud.points()).isEqualTo(before);
  }

  /** Fails when older points of the receiver's own are not looked at. */
  @Test
  void whatTheReceiversOwnClientsWroteBeforeStaysToo() throws Exception {
    run(1);
    edge.write(tablet("root.v.d0", 0, 50, 1), "root.v.d0");
    shipped();
    atCloud(points("root.v.d0", -1, 10));
    edge.write(points("root.v.d0", 5, 0, 99), "root.v.d0");
    edge.flush();
    await().atMost(PATIENCE).until(() -> "5.0".equals(cloud.points().get("root.v.d0.s0 0")));
    Map<String, String> before = cloud.points();
    assertThat(before).containsEntry("root.v.d0.s0 10", "-1.0").hasSize(51);

    cloud.flush();
    rot(files().stream().filter(file -> file.times().last() == 99).findFirst().orElseThrow());
    assertThat(bringBack())
        .allMatch(repaired -> repaired.state() == Repaired.State.DONE)
        .hasSize(1);
    assertThat(cloud.points()).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("essential")
  void whatTheSenderNoLongerHasIsGivenUpOnlyWithForce(boolean expired) throws Exception {
    syncDeletions = false;
    run(1);
    long now = System.currentTimeMillis();
    edge.write(row("root.v.d0", "s", now - 5_000_000, 1), "root.v.d0");
    edge.write(row("root.v.d0", "s", now, 2), "root.v.d0");
    shipped();
    if (expired) {
      edge.setTtl("root.v", 3_600_000);
    } else {
      edge.write(
          new LogEntry.DeleteData(
              PipeSelection.ALL.patterns(), new TimeRange(now - 5_000_000, now - 1)),
          "root.v.d0");
    }
    SealedFile corrupt = rot(files().get(0));
    assertThat(bringBack())
        .singleElement()
        .asString()
        .contains("NOT", Instant.ofEpochMilli(now - 5_000_000).toString(), "FORCE");
    assertThat(target().corrupt()).containsExactly(corrupt);

    List<Repaired> repaired = bringBack(true);
    assertThat(repaired).hasSize(1);
    assertThat(repaired.get(0).state()).isEqualTo(Repaired.State.DONE);
    assertThat(repaired.get(0).text()).contains("Lost: ", "1 points from the sender");
    assertThat(target().image().removals().ownLosses())
        .singleElement()
        .matches(loss -> loss.times().contains(now - 5_000_000) && !loss.times().contains(now));
    assertThat(cloud.points()).containsOnlyKeys("root.v.d0.s " + now);
  }

  /** Seen to fail: they stayed until the region was opened again. */
  @Test
  void rowsThatAreNotUsedDoNotStayStaged() throws Exception {
    run(1);
    edge.write(tablet("root.v.d0", 0, 100, 2), "root.v.d0");
    shipped();
    SealedFile corrupt = rot(files().get(0));
    AtomicLong nowMs = new AtomicLong();
    try (Repairs repairs = new Repairs(null, nowMs::get)) {
      assertThat(bring(repairs, "unknown", corrupt.end() + 1)).isEqualTo(Repaired.State.NOT);
      assertThat(target().stagingFolder()).isEmptyDirectory();
      assertThat(bring(repairs, "first", corrupt.end())).isEqualTo(Repaired.State.WAITS);
      assertThat(target().stagingFolder().resolve("first")).exists();
      nowMs.set(Duration.ofHours(2).toMillis());
      assertThat(bring(repairs, "unknown", corrupt.end() + 1)).isEqualTo(Repaired.State.NOT);
      assertThat(target().stagingFolder()).isEmptyDirectory();
      assertThat(bring(repairs, "first", corrupt.end())).isEqualTo(Repaired.State.WAITS);
      nowMs.addAndGet(Duration.ofHours(2).toMillis());
      assertThat(bring(repairs, "first", corrupt.end())).isEqualTo(Repaired.State.WAITS);
      assertThat(target().stagingFolder().resolve("first")).as("brought again").exists();
    }
  }

  /** Of one of the two regions that feed this one. */
  private Repaired.State bring(Repairs repairs, String stagedName, long end) throws Exception {
    Files.writeString(target().stagingFolder().resolve(stagedName), "rows");
    SealedFile file = target().corrupt().get(0);
    Source source = new Source(file.route().clusters().get(0), new UUID(0, 1));
    return repairs
        .bring(target(), new BroughtRows(end, file.crc32c(), source, stagedName, 0, false))
        .state();
  }

  @Test
  void aFileOfTheReceiversOwnRowsIsNotTheSendersToBringBack() throws Exception {
    run(1);
    edge.write(tablet("root.v.d0", 0, 100, 2), "root.v.d0");
    shipped();
    atCloud(row("root.v.own", "s", 1, 1));
    cloud.flush();
    SealedFile own =
        files().stream().filter(file -> file.route().isHere()).findFirst().orElseThrow();
    rot(own);
    assertThat(bringBack()).isEmpty();
    assertThat(own.path()).exists();
    assertThat(target().corrupt()).containsExactly(own);
  }

  @Test
  void pointsInTheTimesOfAnEarlierDeletionAreKeptAndCounted() throws Exception {
    run(1);
    edge.write(points("root.v.d0", 1, 10, 11), "root.v.d0");
    shipped();
    atCloud(new LogEntry.DeleteData(PipeSelection.ALL.patterns(), new TimeRange(10, 11)));
    edge.write(points("root.v.d0", 5, 0, 11, 99), "root.v.d0");
    edge.flush();
    await().atMost(PATIENCE).until(() -> cloud.points().size() == 3);
    cloud.flush();

    rot(files().stream().filter(file -> file.times().last() == 99).findFirst().orElseThrow());
    assertThat(bringBack())
        .singleElement()
        .asString()
        .contains("DONE", "2 points of the sender lie in times");
    assertThat(cloud.points()).isEqualTo(edge.points());
  }

  @Test
  void aCleanupThatTheSenderDoesNotReportStillStopsTheRepair() throws Exception {
    syncDeletions = false;
    run(1);
    edge.write(points("root.v.d0", 1, 10, 11), "root.v.d0");
    shipped();
    edge.write(
        new LogEntry.DeleteData(PipeSelection.ALL.patterns(), TimeRange.before(11)), "root.v.d0");
    rot(files().get(0));
    // The repair then ignores the edge's deletions, as version 0.5.0 does.
    syncDeletions = true;
    assertThat(bringBack()).extracting(Repaired::state).containsExactly(Repaired.State.NOT);
  }

  @Test
  void aScrubFindsAFileThatTheManifestDoesNotListYet() throws Exception {
    edge.write(points("root.v.d0", 1, 10, 11), "root.v.d0");
    edge.flush();
    run(1);

    assertThat(verify()).allMatch(report -> report.differences().isEmpty());
    try (RegionView view = target().view()) {
      rot(view.files().get(0));
    }
    assertThat(bringBack()).extracting(Repaired::state).containsExactly(Repaired.State.DONE);
    assertThat(cloud.points()).hasSize(2);
  }

  @Test
  void aTimeRangeConcernsOnlyTheCorruptFilesThatOverlapIt() throws Exception {
    run(1);
    edge.write(points("root.v.d0", 1, 10, 20), "root.v.d0");
    shipped();
    rot(files().get(0));
    VerifiedPipe later = verified(Long.MIN_VALUE).within(TimeRange.after(20));
    VerifiedPipe overlapping = verified(Long.MIN_VALUE).within(TimeRange.after(15));
    var repair = edge.verifier().corruptFileRepair(false, syncDeletions);

    assertThat(
            onEachRegionOfTheEdge(
                (region, database) -> edge.verifier().verify(later, region, database)))
        .allMatch(RegionReport::equal);
    onEachRegionOfTheEdge((region, database) -> repair.repair(later, region, database));
    assertThat(target().corrupt()).hasSize(1);
    onEachRegionOfTheEdge((region, database) -> repair.repair(overlapping, region, database));
    assertThat(verify()).allMatch(RegionReport::equal);
  }
}
