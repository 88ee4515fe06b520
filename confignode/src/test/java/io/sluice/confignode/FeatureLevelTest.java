package io.sluice.confignode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.CreatePipeSinkReq;
import io.sluice.common.rpc.PipeSinkChange;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.TemplateInfo;
import io.sluice.common.rpc.TemplateMeasurement;
import io.sluice.common.status.StatusCode;
import io.sluice.confignode.core.metadata.Region;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.thrift.TException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real ConfigNode, with fake DataNodes that answer as the released versions do. */
@Tag("cluster")
class FeatureLevelTest {
  @TempDir Path folder;

  private final List<FakeDataNode> fakes = new ArrayList<>();
  private ConfigNode node;
  private TestClient client;
  private long lastProcessId = 1;

  @BeforeEach
  void start() throws Exception {
    node =
        new ConfigNode(
            ConfigNodeOptions.initialMember(folder, "edge").withTuning(Tunings.ALONE),
            new SimpleMeterRegistry());
    node.start();
    client = new TestClient(node.internal());
  }

  @AfterEach
  void stop() {
    client.close();
    node.close();
    fakes.forEach(FakeDataNode::close);
  }

  @Test
  void featuresAreRejectedUntilTheLastNodeIsUpgraded() throws Exception {
    FakeDataNode old = join(FeatureLevels.OF_0_1_0);
    join(FeatureLevels.SUPPORTED);
    ConfigNodeTest.awaitRunning(client, 2);
    String oldNode = "DataNode 1 at 127.0.0.1:" + old.port() + " (version 0.1.0)";

    assertThat(useFeatures())
        .allSatisfy(
            status -> {
              assertThat(status.getCode()).isEqualTo(StatusCode.UNSUPPORTED);
              assertThat(status.getMessage()).endsWith("or remove them: " + oldNode + ".");
            });
    assertThat(client.call(c -> c.getVariables()).getVariables())
        .containsEntry("ClusterFeatureLevel", "1")
        .containsEntry("NodesToUpgrade", oldNode);
    assertThat(logOfNewDatabase("root.before")).isEqualTo(Region.OWN_LOG);

    assertThat(restartAt(old, FeatureLevels.SUPPORTED).getCode()).isEqualTo(StatusCode.SUCCESS);
    assertThat(useFeatures()).extracting(Status::getCode).containsOnly(StatusCode.SUCCESS);
    assertThat(logOfNewDatabase("root.after")).isNotEqualTo(Region.OWN_LOG);
  }

  @Test
  void theLevelSurvivesARestartAndOlderNodesAreRefused() throws Exception {
    FakeDataNode dataNode = join(FeatureLevels.SUPPORTED);
    dataNode.kill();
    restartConfigNode();

    await()
        .untilAsserted(
            () ->
                assertThat(restartAt(dataNode, FeatureLevels.OF_0_2_0).getMessage())
                    .startsWith(
                        "This node is too old for the cluster: it runs version 0.2.0 or older"));
    assertThat(node.image().featureLevel()).isEqualTo(FeatureLevels.SUPPORTED);
  }

  @Test
  void atLevel2ANodeOf010IsRefusedOnceItHasAnswered() throws Exception {
    join(FeatureLevels.OF_0_2_0);
    await().until(() -> node.image().featureLevel() == FeatureLevels.OF_0_2_0);
    FakeDataNode old = join(FeatureLevels.OF_0_1_0);

    await()
        .untilAsserted(
            () ->
                assertThat(client.register(old, "edge").getStatus().getMessage())
                    .startsWith("This node is too old for the cluster: it runs version 0.1.0,"));
    ConfigNodeTest.assertRunning(client, 1);

    assertThat(restartAt(old, FeatureLevels.OF_0_2_0).getCode()).isEqualTo(StatusCode.SUCCESS);
    ConfigNodeTest.awaitRunning(client, 2);
  }

  @Test
  void aNodeThatIsDownHoldsTheLevelUnlessTheClusterRan020() throws Exception {
    FakeDataNode down = join(FeatureLevels.OF_0_1_0);
    FakeDataNode upgraded = join(FeatureLevels.SUPPORTED);
    down.kill();
    restartConfigNode();
    await()
        .untilAsserted(
            () ->
                assertThat(client.call(c -> c.createRole("reader")).getMessage())
                    .endsWith(down.port() + " (not reachable, version unknown)."));

    upgraded.clusterFeatureLevel = FeatureLevels.OF_0_2_0;
    await().until(() -> node.image().featureLevel() == FeatureLevels.OF_0_2_0);
    assertThat(client.call(c -> c.createRole("reader")).getCode()).isEqualTo(StatusCode.SUCCESS);
  }

  private FakeDataNode join(int featureLevel) throws Exception {
    FakeDataNode fake = FakeDataNode.atLevel(featureLevel);
    fakes.add(fake);
    assertThat(client.register(fake, "edge").getStatus().getCode()).isEqualTo(StatusCode.SUCCESS);
    return fake;
  }

  private Status restartAt(FakeDataNode fake, int featureLevel) throws TException {
    fake.featureLevel = featureLevel;
    fake.processId = ++lastProcessId;
    return client.register(fake, "edge").getStatus();
  }

  private void restartConfigNode() throws Exception {
    client.close();
    node.close();
    start();
  }

  private List<Status> useFeatures() throws TException {
    var template = new TemplateInfo("t", true, List.of(new TemplateMeasurement("s", 4, 8, 1)));
    var query = new ContinuousQueryInfo("q", "CREATE ...", "Z", "root", 60_000, 1, 0, false);
    var sink =
        new CreatePipeSinkReq("cloud", "IoTDB", "127.0.0.1", 6668)
            .setOptions(new PipeSinkChange().setTls(true).setTrustStore(""));
    return List.of(
        client.call(c -> c.createRole("reader")),
        client.call(c -> c.createTemplate(template)),
        client.call(c -> c.createFunction("F", "org.example.F")),
        client.call(c -> c.createContinuousQuery(query, 0)),
        client.call(c -> c.createPipeSink(sink)),
        client.call(c -> c.alterPipeSink("cloud", sink.getOptions())));
  }

  private int logOfNewDatabase(String name) throws TException {
    Status status = client.call(c -> c.createDatabase(new CreateDatabaseReq(name, false)));
    assertThat(status.getCode()).as(status.getMessage()).isEqualTo(StatusCode.SUCCESS);
    int region = node.image().databases().databases().get(name).regionIds().get(0);
    return node.image().databases().regions().get(region).log();
  }
}
