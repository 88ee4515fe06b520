package io.sluice.confignode.controller;

import static io.sluice.common.net.SecretStage.NONE;
import static io.sluice.common.net.SecretStage.OFFERED;
import static io.sluice.common.net.SecretStage.REQUIRED;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.HostPort;
import io.sluice.common.credential.ClusterSecret;
import io.sluice.common.net.FreePorts;
import io.sluice.common.net.InternalServer;
import io.sluice.common.net.NodeTls;
import io.sluice.common.net.SecretFile;
import io.sluice.common.net.SecretStage;
import io.sluice.common.net.TestSecrets;
import io.sluice.confignode.core.command.Images;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.ConfigNodeMember;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.MetadataRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three ConfigNodes and a DataNode, of which only the internal ports exist. */
class SecretRolloutTest {
  private static final int NODES = 4;
  private static final int DATA_NODE = 3;

  @TempDir private Path folder;
  private final List<HostPort> addresses = new ArrayList<>();
  private final NodeTls[] nodes = new NodeTls[NODES];
  private final InternalServer[] servers = new InternalServer[NODES];
  private ClusterImage image = Images.cluster(0);

  @BeforeEach
  void startUpgradedNodes() throws IOException {
    List<MetadataRecord> records = new ArrayList<>();
    for (int id = 0; id < NODES; id++) {
      var at = new HostPort("127.0.0.1", FreePorts.reserve());
      addresses.add(at);
      records.add(
          id == DATA_NODE
              ? new MetadataRecord.DataNodeSet(new DataNodeMember(id, at, at, at))
              : new MetadataRecord.ConfigNodeSet(new ConfigNodeMember(id, at, at)));
      start(id, ClusterSecret.random(), NONE);
    }
    records.add(new MetadataRecord.FeatureLevelSet(7));
    image = image.replay(records);
  }

  @AfterEach
  void stop() {
    List.of(servers).forEach(InternalServer::close);
  }

  private void start(int id, ClusterSecret secret, SecretStage stage) throws IOException {
    if (servers[id] != null) {
      servers[id].close();
    }
    nodes[id] =
        new NodeTls(NodeTls.Use.OFF, null, TestSecrets.at(folder.resolve("n" + id), secret, stage));
    servers[id] =
        new InternalServer("node", "127.0.0.1", addresses.get(id).port(), nodes[id], (_, _) -> {});
    servers[id].start();
  }

  private SecretRollout leader(int id) {
    return new SecretRollout(() -> image, nodes[id], 10_000);
  }

  private List<SecretStage> stages() {
    return List.of(nodes).stream().map(node -> node.secret().stage()).toList();
  }

  private void finish(SecretRollout rollout) {
    for (int step = 0; step < 4 && rollout.isDue(); step++) {
      assertThat(rollout.step().reason()).isEmpty();
    }
    assertThat(stages()).containsOnly(REQUIRED);
  }

  @Test
  void allNodesStoreOneSecretAndAdvanceTogether() throws IOException {
    try (SecretRollout rollout = leader(1)) {
      for (SecretStage stage : List.of(OFFERED, SecretStage.SHARED, REQUIRED)) {
        assertThat(rollout.isDue()).isTrue();
        rollout.step();
        assertThat(stages()).containsOnly(stage);
      }
      assertThat(rollout.isDue()).isFalse();
    }
    var expected = new SecretFile.Content(nodes[1].secret().value().orElseThrow(), REQUIRED);
    for (int id = 0; id < NODES; id++) {
      assertThat(new SecretFile(folder.resolve("n" + id)).read()).contains(expected);
    }
  }

  @Test
  void nothingBeginsWhileANodeOfThePreviousReleaseCanReturn() {
    image = Images.cluster(1).replay(List.of(new MetadataRecord.FeatureLevelSet(6)));
    try (SecretRollout rollout = leader(0)) {
      assertThat(rollout.isDue()).isFalse();
    }
  }

  @Test
  void aNodeThatIsDownHoldsAllBackAndTheNextLeaderContinuesWithTheSameSecret() throws IOException {
    servers[1].close();
    try (SecretRollout first = leader(2)) {
      first.step();
      assertThat(first.step().reason().orElseThrow()).contains("node 1", "does not answer");
    }
    assertThat(stages()).containsExactly(OFFERED, NONE, NONE, NONE);

    start(1, ClusterSecret.random(), NONE);
    try (SecretRollout second = leader(1)) {
      finish(second);
    }
    assertThat(nodes[DATA_NODE].secret().value()).isEqualTo(nodes[0].secret().value());
  }

  @Test
  void aNodeWithAnotherSecretIsNamedAndNobodyIsLockedOut() throws IOException {
    start(DATA_NODE, ClusterSecret.random(), OFFERED);
    try (SecretRollout rollout = leader(0)) {
      rollout.step();
      assertThat(rollout.step().reason().orElseThrow()).contains("node 3", "SLUICE_CLUSTER_SECRET");
    }
    assertThat(stages()).containsOnly(OFFERED);
  }

  @Test
  void aRestoredNodeIsClosedAgainWhenItRegisters() throws IOException {
    try (SecretRollout rollout = leader(0)) {
      finish(rollout);
      start(DATA_NODE, nodes[0].secret().value().orElseThrow(), OFFERED);
      rollout.registered(DATA_NODE);
      finish(rollout);
    }
  }
}
