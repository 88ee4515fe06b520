package io.sluice.datanode.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.Writes;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pipe sends exactly its selection, on every path by which data can leave the edge. */
@Tag("pipes")
class SelectionTest extends SelectingClusters {
  private void selectTemp(long first, long last) {
    scope = scope.with(selection(new TimeRange(first, last), "root.line.*.temp"));
  }

  private void assertNoFileAtCloudNames(String text) throws Exception {
    cloud.flush();
    assertThat(line(cloud).image().files()).isNotEmpty();
    for (SealedFile file : line(cloud).image().files()) {
      assertThat(Files.readString(file.path(), StandardCharsets.ISO_8859_1)).doesNotContain(text);
    }
  }

  @Test
  void filesRepairsAndRestoresContainOnlySelectedPoints() throws Exception {
    write(edge, "temp secret", 1L, 9, 10, 19, 20);
    write(edge, "secret", 1L, 15);
    edge.write(Writes.row("root.line.plain", "secret", 12, 1L), DEVICE);
    selectTemp(10, 19);
    edge.flush();
    run(1);
    assertAtCloud("temp 10", "temp 19");
    assertNoFileAtCloudNames("secret");
    try (OpenTsFile file = OpenTsFile.open(line(cloud).image().files().get(0).path())) {
      assertThat(DeviceIndex.read(file, file.devices().get(0)).times())
          .as("no row for the time at which only the excluded series has a value")
          .extracting(chunk -> chunk.getStatistics().getCount())
          .containsExactly(2);
    }
    assertThat(verify().equal()).isTrue();

    assertThat(corruptAndRestore())
        .extracting(outcome -> outcome.repaired().state())
        .containsExactly(Repaired.State.DONE);
    assertAtCloud("temp 10", "temp 19");

    delete(cloud, "temp", 0, 100);
    edge.verifier().repair(verified(), edge.clusterRegions.regionForWriting(DEVICE), "root.line");
    assertAtCloud("temp 10", "temp 19");
    assertNoFileAtCloudNames("secret");
  }

  @Test
  void aReleasedSeriesIsSentWithinTheSelectedTimes() throws Exception {
    write(cloud, "temp", 0.5, 1);
    // A DOUBLE cannot represent this value.
    write(edge, "temp secret", Long.MAX_VALUE, 9, 10, 20);
    selectTemp(10, 19);
    run(1);
    assertAtCloud("temp 1");
    deleteSeries(cloud, "temp");
    edge.retry(1);
    assertAtCloud("temp 10");
  }

  @Test
  void deletionsAreClippedToTheSelection() throws Exception {
    run(1);
    write(edge, "temp", 1L, 1);
    deleteSeries(edge, "temp");
    write(edge, "temp secret", 1L, 9, 10, 20);
    assertAtCloud("temp 9", "temp 10", "temp 20", "secret 9", "secret 10", "secret 20");
    operate(PipeOperation.DROP, 1);
    await().atMost(PATIENCE).until(() -> edge.untoldDrops() == 0);

    // The new pipe repeats the old deletion, and cannot send the times 9 and 20 again.
    selectTemp(10, 19);
    run(2);
    assertAtCloud("temp 9", "temp 10", "temp 20", "secret 9", "secret 10", "secret 20");
    delete(edge, "*", 0, 100);
    assertAtCloud("temp 9", "temp 20", "secret 9", "secret 10", "secret 20");
    deleteSeries(edge, "*");
    assertAtCloud("secret 9", "secret 10", "secret 20");
  }

  @Test
  void anExcludedDatabaseIsNotCreatedAndNothingIsRetainedForIt() throws Exception {
    edge.write(Writes.row("root.lab.d", "temp", 1, 1L), "root.lab.d");
    write(edge, "temp", 1L, 1);
    edge.flush();
    selectTemp(0, 100);
    operate(PipeOperation.CREATE, 1);
    LocalRegion lab = regionOf(edge, "root.lab");
    edge.confirmPipes();
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(edge.pipes().floors().of(lab.id())).hasValue(List.of()));
    assertThat(edge.pipes().floors().of(line(edge).id()).orElseThrow()).hasSize(1);
    assertThat(edge.pipes().control().past(lab, lab.durableIndex())).containsExactly(1L);

    operate(PipeOperation.START, 1);
    assertAtCloud("temp 1");
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(edge.pipes().backlog().bytes()).containsEntry("p1", 0L));
    assertThat(edge.pipes().reports()).hasSize(1);
    assertThat(cloud.regions()).extracting(LocalRegion::database).containsExactly("root.line");
  }
}
