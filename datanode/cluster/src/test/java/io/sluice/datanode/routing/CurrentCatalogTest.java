package io.sluice.datanode.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.sluice.common.Patience;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.loopback.FakeRegionsNode;
import io.sluice.datanode.loopback.InProcessCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A DataNode that knows {@code root.old} and has not heard that another created {@code root.b}. */
@Tag("replicas")
@Tag("essential")
class CurrentCatalogTest {
  @TempDir Path folder;
  private InProcessCluster<FakeRegionsNode> cluster;
  private CatalogRegions stale;

  @BeforeEach
  void open() throws Exception {
    cluster = InProcessCluster.start(folder, 2, FakeRegionsNode.factory());
    stale = cluster.nodes.get(0).clusterRegions;
    stale.regionForWriting("root.old.d");
    cluster.nodes.get(1).clusterRegions.regionForWriting("root.b.d");
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static List<PathPattern> patterns(String... texts) {
    return Stream.of(texts).map(PathPattern::parse).toList();
  }

  @Test
  void aReadFindsTheNewDatabase() throws Exception {
    List<PathPattern> oldAndNew = patterns("root.old.d.s", "root.b.d.s");
    stale.refreshForRead(oldAndNew);
    assertThat(stale.databasesOf(oldAndNew)).containsExactly("root.b", "root.old");
  }

  @Test
  void aDeletionFindsTheNewDatabase() throws Exception {
    stale.refreshForDeletion(patterns("root.*.d.s"));
    assertThat(stale.databasesOf(patterns("root.*.d.s"))).containsExactly("root.b", "root.old");
  }

  @Test
  void withoutALeaderReadsContinueAndWildcardDeletionsFail() throws Exception {
    cluster.configNode.leads = false;

    stale.refreshForRead(patterns("root.**"));
    assertThat(stale.databasesOf(patterns("root.**"))).containsExactly("root.b", "root.old");
    stale.refreshForDeletion(patterns("root.old.d.s"));
    assertThatExceptionOfType(StatusException.class)
        .isThrownBy(() -> stale.refreshForDeletion(patterns("root.**")))
        .withMessageStartingWith("Nothing was deleted");
  }

  @Test
  void withoutALeaderAndAPeerOnlyReadsOfKnownDatabasesContinue() throws Exception {
    cluster.configNode.leads = false;
    cluster.nodes.get(1).stop();
    stale.refreshForRead(patterns("root.old.**"));
    stale.refreshDatabases(patterns("root.old"));
    assertThatExceptionOfType(StatusException.class)
        .isThrownBy(() -> stale.refreshDatabases(patterns("root.o*")));
    assertThatExceptionOfType(StatusException.class)
        .isThrownBy(() -> stale.refreshForRead(patterns("root.**")))
        .withMessageContaining("nor DataNode " + cluster.nodes.get(1).id + " answers");
  }

  @Test
  void writesLeaveADroppedDatabaseEvenIfNoHeartbeatArrives() throws Exception {
    UUID dropped = stale.regionForWriting("root.old.d").id();
    cluster.configNode.change(
        catalog -> {
          catalog.getDatabases().clear();
          catalog.getRegions().clear();
        });

    Patience.await().until(() -> !stale.regionForWriting("root.old.d").id().equals(dropped));
  }

  @Test
  void aNewNodeCreatesNoDatabaseUntilAnEarlierOneHasHeardOfIt() throws Exception {
    List<FakeRegionsNode> earlier = List.copyOf(cluster.nodes);
    earlier.forEach(node -> node.cutCalls.set(FakeRegionsNode.ALL_CALLS));
    cluster.startNode(3);
    // The third node answers, but nobody would ask it for the catalog.
    CatalogRegions added = cluster.startNode(4).clusterRegions;

    added.regionForWriting("root.old.d");
    assertThatExceptionOfType(StatusException.class)
        .isThrownBy(() -> added.regionForWriting("root.c.d"))
        .withMessageContaining("has heard of the new DataNode 4");
    earlier.forEach(node -> node.cutCalls.set(0));
    added.regionForWriting("root.c.d");

    cluster.configNode.leads = false;
    stale.refreshForRead(patterns("root.**"));
    assertThat(stale.databasesOf(patterns("root.**"))).contains("root.c");
  }
}
