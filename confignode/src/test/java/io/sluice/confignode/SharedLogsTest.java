package io.sluice.confignode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.ClusterStateResp;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.rpc.ReplicaStatus;
import io.sluice.common.rpc.ReplicaView;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.thrift.TException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Databases whose regions share Raft logs, as DataNodes and clients see them. */
@Tag("replicas")
@Tag("essential")
class SharedLogsTest {
  @TempDir Path folder;

  private final FakeReplicas groups = new FakeReplicas();
  private final List<FakeDataNode> fakes = new ArrayList<>();
  private ConfigNode node;
  private TestClient client;

  @BeforeEach
  void start() throws Exception {
    node =
        new ConfigNode(
            ConfigNodeOptions.initialMember(folder.resolve("cn"), "edge").withTuning(Tunings.ALONE),
            new SimpleMeterRegistry());
    node.start();
    client = new TestClient(node.internal());
    for (int i = 0; i < 3; i++) {
      FakeDataNode fake = new FakeDataNode(groups);
      fake.featureLevel = FeatureLevels.SUPPORTED;
      fakes.add(fake);
      assertThat(client.register(fake, "edge").getStatus().getCode()).isEqualTo(200);
    }
    ConfigNodeTest.awaitRunning(client, 3);
  }

  @AfterEach
  void stop() {
    client.close();
    node.close();
    fakes.forEach(FakeDataNode::close);
  }

  private void create(String name, int factor) throws TException {
    CreateDatabaseReq request = new CreateDatabaseReq(name, false).setDataReplicationFactor(factor);
    var status = client.call(c -> c.createDatabase(request));
    assertThat(status.getCode()).as(status.getMessage()).isEqualTo(200);
  }

  private Catalog catalog() throws TException {
    return client.call(c -> c.getCatalog(-1, false)).getCatalog();
  }

  private List<String> logs() {
    return node.image().databases().logs().stream().map(log -> log.uuid().toString()).toList();
  }

  @Test
  void databasesShareTheLogsThatTheFirstOneMade() throws Exception {
    for (int i = 0; i < 5; i++) {
      create("root.d" + i, 1);
    }
    assertThat(logs()).hasSize(3);
    assertThat(fakes).allSatisfy(fake -> assertThat(fake.regions).hasSize(1).isSubsetOf(logs()));
    Catalog catalog = catalog();
    assertThat(catalog.getRegions())
        .hasSize(15)
        .allSatisfy(region -> assertThat(region.getDatabase()).startsWith("root.d"));
    assertThat(catalog.getRegions().stream().map(RegionInfo::getLog).collect(Collectors.toSet()))
        .containsExactlyInAnyOrderElementsOf(logs());
    await()
        .untilAsserted(
            () -> {
              ClusterStateResp state = client.call(c -> c.getClusterState(false));
              assertThat(state.getReplicas())
                  .hasSize(15)
                  .allMatch(ReplicaView::isLeads)
                  .allMatch(view -> view.getStatus() == ReplicaStatus.RUNNING);
              assertThat(state.getRegionLeaders()).hasSize(15);
              assertThat(state.getDataNodes()).allMatch(one -> one.getDataRegions() == 5);
            });
  }

  /** Its neighbours' data would go with the log. */
  @Test
  void aDroppedDatabaseIsRemovedFromItsLogs() throws Exception {
    create("root.a", 1);
    create("root.b", 1);
    assertThat(client.call(c -> c.deleteDatabases(List.of("root.a"), false)).getCode())
        .isEqualTo(200);
    await().untilAsserted(() -> assertThat(node.image().databases().regions()).hasSize(6));
    assertThat(fakes).flatExtracting(fake -> fake.regions).containsAll(logs());
    assertThat(catalog().getRegions()).hasSize(3);
  }

  @Test
  void allRegionsOfALogMoveTogether() throws Exception {
    create("root.a", 1);
    create("root.b", 1);
    RegionInfo region = catalog().getRegions().get(0);
    int from = region.getReplicas().get(0);
    int to = from == 3 ? 1 : 3;
    assertThat(client.call(c -> c.migrateRegion(region.getId(), from, to)).getCode())
        .isEqualTo(200);
    await()
        .untilAsserted(
            () -> {
              assertThat(node.image().databases().changes()).isEmpty();
              assertThat(node.image().databases().stale()).isEmpty();
            });
    assertThat(groups.members(region.getLog())).containsOnlyKeys(to);
    assertThat(catalog().getRegions())
        .filteredOn(one -> one.getLog().equals(region.getLog()))
        .hasSize(2)
        .allSatisfy(one -> assertThat(one.getReplicas()).containsExactly(to));
  }
}
