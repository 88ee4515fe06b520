package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static io.sluice.storage.region.Writes.spec;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.compact.ExpiryPlan;
import io.sluice.storage.region.compact.PipeFloor;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A database with a TTL at the sender's end, none at the receiver's. */
@Tag("pipes")
@Tag("essential")
class ExpiryThroughPipeTest extends ConnectedClusters {
  private static final long HOUR_MS = 3_600_000;
  private static final String DATABASE = "root.vehicle";
  private static final String DEVICE = "root.vehicle.d0";

  private final long nowMs = WallClock.SYSTEM.nowMs();

  ExpiryThroughPipeTest() {
    super(1, 2);
  }

  private void write(long agoMs) throws Exception {
    edge.write(row(DEVICE, "s", nowMs - agoMs, agoMs), DEVICE);
  }

  private String ago(long agoMs) {
    return DEVICE + ".s " + (nowMs - agoMs);
  }

  private void awaitAtCloud(String... points) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(cloud.points()).containsOnlyKeys(points));
  }

  private void awaitNothingLeft() {
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(edge.pipes().reports())
                    .isNotEmpty()
                    .allMatch(report -> report.caughtUp() && report.backlog().files() == 0));
  }

  /** Fails if files are sent from the pipe's start time on, and if reads include expired points. */
  @Test
  void pointsThatExpiredBeforeThePipeAreNotSentButAllLaterWritesAre() throws Exception {
    write(5 * HOUR_MS);
    write(4 * HOUR_MS);
    edge.flush();
    write(3 * HOUR_MS);
    write(1_000);
    edge.setTtl(DATABASE, 2 * HOUR_MS);
    assertThat(edge.points()).containsOnlyKeys(ago(1_000));
    run(1);
    awaitAtCloud(ago(1_000));
    awaitNothingLeft();
    write(4 * HOUR_MS + 1);
    write(HOUR_MS);
    write(0);
    awaitAtCloud(ago(1_000), ago(4 * HOUR_MS + 1), ago(HOUR_MS), ago(0));
    awaitNothingLeft();
    edge.setTtl(DATABASE, 1);
    assertThat(edge.points()).isEmpty();
    assertThat(cloud.points()).hasSize(4);
  }

  /** The pipe does not go back to points that it has skipped, but a new pipe sends them. */
  @Test
  void aTimeToLiveThatIsUnsetBringsPointsBackButNotThePipe() throws Exception {
    write(3 * HOUR_MS);
    write(1_000);
    edge.flush();
    edge.setTtl(DATABASE, 2 * HOUR_MS);
    run(1);
    awaitAtCloud(ago(1_000));
    awaitNothingLeft();
    edge.setTtl(DATABASE, 0);
    assertThat(edge.points()).containsOnlyKeys(ago(3 * HOUR_MS), ago(1_000));
    write(5 * HOUR_MS);
    awaitAtCloud(ago(1_000), ago(5 * HOUR_MS));
    awaitNothingLeft();
    operate(PipeOperation.DROP, 1);
    run(2);
    awaitAtCloud(ago(1_000), ago(3 * HOUR_MS), ago(5 * HOUR_MS));
  }

  @Test
  void quarantinedPointsOutliveTheTtlAndAreSentByRetry() throws Exception {
    String other = "root.vehicle.other";
    List<SeriesSpec> anotherType = List.of(spec("s", TSDataType.BOOLEAN));
    cloud.write(
        new LogEntry.InsertRows(
            List.of(new LogEntry.Row(DEVICE, false, 1, anotherType, List.of(true)))),
        DEVICE);
    write(3 * HOUR_MS);
    edge.flush();
    write(1_000);
    edge.flush();
    run(1);
    await().atMost(PATIENCE).until(() -> edge.held(1).size() == 1);
    awaitNothingLeft();
    edge.setTtl(DATABASE, 2 * HOUR_MS);
    assertThat(removableFiles()).isZero();
    for (LocalRegion region : cloud.regions()) {
      region.propose(new LogEntry.DeleteSeries(List.of(PathPattern.parse(DEVICE + ".s")))).get();
    }
    edge.retry(1);
    awaitAtCloud(ago(3 * HOUR_MS), ago(1_000));
    edge.write(row(other, "s", nowMs, 1), other);
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(cloud.points())
                    .containsOnlyKeys(ago(3 * HOUR_MS), ago(1_000), other + ".s " + nowMs));
    awaitNothingLeft();
  }

  @Test
  void pointsThatExpireDuringAnOutageAreSentAndThenRemoved() throws Exception {
    write(5 * HOUR_MS);
    edge.setTtl(DATABASE, 4 * HOUR_MS);
    cloud.stop();
    run(1);
    write(3 * HOUR_MS);
    edge.flush();
    edge.setTtl(DATABASE, HOUR_MS);
    assertThat(removableFiles()).isZero();
    edge.stop();
    edge.start();

    cloud.start();

    awaitAtCloud(ago(3 * HOUR_MS));
    awaitNothingLeft();
    edge.confirmPipes();
    await().atMost(PATIENCE).until(() -> edge.regions().get(0).figures().files() == 0);
  }

  @Test
  void nodeThatMissedTheCreationOfThePipeSkipsNothing() throws Exception {
    write(3 * HOUR_MS);
    edge.flush();
    edge.setTtl(DATABASE, HOUR_MS);

    operate(PipeOperation.START, 1);

    awaitAtCloud(ago(3 * HOUR_MS));
  }

  @Test
  void fullDiskDropsOnlyExpiredFilesAndRecordsTheLoss() throws Exception {
    operate(PipeOperation.CREATE, 1);
    write(1_000);
    edge.flush();
    write(3 * HOUR_MS);
    edge.flush();
    edge.setTtl(DATABASE, HOUR_MS);
    edge.confirmPipes();

    edge.pipes().backlog().dropFor(() -> 1 << 30);

    await().atMost(PATIENCE).until(() -> edge.regions().get(0).figures().files() == 1);
    assertThat(edge.held(1))
        .singleElement()
        .matches(QuarantinedRange::dropped)
        .extracting(QuarantinedRange::times)
        .isEqualTo(new TimeRange(nowMs - 3 * HOUR_MS, nowMs - 3 * HOUR_MS));
    operate(PipeOperation.START, 1);
    awaitAtCloud(ago(1_000));
  }

  /** The number of files that the edge's leader would remove now because they have expired. */
  private int removableFiles() {
    edge.confirmPipes();
    LocalRegion region = edge.regions().get(0);
    List<PipeFloor> floors = edge.pipes().floors().of(region.id()).orElseThrow();
    long cutoffMs = edge.expiry.firstTime(DATABASE);
    long last = ExpiryPlan.lastUnneeded(region.image(), floors, Long.MAX_VALUE);
    return ExpiryPlan.expired(region.image().files(), cutoffMs, last).size();
  }
}
