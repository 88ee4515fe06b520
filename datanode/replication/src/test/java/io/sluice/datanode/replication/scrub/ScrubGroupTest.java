package io.sluice.datanode.replication.scrub;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.file.FlippedBit;
import io.sluice.common.net.NodeTls;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.replication.hosts.DirectPeers;
import io.sluice.datanode.replication.hosts.HostCluster;
import io.sluice.datanode.replication.hosts.HostNode;
import io.sluice.datanode.replication.hosts.RegionGroups;
import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.datanode.replication.replica.RegionReplica;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.StoredPoints;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.RegionScrub;
import io.sluice.storage.region.scrub.BackedUpFiles;
import io.sluice.storage.region.scrub.CorruptFileRegister;
import io.sluice.storage.region.scrub.NoIntactCopyException;
import io.sluice.storage.region.scrub.ScrubOptions;
import io.sluice.storage.region.scrub.ScrubReport;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.read.BlockChecksums;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.TsFileSealer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A bit flips in sealed files of three replicas, or of one that is alone. */
@Timeout(value = 600, unit = TimeUnit.SECONDS)
@Tag("replicas")
class ScrubGroupTest {
  private static final String DEVICE = "root.x.d";
  private static final int FILES = 4;

  @TempDir Path folder;
  private final UUID id = UUID.randomUUID();
  private final StoredPoints reader = StoredPoints.uncached();
  private final Map<String, Long> expected = new TreeMap<>();
  private final DirectPeers peers = new DirectPeers();
  private volatile BackedUpFiles backups = BackedUpFiles.NONE;
  private HostCluster cluster;
  private RegionGroups groups;

  @BeforeEach
  void start() throws Exception {
    FileTools tools =
        new FileTools(
            new TsFileSealer(SealOptions.DEFAULT),
            new TsFileMerger(SealOptions.DEFAULT),
            reader.files()::forget,
            (region, file, target) -> backups.copy(region, file, target));
    cluster =
        HostCluster.start(
            folder, 3, new HostNode.Setup(HostNode.small(64 << 20), peers, tools, NodeTls.OFF));
    groups = new RegionGroups(cluster);
  }

  @AfterEach
  void stop() {
    cluster.close();
    reader.close();
  }

  private void write(int... members) throws Exception {
    groups.create(id, members);
    for (int i = 0; i < FILES; i++) {
      for (int time = 0; time < 50; time++) {
        long value = 1_000L * i + time;
        LogEntry row = row(DEVICE, "s", 10 * i + time, value);
        groups.apply(id, leader -> leader.propose(row));
        expected.put(DEVICE + ".s " + (10 * i + time), value);
      }
      groups.apply(id, LocalRegion::flush);
    }
    await()
        .atMost(RegionGroups.PATIENCE)
        .until(
            () -> {
              for (int node : members) {
                if (files(node).size() < FILES) {
                  return false;
                }
              }
              return true;
            });
    for (int node : members) {
      assertHolds(node);
    }
  }

  private List<SealedFile> files(int node) {
    try (RegionView view = groups.replica(node, id).view()) {
      return view.files();
    }
  }

  private void assertHolds(int node) throws Exception {
    assertThat(reader.of(groups.replica(node, id)::view)).as("node %s", node).isEqualTo(expected);
  }

  /** By its checksum, although it was compared with it, and was whole, when it was read before. */
  private void assertReadFails(int node, SealedFile corrupt) {
    assertThatThrownBy(() -> reader.of(groups.replica(node, id)::view))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining(corrupt.path().toString())
        .hasMessageContaining("checksum");
  }

  private ScrubReport scrub(int node) throws Exception {
    RegionScrub scrubs = cluster.node(node).host.scrubs();
    long scrub = scrubs.begin(List.of(id));
    RegionScrub.Progress progress = scrubs.await(scrub, 1);
    while (!progress.done()) {
      progress = scrubs.await(scrub, 1_000);
    }
    return progress.reports().get(0);
  }

  @Test
  void aFlippedBitIsNamedAndTheFileHadFromAnotherReplica() throws Exception {
    write(1, 2, 3);
    for (int node = 1; node <= 3; node++) {
      SealedFile corrupt = files(node).get(1);
      FlippedBit.in(corrupt.path());
      ScrubReport report = scrub(node);
      assertThat(report.files()).isEqualTo(FILES);
      assertThat(report.corrupt()).hasSize(1);
      assertThat(report.corrupt().get(0).path()).isEqualTo(corrupt.path().toString());
      assertThat(report.corrupt().get(0).repaired()).isTrue();
      assertThat(corrupt.path()).doesNotExist();
      assertThat(files(node)).hasSize(FILES);
      assertHolds(node);
      assertThat(scrub(node).corrupt()).isEmpty();
      assertThat(cluster.node(node).host.scrubFigures().corrupt()).isZero();
    }
    // Replicas write the same bytes: each had no more than the one file.
    assertThat(peers.filesCopied).hasValue(3);
    int away = groups.awaitLeader(id);
    cluster.node(away).stop();
    cluster.startNode(away);
    groups.awaitEqual(id);
    assertHolds(away);
    assertThat(scrub(away).corrupt()).isEmpty();
  }

  @Test
  void aFileThatIsMissingIsHadFromAnotherReplicaToo() throws Exception {
    write(1, 2, 3);
    SealedFile corrupt = files(2).get(0);
    Files.delete(corrupt.path());
    assertThat(scrub(2).corrupt()).singleElement().matches(ScrubReport.Found::repaired);
    reader.files().forget(corrupt.path());
    assertHolds(2);
  }

  /** Seen to fail when a peer's bytes are not compared with its manifest. */
  @Test
  void aReplicaWhoseOwnIsCorruptGivesNothingAndTheThirdOneDoes() throws Exception {
    write(1, 2, 3);
    FlippedBit.in(files(1).get(2).path());
    FlippedBit.in(files(2).get(2).path());
    assertThat(scrub(1).corrupt()).singleElement().matches(ScrubReport.Found::repaired);
    assertHolds(1);
    FlippedBit.in(files(1).get(2).path());
    FlippedBit.in(files(3).get(2).path());
    ScrubReport report = scrub(2);
    assertThat(report.corrupt()).singleElement().matches(found -> !found.repaired());
    assertThat(report.corrupt().get(0).what()).contains("DataNode 1: ").contains("DataNode 3: ");
    assertReadFails(2, files(2).get(2));
  }

  /** Seen to fail when a corrupt file is given like any other. */
  @Test
  void aCorruptFileOfAReplicaThatIsAloneIsNamedAndGivenToNobody() throws Exception {
    write(1);
    SealedFile corrupt = files(1).get(1);
    FlippedBit.in(corrupt.path());
    ScrubReport report = scrub(1);
    assertThat(report.corrupt()).hasSize(1);
    assertThat(report.corrupt().get(0).what())
        .contains(corrupt.path().toString())
        .contains("no other replica");
    assertThat(cluster.node(1).host.scrubFigures().corrupt()).isEqualTo(1);
    assertReadFails(1, corrupt);
    try (DurableImage image = groups.replica(1, id).openImage()) {
      assertThat(image.entries())
          .extracting(DurableImage.Entry::name)
          .hasSize(FILES)
          .doesNotContain("files/" + corrupt.path().getFileName());
    }
  }

  @Test
  void aFileThatNoReplicaHasComesFromABackupOnceThatAnswers() throws Exception {
    write(1);
    SealedFile corrupt = files(1).get(1);
    byte[] intact = Files.readAllBytes(corrupt.path());
    FlippedBit.in(corrupt.path());

    backups =
        (region, file, target) -> {
          throw new IOException("the store is down");
        };
    assertThat(scrub(1).corrupt().get(0).what()).contains("not repaired", "the store is down");
    backups = backupWith(new byte[intact.length]);
    assertThat(scrub(1).corrupt()).noneMatch(ScrubReport.Found::repaired);

    backups = backupWith(intact);
    scrub(1);
    assertThat(corrupt.path()).doesNotExist();
    assertThat(cluster.node(1).host.scrubFigures().corrupt()).isZero();
    cluster.node(1).stop();
    cluster.startNode(1);
    groups.awaitLeader(id);
    assertHolds(1);
  }

  @Test
  void aDamagedCopyOfOneFileDoesNotStopTheRepairOfAnother() throws Exception {
    write(1);
    SealedFile lost = files(1).get(0);
    BackedUpFiles ofSecond = backupWith(Files.readAllBytes(files(1).get(1).path()));
    FlippedBit.in(lost.path());
    FlippedBit.in(files(1).get(1).path());
    backups =
        (region, file, target) -> {
          if (file.equals(lost)) {
            throw new NoIntactCopyException("damaged too");
          }
          return ofSecond.copy(region, file, target);
        };

    assertThat(scrub(1).corrupt())
        .extracting(ScrubReport.Found::repaired)
        .containsExactly(false, true);
  }

  @Test
  void aFileThatKeepsDisappearingReturnsEachTimeAlsoAtAStart() throws Exception {
    write(1);
    backups = backupWith(Files.readAllBytes(files(1).get(1).path()));

    for (int round = 0; round < 2; round++) {
      Files.delete(files(1).get(1).path());
      scrub(1);
      assertHolds(1);
    }

    Path file = files(1).get(1).path();
    cluster.node(1).stop();
    Files.write(file, new byte[1]);
    reader.files().forget(file);
    cluster.startNode(1);
    groups.awaitLeader(id);
    assertHolds(1);
  }

  private static BackedUpFiles backupWith(byte[] content) {
    return (region, file, target) -> {
      Files.write(target, content);
      return 7;
    };
  }

  @Test
  void theBackupsAreSearchedOnceADayForAFileThatTheyLack() throws Exception {
    write(1);
    FlippedBit.in(files(1).get(1).path());
    long[] nowMs = {1_000};
    var searches = new AtomicInteger();
    Scrubber scrubber = scrubber(1, folder.resolve("place"), nowMs, new long[1]);
    backups =
        (region, file, target) -> {
          searches.incrementAndGet();
          throw new NoIntactCopyException();
        };

    for (int minutes = 0; minutes < 36 * 60; minutes += 10) {
      nowMs[0] += 600_000;
      scrubber.step();
      scrubber.step();
    }

    assertThat(searches).hasValue(2);
  }

  @Test
  void whatAReaderFindsCorruptIsRepairedWithoutBeingAsked() throws Exception {
    write(1, 2, 3);
    SealedFile corrupt = files(3).get(0);
    FlippedBit.in(corrupt.path());
    reader.files().forget(corrupt.path());
    reader.files().reportDamageTo(cluster.node(3).host::suspect);
    assertReadFails(3, corrupt);
    await().atMost(RegionGroups.PATIENCE).until(() -> !Files.exists(corrupt.path()));
    assertHolds(3);
  }

  @Test
  void theBackgroundGoesOnWhereItWasAndFindsWhatNobodyAskedFor() throws Exception {
    write(1, 2, 3);
    SealedFile corrupt = files(2).get(2);
    FlippedBit.in(corrupt.path());
    Path place = folder.resolve("place");
    long[] nowMs = {1_000};
    long[] restedMs = {0};
    Scrubber first = scrubber(2, place, nowMs, restedMs);
    assertThat(first.step()).isPositive();
    nowMs[0] = 20_000;
    assertThat(first.step()).isZero();
    assertThat(first.step()).isZero();
    nowMs[0] += 60_000;
    // Another process, which reads the place: two files were looked at, of which one is known.
    Scrubber second = scrubber(2, place, nowMs, restedMs);
    while (second.figures().repaired() == 0) {
      second.step();
    }
    assertThat(corrupt.path()).doesNotExist();
    while (second.step() == 0) {
      assertThat(second.figures().files()).isLessThanOrEqualTo(FILES);
    }
    assertThat(restedMs[0]).isPositive();
    assertHolds(2);
  }

  @Test
  void anAutomaticRateKeepsTheIntervalAndALimitThatDoesNotIsReported() throws Exception {
    groups.create(id, 1);
    for (int i = 0; i < 2; i++) {
      LogEntry rows = Writes.tablet(DEVICE, 100_000L * i, 50_000, 8);
      groups.apply(id, leader -> leader.propose(rows));
      groups.apply(id, LocalRegion::flush);
    }
    await().atMost(RegionGroups.PATIENCE).until(() -> files(1).size() == 2);
    Path checksums = BlockChecksums.pathOf(files(1).get(0).path());
    Files.delete(checksums);
    long[] nowMs = {0};
    Scrubber scrubber = scrubber(1, folder.resolve("place"), nowMs, nowMs);
    scrubber.pace(new ScrubOptions(100, ScrubOptions.AUTOMATIC));
    scrubber.step();

    nowMs[0] = 100;
    scrubber.step();
    scrubber.step();
    assertThat(scrubber.figures().files()).isEqualTo(2);
    assertThat(nowMs[0] - 100).isBetween(40L, 50L);
    assertThat(scrubber.figures().overdueMs()).isZero();
    assertThat(checksums).exists();
    scrubber.step();

    scrubber.pace(new ScrubOptions(100, 8 << 20));
    nowMs[0] = 1_000;
    scrubber.step();
    scrubber.step();
    assertThat(scrubber.figures().overdueMs()).isPositive().isEqualTo(nowMs[0] - 1_100);
    scrubber.step();
    assertThat(scrubber.figures().overdueMs()).isZero();
  }

  private Scrubber scrubber(int node, Path place, long[] nowMs, long[] restedMs) {
    RegionReplica replica = (RegionReplica) groups.replica(node, id);
    CorruptFileRegister corrupt = new CorruptFileRegister();
    Scrubber scrubber =
        new Scrubber(
            () -> List.of(replica),
            region -> false,
            corrupt,
            new FileRepair(peers.of(cluster, node), corrupt, reader.files()::forget),
            (region, file, target) -> backups.copy(region, file, target),
            reader.files()::forget,
            new ScrubCheckpoint(place),
            new Scrubber.Times(() -> nowMs[0], () -> nowMs[0], ms -> restedMs[0] += ms));
    scrubber.pace(new ScrubOptions(10_000, 1_024));
    return scrubber;
  }
}
