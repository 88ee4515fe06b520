package io.sluice.confignode;

import static io.sluice.common.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.Status;
import io.sluice.confignode.core.metadata.Region;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DROP DATABASE while there are pipes, over a DataNode that is a fake behind real Thrift. */
@Tag("pipes")
@Tag("essential")
class PendingDropTest {
  @TempDir Path folder;
  private ConfigNode node;
  private TestClient client;
  private FakeDataNode one;

  @BeforeEach
  void start() throws Exception {
    open();
    one = new FakeDataNode();
    client.register(one, "edge");
    ConfigNodeTest.awaitRunning(client, 1);
    ok(client.createSink("demo"));
    ok(client.createPipe("p", "demo"));
    ok(client.call(c -> c.createDatabase(new CreateDatabaseReq("root.a", false))));
  }

  private void open() throws Exception {
    var tuning = Tunings.alone(60_000, 10_000, 10_000);
    node =
        new ConfigNode(
            ConfigNodeOptions.initialMember(folder.resolve("cn"), "edge").withTuning(tuning),
            new SimpleMeterRegistry());
    node.start();
    client = new TestClient(node.internal());
  }

  @AfterEach
  void stop() {
    one.close();
    client.close();
    node.close();
  }

  private static void ok(Status status) {
    assertThat(status.getCode()).as(status.getMessage()).isEqualTo(200);
  }

  private void drop() throws Exception {
    ok(client.call(c -> c.deleteDatabases(List.of("root.a"), false)));
  }

  private List<PipeDetail> details() throws Exception {
    return client.call(c -> c.getPipeDetails("p")).getDetails();
  }

  /** Bug put back and seen: the regions are removed as if there were no pipe. */
  @Test
  void aDroppedDatabaseIsHiddenAtOnceAndItsRegionKeptForThePipe() throws Exception {
    String region = one.regions.iterator().next();
    drop();
    await().untilAsserted(() -> assertThat(one.told).contains("part " + region));
    assertThat(client.call(c -> c.getCatalog(-1, false)).getCatalog().getDatabases()).isEmpty();
    assertThat(client.call(c -> c.getCatalog(-1, false)).getCatalog().getRegions()).isEmpty();
    assertThat(client.call(c -> c.getClusterState(false)).getReplicas()).isEmpty();
    assertThat(one.regions).containsExactly(region);
    assertThat(details())
        .singleElement()
        .satisfies(
            row -> {
              assertThat(row.getDatabase()).isEqualTo("root.a");
              assertThat(row.isDropped()).isTrue();
              assertThat(row.getMessage()).startsWith("its database was dropped");
            });
    ok(client.call(c -> c.createDatabase(new CreateDatabaseReq("root.a", false))));
    assertThat(one.regions).hasSize(2);
    ok(client.call(c -> c.startPipe("p")));
    assertThat(details())
        .extracting(PipeDetail::getMessage)
        .anyMatch(
            text ->
                text.equals("waiting until region 0 of the dropped database root.a has been sent"));

    one.passed = List.of(1L);
    await().untilAsserted(() -> assertThat(one.regions).hasSize(1).doesNotContain(region));
    await().untilAsserted(() -> assertThat(node.image().databases().regions()).hasSize(1));
    assertThat(node.image().databases().pendingDrops()).isEmpty();
  }

  @Test
  void aConfigNodeThatRestartsGoesOnWaitingAndANodeThatIsAwayIsAskedLater() throws Exception {
    one.kill();
    drop();
    client.close();
    node.close();
    open();
    await().until(() -> client.call(c -> c.getCatalog(-1, false)).isSetCatalog());
    assertThat(client.call(c -> c.getCatalog(-1, false)).getCatalog().getDatabases()).isEmpty();
    assertThat(node.image().databases().regions().get(0).phase())
        .isEqualTo(Region.Phase.PENDING_DROP);
    one.passed = List.of(1L);
    one.comeBack();
    await().untilAsserted(() -> assertThat(one.regions).isEmpty());
    assertThat(one.told).anyMatch(text -> text.startsWith("part "));
    await().untilAsserted(() -> assertThat(node.image().databases().regions()).isEmpty());
  }

  @Test
  void droppingThePipeLetsTheRegionGo() throws Exception {
    drop();
    assertThat(one.regions).hasSize(1);
    ok(client.call(c -> c.dropPipe("p")));
    await().untilAsserted(() -> assertThat(one.regions).isEmpty());
  }

  @Test
  void regionThatWasNeverWrittenIsCaughtUp() throws Exception {
    ok(client.call(c -> c.startPipe("p")));
    assertThat(details().get(0).isUnwritten()).isFalse();

    one.unwrittenRegions = List.copyOf(one.regions);

    PipeDetail row = details().get(0);
    assertThat(row.isUnwritten()).isTrue();
    assertThat(row.getMessage()).isEmpty();
  }
}
