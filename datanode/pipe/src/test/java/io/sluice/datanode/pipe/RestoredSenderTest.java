package io.sluice.datanode.pipe;

import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restored sender with SyncDelOp must not erase later points by repeating an old deletion. */
@Tag("pipes")
class RestoredSenderTest extends SelectingClusters {
  @Test
  @Tag("essential")
  void pointsThatWereSentAfterTheBackupStay() throws Exception {
    restoreAfterSendingAPoint();
  }

  private void restoreAfterSendingAPoint() throws Exception {
    sendRecreatedSeries();
    backUp();
    write(edge, "rpm", 1L, 6);
    assertAtCloud("rpm 5", "rpm 6");

    restoreAndWrite(7);

    assertAtCloud("rpm 5", "rpm 6", "rpm 7");
  }

  @Test
  void theyAlsoStayWhenALaterDeletionMakesThePipeStartOver() throws Exception {
    sendRecreatedSeries();
    backUp();
    write(edge, "rpm", 1L, 6);
    delete(edge, "rpm", 5, 5);
    assertAtCloud("rpm 6");

    restoreAndWrite(7);
    assertAtCloud("rpm 5", "rpm 6", "rpm 7");

    delete(edge, "rpm", 7, 7);
    assertAtCloud("rpm 5", "rpm 6");
  }

  @Test
  void theyAlsoStayWhenThePipeIsAlteredOrReplacedAfterARestartOfTheReceiver() throws Exception {
    restoreAfterSendingAPoint();
    cloud.flush();
    cloud.stop();
    cloud.start();

    alter(TimeRange.ALL, "root.line.*.temp");
    alter(TimeRange.ALL, "root.line.**");
    write(edge, "rpm", 1L, 8);
    assertAtCloud("rpm 5", "rpm 6", "rpm 7", "rpm 8");

    operate(PipeOperation.DROP, 1);
    await().atMost(PATIENCE).until(() -> line(cloud).image().checkpoints().isEmpty());
    scope = PipeScope.from(Long.MIN_VALUE);
    run(2);
    write(edge, "rpm", 1L, 9);
    assertAtCloud("rpm 5", "rpm 6", "rpm 7", "rpm 8", "rpm 9");
  }

  @Test
  void expiredPointsStayWhenEverythingIsSentAgain() throws Exception {
    long nowMs = WallClock.SYSTEM.nowMs();
    sendRecreatedSeries();
    edge.setTtl("root.line", Duration.ofDays(7).toMillis());
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              edge.confirmPipes();
              return line(edge).figures().files() == 0;
            });
    write(edge, "temp", 1L, nowMs);
    assertAtCloud("rpm 5", "temp " + nowMs);
    backUp();
    deleteSeries(edge, "temp");
    assertAtCloud("rpm 5");

    restoreAndWrite(nowMs);

    assertAtCloud("rpm 5", "temp " + nowMs, "rpm " + nowMs);
  }

  private void sendRecreatedSeries() throws Exception {
    run(1);
    write(edge, "rpm", 1L, 1);
    deleteSeries(edge, "rpm");
    write(edge, "rpm", 1L, 5);
    assertAtCloud("rpm 5");
  }

  private void backUp() throws Exception {
    long position = line(edge).image().lastDataIndex();
    await()
        .atMost(PATIENCE)
        .until(
            () ->
                line(cloud).image().checkpoints().values().stream()
                    .allMatch(checkpoint -> checkpoint.position() >= position));
    edge.backUp(folder.resolve("backup"));
  }

  private void restoreAndWrite(long time) throws Exception {
    edge.restore(folder.resolve("backup"));
    write(edge, "rpm", 1L, time);
  }
}
