package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.request.PendingResendRequest;
import io.sluice.datanode.verify.CorruptFileRepair;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SelectionStep;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import io.sluice.sync.sender.port.Wanted;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** ALTER PIPE: the histories in which a changed selection could lose or expose points. */
@Tag("pipes")
class AlteredSelectionTest extends SelectingClusters {
  private static final String TEMP = "root.line.*.temp";
  private static final String RPM = "root.line.*.rpm";

  private void select(TimeRange times, String... patterns) {
    scope = scope.with(selection(times, patterns));
  }

  @Test
  void wideningSendsTheAddedHistoryAndKeepsCorrections() throws Exception {
    select(new TimeRange(10, 19), TEMP);
    write(edge, "temp rpm secret", 1L, 4, 5, 10, 20, 30);
    run(1);
    assertAtCloud("temp 10");
    write(cloud, "temp", 99L, 10);

    alter(new TimeRange(5, 29), TEMP, RPM);
    assertThat(verify().differences()).singleElement().matches(row -> row.changed() == 1);
    write(edge, "rpm secret", 2L, 21);
    assertAtCloud("temp 5", "temp 10", "temp 20", "rpm 5", "rpm 10", "rpm 20", "rpm 21");
    assertThat(cloud.points()).containsEntry(DEVICE + ".temp 10", "99");
  }

  @Test
  void narrowingAppliesToTheBacklogAndARestartLosesNoStep() throws Exception {
    write(edge, "temp rpm secret", 1L, 1);
    operate(PipeOperation.CREATE, 1);
    alter(TimeRange.ALL, TEMP);
    write(edge, "temp rpm secret", 1L, 2);
    alter(TimeRange.ALL, TEMP, RPM);
    edge.flush();
    edge.stop();
    edge.start();
    operate(PipeOperation.START, 1);
    assertAtCloud("temp 1", "temp 2", "rpm 1", "rpm 2");
  }

  @Test
  void aSeriesThatIsSelectedAgainGetsTheDeletionsThatItMissed() throws Exception {
    run(1);
    write(edge, "temp rpm", 1L, 1, 2, 3);
    assertAtCloud("temp 1", "temp 2", "temp 3", "rpm 1", "rpm 2", "rpm 3");
    alter(TimeRange.ALL, TEMP);
    delete(edge, "*", 1, 2);
    write(edge, "temp rpm", 2L, 2);
    assertAtCloud("temp 2", "temp 3", "rpm 1", "rpm 2", "rpm 3");
    assertThat(cloud.points()).containsEntry(DEVICE + ".rpm 2", "1");

    alter(TimeRange.ALL, TEMP, RPM);
    assertAtCloud("temp 2", "temp 3", "rpm 2", "rpm 3");
    assertThat(cloud.points()).isEqualTo(edge.points());
  }

  @Test
  void aSeriesThatOnlyAnEarlierPipeSentGetsItsDeletionsAndTheResendIsReported() throws Exception {
    run(1);
    write(edge, "temp rpm", 1L, 1, 2);
    assertAtCloud("temp 1", "temp 2", "rpm 1", "rpm 2");
    operate(PipeOperation.DROP, 1);
    await().atMost(PATIENCE).until(() -> line(cloud).image().checkpoints().isEmpty());
    select(TimeRange.ALL, TEMP);
    run(2);
    delete(edge, "rpm", 1, 1);
    awaitCaughtUp();
    assertThat(pendingResend()).isZero();

    long positionBefore = line(edge).image().lastDataIndex();
    scope = scope.alteredTo(selection(TimeRange.ALL, TEMP, RPM));
    assertThat(pendingResend()).isGreaterThan(positionBefore);
    operate(PipeOperation.ALTER, 2);
    write(edge, "temp", 1L, 3);

    assertAtCloud("temp 1", "temp 2", "temp 3", "rpm 2");
    List<SelectionStep> steps = line(edge).image().quarantine().selectionSteps(2);
    assertThat(pendingResend()).isEqualTo(steps.get(steps.size() - 1).index());
  }

  private long pendingResend() throws Exception {
    return edge.clusterRegions
        .regionForWriting(DEVICE)
        .ask(new PendingResendRequest(2, scope.revision(), true));
  }

  @Test
  void aFileWithRowsOfAnEarlierPipeIsRestoredOnlyByForce() throws Exception {
    run(1);
    write(edge, "temp rpm", 1L, 1, 2);
    assertAtCloud("temp 1", "temp 2", "rpm 1", "rpm 2");
    select(TimeRange.ALL, TEMP);
    assertNotRestored(corruptAndRestore());
    select(new TimeRange(2, 9), "root.**");
    assertNotRestored(restore());

    select(TimeRange.ALL, TEMP);
    edge.verifier()
        .corruptFileRepair(true, syncDeletions)
        .repair(verified(), edge.clusterRegions.regionForWriting(DEVICE), "root.line");
    assertAtCloud("temp 1", "temp 2");
  }

  private static void assertNotRestored(List<CorruptFileRepair.Outcome> outcomes) {
    assertThat(outcomes).singleElement().matches(one -> one.repaired().text().contains("FORCE"));
  }

  @Test
  void aRepeatedDeletionSparesPointsThatOnlyTheCloudStillHas() throws Exception {
    run(1);
    write(edge, "rpm", 1L, 1);
    deleteSeries(edge, "rpm");
    write(edge, "rpm", 1L, 5);
    assertAtCloud("rpm 5");
    alter(TimeRange.ALL, TEMP);
    edge.setTtl("root.line", Duration.ofDays(7).toMillis());
    await()
        .atMost(PATIENCE)
        .until(
            () -> {
              edge.confirmPipes();
              return line(edge).figures().files() == 0;
            });
    alter(TimeRange.ALL, TEMP, RPM);
    assertAtCloud("rpm 5");
  }

  @Test
  void anAddedDatabaseIsSentWithoutWhatWasDeletedBefore() throws Exception {
    syncDeletions = false;
    select(TimeRange.ALL, "root.lab.**");
    operate(PipeOperation.CREATE, 1);
    write(edge, "temp rpm", 1L, 1, 2);
    delete(edge, "temp", 1, 1);
    alter(TimeRange.ALL, TEMP);
    await()
        .atMost(PATIENCE)
        .until(() -> !line(edge).image().quarantine().selectionSteps(1).isEmpty());
    write(edge, "temp", 1L, 3);
    delete(edge, "temp", 1, 3);
    operate(PipeOperation.START, 1);
    assertAtCloud("temp 2", "temp 3");
  }

  @Test
  void afterNarrowingNeitherARestoreNorAnOutdatedNodeUsesTheWrongSelection() throws Exception {
    PipeScope outdated = scope;
    run(1);
    write(edge, "temp rpm", 1L, 1);
    assertAtCloud("temp 1", "rpm 1");
    alter(TimeRange.ALL, TEMP);
    assertThat(corruptAndRestore())
        .singleElement()
        .matches(outcome -> outcome.repaired().state() == Repaired.State.NOT);
    awaitCaughtUp();
    Wanted wanted = new Wanted(1, outdated, true, UUID.randomUUID());
    assertThatThrownBy(() -> edge.source(line(edge)).openNextAfter(0, wanted))
        .hasMessageContaining("has not received the new selection");

    alter(TimeRange.ALL, "root.line.**");
    assertThat(restore())
        .singleElement()
        .matches(outcome -> outcome.repaired().state() == Repaired.State.DONE);
    assertAtCloud("temp 1", "rpm 1");
  }

  @Test
  void anAddedSeriesBringsItsTags() throws Exception {
    scope = new PipeScope(selection(TimeRange.ALL, TEMP), PathPrefix.NONE, true);
    write(edge, "temp rpm", 1L, 1);
    SeriesKey temp = new SeriesKey(DEVICE, "temp");
    SeriesKey rpm = new SeriesKey(DEVICE, "rpm");
    for (SeriesKey key : List.of(rpm, temp)) {
      edge.write(
          new LogEntry.AlterSeries(key, new PropertyChange.AddTags(Map.of("line", "4"))), DEVICE);
    }
    run(1);
    awaitTagAtCloud(temp);
    assertThat(line(cloud).image().series(rpm)).isEmpty();
    alter(TimeRange.ALL, TEMP, RPM);
    awaitTagAtCloud(rpm);
  }

  private void awaitTagAtCloud(SeriesKey key) {
    awaitCaughtUp();
    await()
        .atMost(PATIENCE)
        .until(
            () ->
                line(cloud)
                    .image()
                    .series(key)
                    .filter(info -> !info.properties().isEmpty())
                    .isPresent());
  }
}
