package io.sluice.datanode.pipe;

import static io.sluice.storage.region.Writes.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeOperation;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Deletions forwarded from cluster to cluster: in a chain A to B to C, both ways between A and B,
 * and in a ring of three.
 */
@Tag("pipes")
class PassedOnDeletionTest {
  private static final Duration PATIENCE = Duration.ofSeconds(90);

  @TempDir Path folder;
  private PipeNode a;
  private PipeNode b;
  private PipeNode c;
  private final List<InProcessCluster<PipeNode>> clusters = new ArrayList<>();
  private long changes;

  @BeforeEach
  void start() throws Exception {
    a = startCluster("a", 1);
    b = startCluster("b", 2);
    c = startCluster("c", 2);
  }

  @AfterEach
  void stop() {
    clusters.forEach(InProcessCluster::close);
  }

  private PipeNode startCluster(String name, int regions) throws Exception {
    InProcessCluster<PipeNode> started =
        InProcessCluster.start(folder.resolve(name), 1, PipeNode.factory(regions));
    clusters.add(started);
    return started.node(1);
  }

  private void pipe(PipeNode from, PipeNode to) throws Exception {
    from.pipes().control().operate(PipeOperation.START, pipeTo(to, 1, PipeStatus.RUNNING));
  }

  private PipeInfo pipeTo(PipeNode to, long number, PipeStatus status) {
    PipeSinkInfo sink = new PipeSinkInfo("s", "IoTDB", "127.0.0.1", to.clientPort(), 0);
    return new PipeInfo("p", number, sink, 5_000, Long.MIN_VALUE, true, status)
        .setChangedAt(++changes);
  }

  private static void delete(PipeNode node, LogEntry deletion) throws Exception {
    for (LocalRegion region : node.regions()) {
      region.propose(deletion).get();
    }
  }

  private static void awaitPoints(PipeNode node, String... points) {
    await()
        .atMost(PATIENCE)
        .untilAsserted(() -> assertThat(node.points().keySet()).containsExactlyInAnyOrder(points));
  }

  /**
   * Fails with each of these bugs: the deletion is not forwarded by B; B forwards one that would
   * also delete its own rows.
   */
  @Test
  void whatAHasDeletedGoesAtBAndAtCAndWhatBWroteStays() throws Exception {
    pipe(a, b);
    pipe(b, c);
    for (String device : List.of("root.x.alone", "root.x.gone", "root.x.shared")) {
      a.write(row(device, "s", 1, 1), device);
      a.write(row(device, "s", 2, 2), device);
    }
    b.write(row("root.x.shared", "s", 3, 3), "root.x.shared");
    String[] all = {
      "root.x.alone.s 1",
      "root.x.alone.s 2",
      "root.x.gone.s 1",
      "root.x.gone.s 2",
      "root.x.shared.s 1",
      "root.x.shared.s 2",
      "root.x.shared.s 3"
    };
    awaitPoints(b, all);
    awaitPoints(c, all);
    c.write(row("root.x.gone", "own", 9, 9), "root.x.gone");
    delete(a, new LogEntry.DeleteSeries(List.of(PathPattern.parse("root.x.gone.**"))));
    TimeRange first = new TimeRange(1, 1);
    delete(a, new LogEntry.DeleteData(List.of(PathPattern.parse("root.x.alone.s")), first));
    TimeRange everything = new TimeRange(0, 9);
    delete(a, new LogEntry.DeleteData(List.of(PathPattern.parse("root.x.shared.s")), everything));
    a.write(row("root.x.alone", "s", 5, 5), "root.x.alone");
    awaitPoints(b, "root.x.alone.s 2", "root.x.alone.s 5", "root.x.shared.s 3");
    awaitPoints(
        c, "root.x.alone.s 2", "root.x.alone.s 5", "root.x.gone.own 9", "root.x.shared.s 3");
  }

  /**
   * Every row comes to every cluster, none comes back, and a deletion goes the same way. Fails with
   * this bug: rows circulate forever.
   */
  @Test
  void aroundARingRowsEndBeforeTheirOwnCluster() throws Exception {
    pipe(a, b);
    pipe(b, c);
    pipe(c, a);
    a.write(row("root.x.d", "s", 1, 1), "root.x.d");
    b.write(row("root.x.d", "s", 2, 2), "root.x.d");
    c.write(row("root.x.d", "s", 3, 3), "root.x.d");
    for (PipeNode one : List.of(a, b, c)) {
      awaitPoints(one, "root.x.d.s 1", "root.x.d.s 2", "root.x.d.s 3");
    }
    TimeRange all = new TimeRange(0, 9);
    delete(a, new LogEntry.DeleteData(List.of(PathPattern.parse("root.x.d.s")), all));
    awaitPoints(a);
    // C's row came to B by way of A.
    awaitPoints(b, "root.x.d.s 2");
    awaitPoints(c, "root.x.d.s 2", "root.x.d.s 3");
    a.write(row("root.x.d", "s", 4, 4), "root.x.d");
    awaitPoints(c, "root.x.d.s 2", "root.x.d.s 3", "root.x.d.s 4");
    await()
        .during(Duration.ofSeconds(3))
        .atMost(PATIENCE)
        .untilAsserted(
            () -> {
              for (PipeNode one : List.of(a, b, c)) {
                one.flush();
                assertThat(loaded(one)).as("a file for each route and range").isEqualTo(came(one));
              }
            });
  }

  /** One file from each of the other two clusters, and one more from A. */
  private long came(PipeNode node) {
    return node == a ? 2 : 3;
  }

  private static long loaded(PipeNode node) {
    long loaded = 0;
    for (LocalRegion region : node.regions()) {
      try (RegionView view = region.view()) {
        loaded += view.files().stream().filter(SealedFile::loaded).count();
      }
    }
    return loaded;
  }

  /** Fails with this bug: it goes back to where it came from. */
  @Test
  void bothWaysItEndsWhereItCameFrom() throws Exception {
    pipe(a, b);
    pipe(b, a);
    a.write(row("root.x.d", "s", 1, 1), "root.x.d");
    awaitPoints(b, "root.x.d.s 1");
    TimeRange first = new TimeRange(1, 1);
    delete(a, new LogEntry.DeleteData(List.of(PathPattern.parse("root.x.d.s")), first));
    awaitPoints(b);
    a.write(row("root.x.d", "s", 2, 2), "root.x.d");
    b.write(row("root.x.e", "s", 3, 3), "root.x.e");
    awaitPoints(a, "root.x.d.s 2", "root.x.e.s 3");
    awaitPoints(b, "root.x.d.s 2", "root.x.e.s 3");
    for (LocalRegion region : a.regions()) {
      try (RegionView view = region.view()) {
        assertThat(view.hidden(new SeriesKey("root.x.d", "s")))
            .as("its own alone")
            .allMatch(hidden -> hidden.route().isHere());
      }
    }
  }

  @Test
  @Tag("essential")
  void deletionsFindThePointsThatARelayHasSentAsHistory() throws Exception {
    pipe(a, b);
    pipe(b, c);
    String device = "root.x.d";
    b.write(row(device, "s", 1, 7), device);
    a.write(row(device, "s", 2, 1), device);
    a.write(row(device, "s", 3, 1), device);
    awaitPoints(c, "root.x.d.s 1", "root.x.d.s 2", "root.x.d.s 3");
    b.write(row(device, "s", 3, 7), device);
    await().atMost(PATIENCE).until(() -> c.points().equals(b.points()));
    var all = new LogEntry.DeleteData(List.of(PathPattern.parse("root.x.d.s")), TimeRange.ALL);
    delete(c, all);

    b.write(new LogEntry.SendAgain(1, List.of(new Resend.Part(device, TimeRange.ALL))), device);

    await().atMost(PATIENCE).until(() -> c.points().equals(b.points()));
    delete(a, all);
    awaitPoints(c, "root.x.d.s 1", "root.x.d.s 3");
  }

  @Test
  void aResendToARelayDoesNotUndoAnEditBehindIt() throws Exception {
    pipe(a, b);
    pipe(b, c);
    String device = "root.x.d";
    a.write(row(device, "s", 1, 1), device);
    awaitPoints(c, "root.x.d.s 1");
    c.write(row(device, "s", 1, 999), device);
    a.pipes().control().operate(PipeOperation.DROP, pipeTo(b, 1, PipeStatus.DROP));

    a.pipes().control().operate(PipeOperation.START, pipeTo(b, 2, PipeStatus.RUNNING));
    a.write(row(device, "s", 2, 2), device);

    awaitPoints(c, "root.x.d.s 1", "root.x.d.s 2");
    assertThat(c.points()).containsEntry("root.x.d.s 1", "999");
  }
}
