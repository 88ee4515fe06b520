package io.sluice.datanode.pipe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.entry.LogEntry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A pipe whose sink leads to a {@link FakeIotdb}, which listens on the port of the stopped cloud.
 */
@Tag("pipes")
class IotdbReceiverTest extends SelectingClusters {
  private FakeIotdb iotdb;

  @BeforeEach
  void replaceCloudByIotdb() throws Exception {
    cloud.stop();
    iotdb = new FakeIotdb(cloud.clientPort(), folder);
  }

  @AfterEach
  void stopIotdb() throws IOException {
    iotdb.close();
  }

  private static void soon(ThrowingRunnable check) {
    await()
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(20))
        .ignoreExceptions()
        .untilAsserted(check);
  }

  private FeedDetails feed(long pipe) {
    return edge.pipes().control().details(pipe).get(0);
  }

  private void awaitSameAsEdge() {
    soon(() -> assertThat(iotdb.store.points()).isEqualTo(edge.points()));
    awaitCaughtUp();
  }

  /** Starts pipe 1 and delivers a first file, after which new rows travel as tablets. */
  private void startWithHistory() throws Exception {
    write(edge, "a b", 1.25, 1, 2, 3);
    run(1);
    awaitSameAsEdge();
  }

  @Test
  void sendsHistoryAsAFileAndNewRowsAsTablets() throws Exception {
    startWithHistory();
    write(edge, "a b", 2.5, 5, 4, 5);
    awaitSameAsEdge();

    assertThat(iotdb.loadedVersions).containsExactly(4);
    assertThat(iotdb.store.pointsInMemory()).isEqualTo(4);
    assertThat(iotdb.logins).containsExactly("root/root");
    assertThat(feed(1).getIotdbVersion()).isEqualTo("2.0.7");
    assertThatThrownBy(this::verify).hasMessageContaining("need a Sluice receiver");
  }

  @Test
  void sendsAcknowledgedRowsAgainAfterIotdbHasLostThem() throws Exception {
    startWithHistory();
    write(edge, "a", 2.5, 4, 5);
    awaitSameAsEdge();

    iotdb.crash();

    awaitSameAsEdge();
  }

  @Test
  void continuesAfterARestartAtTheLastFileEvenIfRowsWereAcknowledged() throws Exception {
    startWithHistory();
    write(edge, "a", 2.5, 4, 5);
    awaitSameAsEdge();

    edge.stop();
    iotdb.crash();
    edge.start();

    awaitSameAsEdge();
    assertThat(iotdb.loadedVersions).hasSize(2);
  }

  @Test
  void theLastWriteWinsAcrossTabletsFilesAndDeletions() throws Exception {
    startWithHistory();
    write(edge, "a", 2.5, 1, 2);
    awaitSameAsEdge();
    edge.flush();
    write(edge, "a", 3.5, 1);
    soon(() -> assertThat(iotdb.loadedVersions).hasSize(2));
    awaitSameAsEdge();
    iotdb.store.flush();
    assertThat(iotdb.store.points()).isEqualTo(edge.points());

    delete(edge, "a", 2, 3);
    write(edge, "a", 4.5, 3);
    deleteSeries(edge, "b");
    awaitSameAsEdge();
  }

  @Test
  void appliesThePrefixAndTheSelectionWithIotdbsSpelling() throws Exception {
    scope =
        new PipeScope(
            selection(new TimeRange(2, 9), DEVICE + ".a*"),
            PathPrefix.parse("root.site.box-1"),
            false);
    write(edge, "a-1 b", 1.5, 1, 2, 3);
    run(1);
    awaitCaughtUp();
    delete(edge, "a-1", 3, 3);
    awaitCaughtUp();
    write(edge, "a-1 b", 2.5, 9, 10);
    awaitCaughtUp();

    String series = "root.site.`box-1`.line.d.`a-1` ";
    assertThat(iotdb.store.points()).isEqualTo(Map.of(series + 2, "1.5", series + 9, "2.5"));
  }

  @Test
  void sendsFilesOfVersion3ToIotdb1AndFallsBackToThemIfRowsAreRejected() throws Exception {
    iotdb.version = "1.3.3";
    iotdb.rejectsTablets = true;
    startWithHistory();
    write(edge, "a", 2.5, 4);
    awaitSameAsEdge();

    assertThat(iotdb.loadedVersions).containsExactly(3, 3);
  }

  @Test
  void aFileThatIotdbHasInsertedAsRowsIsDurableBeforeThePositionMoves() throws Exception {
    iotdb.insertsFilesAsRows = true;
    startWithHistory();
    write(edge, "a", 2.5, 4);
    delete(edge, "b", 1, 1);
    write(edge, "a", 3.5, 5);
    edge.flush();
    soon(() -> assertThat(iotdb.loadedVersions).hasSize(3));
    awaitSameAsEdge();

    iotdb.crash();

    awaitSameAsEdge();
  }

  @Test
  void sendsInOrderAndWarnsIfTheSinkWantsLiveRowsFirst() throws Exception {
    sinkOptions = sink -> sink.putToLinkAttributes("backlog_order", "live_first");
    startWithHistory();
    assertThat(feed(1).getCause()).contains("no effect because the receiver is IoTDB");
  }

  @Test
  void aBudgetInterruptsAFileEvenForPrioritySeries() throws Exception {
    sinkOptions =
        sink -> sink.setLinkAttributes(Map.of("byte_budget", "10kB/month", "priority", "root.**"));
    write(edge, "a b", 1.5, new Random(1).longs(40_000, 0, 1L << 40).sorted().toArray());
    run(1);
    soon(() -> assertThat(feed(1).getCause()).contains("sending is paused until"));
    await().during(Duration.ofSeconds(1)).atMost(PATIENCE).until(iotdb.loadedVersions::isEmpty);
    assertThat(edge.pipes().budgets().get("p1").usedBytes()).isLessThan(100_000);

    sinkOptions = sink -> {};
    operate(PipeOperation.START, 1);
    awaitSameAsEdge();
    assertThat(iotdb.logins).as("the file continued on its connection").hasSize(1);
  }

  @Test
  void neverSkipsARejectedFile() throws Exception {
    iotdb.rejectsFiles = true;
    write(edge, "a", 1.5, 1);
    run(1);
    soon(() -> assertThat(iotdb.rejectedFiles).hasValueGreaterThan(1));
    assertThat(feed(1).getCause()).contains("IoTDB rejected a file with status 1100");
    assertThat(feed(1).getPosition()).isLessThan(feed(1).getLastDataIndex());

    iotdb.rejectsFiles = false;
    awaitSameAsEdge();
  }

  @Test
  void quarantinesASeriesThatHasAnotherTypeInIotdb() throws Exception {
    iotdb.types.put(DEVICE + ".a", "INT32");
    write(edge, "a b", 1.5, 1);
    run(1);
    awaitCaughtUp();
    assertThat(iotdb.store.points()).containsOnlyKeys(DEVICE + ".b 1");
    assertThat(feed(1).getCause()).startsWith("CONFLICT");

    iotdb.types.clear();
    edge.retry(1);
    awaitSameAsEdge();
  }

  @Test
  void releasesTheDeletedPointsOfAQuarantinedSeries() throws Exception {
    syncDeletions = false;
    iotdb.types.put(DEVICE + ".a", "INT32");
    write(edge, "a b", 1.5, 1);
    run(1);
    awaitCaughtUp();
    edge.write(new LogEntry.DeleteSeries(List.of(PathPattern.parse(DEVICE + ".a"))), DEVICE);

    iotdb.types.clear();
    edge.retry(1);
    soon(() -> assertThat(iotdb.store.points()).containsOnlyKeys(DEVICE + ".a 1", DEVICE + ".b 1"));
    awaitCaughtUp();
  }

  @Test
  void needsTheStoredPasswordAndCompresses() throws Exception {
    byte[] key = PasswordKey.of("box", "secret").bytes().toArray();
    sinkOptions = sink -> sink.setUser("box").setPasswordKey(key).setCompression("zstd");
    write(edge, "a b c d e f g h", 1.5, 1);
    run(1);
    soon(
        () ->
            assertThat(feed(1).getCause())
                .contains("Run ALTER PIPESINK with user and password again"));

    sinkOptions = sinkOptions.andThen(sink -> sink.setPassword("secret".getBytes(UTF_8)));
    operate(PipeOperation.START, 1);
    awaitSameAsEdge();
    assertThat(iotdb.logins).containsOnly("box/secret");
    assertThat(iotdb.compressedRequests).hasPositiveValue();
  }

  @Test
  void changesFromIotdbToSluiceButNeverBack() throws Exception {
    startWithHistory();
    iotdb.logo = "";
    iotdb.crash();
    soon(() -> assertThat(feed(1).isSetIotdbVersion()).isFalse());
    iotdb.close();
    cloud.start();
    awaitEqual();
    awaitCaughtUp();

    cloud.stop();
    iotdb = new FakeIotdb(cloud.clientPort(), folder);
    soon(() -> assertThat(feed(1).getCause()).contains("the pipe has sent to a Sluice cluster"));
    assertThat(iotdb.logins).isEmpty();

    operate(PipeOperation.DROP, 1);
    soon(() -> assertThat(edge.untoldDrops()).isZero());
    run(2);
    awaitSameAsEdge();
  }
}
