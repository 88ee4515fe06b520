package io.sluice.confignode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.config.HostPort;
import io.sluice.common.net.NodeTls;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TestAuthority;
import io.sluice.common.tls.TlsIdentity;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** ConfigNodes that know each other by certificates, their Raft group included. */
@Tag("security")
class TlsConfigNodesTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  /** As in operation, but that one who cannot join gives up soon. */
  private static final ConfigNodeOptions.Tuning TUNING =
      new ConfigNodeOptions.Tuning(50, 30_000, 10_000, 10_000, 1_000, 2_000, 10_000, 50, 16 << 10);

  @TempDir private static Path stores;
  private static TestAuthority authority;
  private static Path valid;

  @TempDir Path folder;
  private final List<ConfigNode> nodes = new ArrayList<>();

  @BeforeAll
  static void issue() throws Exception {
    authority = TestAuthority.create(stores, "cluster");
    valid = authority.issue("node");
  }

  @AfterEach
  void stop() {
    nodes.forEach(ConfigNode::close);
  }

  private static TlsIdentity identity(Path keys) throws Exception {
    return TlsIdentity.load(
        StoreFile.of("keys", keys, TestAuthority.PASSWORD),
        StoreFile.of("trust", authority.trustStore(), TestAuthority.PASSWORD));
  }

  private ConfigNode start(String name, NodeTls tls) throws Exception {
    List<HostPort> seeds = nodes.stream().map(ConfigNode::internal).toList();
    ConfigNode node =
        new ConfigNode(
            new ConfigNodeOptions(
                folder.resolve(name),
                "edge",
                "127.0.0.1",
                0,
                0,
                seeds,
                10_000,
                TimePrecision.MILLISECOND,
                1,
                0.05,
                TUNING,
                tls),
            new SimpleMeterRegistry());
    node.start();
    nodes.add(node);
    return node;
  }

  @Test
  void aClusterForms() throws Exception {
    NodeTls tls = NodeTls.of(NodeTls.Use.REQUIRED, identity(valid));
    for (String name : List.of("a", "b", "c")) {
      start(name, tls);
    }
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                assertThat(nodes)
                    .allSatisfy(
                        node ->
                            assertThat(node.image().nodes().configNodes().keySet()).hasSize(3)));
  }

  /** It catches up once its certificate is renewed, without a restart. */
  @Test
  void aMemberWithAnExpiredCertificateIsLeftOutUntilItIsRenewed() throws Exception {
    ConfigNode first = start("a", NodeTls.of(NodeTls.Use.REQUIRED, identity(valid)));
    start("b", NodeTls.of(NodeTls.Use.REQUIRED, identity(valid))).close();
    nodes.remove(1);
    Path keys = stores.resolve("renewed.p12");
    Files.copy(authority.issue("late", -9, 3), keys);
    TlsIdentity identity = identity(keys);
    ConfigNode late = start("b", NodeTls.of(NodeTls.Use.REQUIRED, identity));
    assertThat(late.leaderNodeId()).isEmpty();
    Files.copy(valid, keys, StandardCopyOption.REPLACE_EXISTING);
    identity.reload();
    await().atMost(PATIENCE).until(() -> late.leaderNodeId().isPresent());
    await().atMost(PATIENCE).until(() -> first.leaderNodeId().isPresent());
  }

  @Test
  void aRaftPortTellsAPlainConnectionWhyItIsRefusedAndEndsASilentOne() throws Exception {
    ConfigNode node = start("a", NodeTls.of(NodeTls.Use.REQUIRED, identity(valid)));
    int port = node.image().nodes().configNodes().get(0).raft().port();
    try (Socket plain = new Socket("127.0.0.1", port);
        Socket silent = new Socket("127.0.0.1", port);
        Socket slow = new Socket("127.0.0.1", port)) {
      slow.getOutputStream().write(new byte[] {NodeTls.HANDSHAKE_BYTE, 3, 1, 1, 0, 1});
      plain.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes());
      String told = new String(plain.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      assertThat(told)
          .endsWith(
              "this node takes TLS connections only, from nodes with its cluster secret"
                  + " (SLUICE_CLUSTER_SECRET)");
      for (Socket unfinished : List.of(silent, slow)) {
        unfinished.setSoTimeout(3 * NodeTls.HANDSHAKE_MS_MAX);
        unfinished.getInputStream().readAllBytes();
      }
    }
  }

  @Test
  void aNodeOfAnotherAuthorityCannotJoin() throws Exception {
    start("a", NodeTls.of(NodeTls.Use.REQUIRED, identity(valid)));
    Path other = TestAuthority.create(stores, "stranger").issue("x");
    assertThatThrownBy(() -> start("b", NodeTls.of(NodeTls.Use.REQUIRED, identity(other))))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("it does not accept this end's certificate");
  }
}
