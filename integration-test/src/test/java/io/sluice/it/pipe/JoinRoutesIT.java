package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.net.FreePorts;
import io.sluice.common.tls.TestAuthority;
import io.sluice.it.Build;
import io.sluice.it.ExternalProgram;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The ways by which a box reaches its cloud. */
@Tag("fleet")
class JoinRoutesIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static final String HOST = "cloud.example.com";
  private static final String BALANCER = "127.0.0.9";

  @Test
  void aBoxJoinsThroughHaproxyAndIgnoresTheCertificateForClients() throws Exception {
    ExternalProgram.assumeInstalled(ExternalProgram.HAPROXY);
    Path hosts =
        Files.writeString(CLUSTERS.folder().resolve("hosts"), "127.0.0.1 localhost " + HOST + "\n");
    LocalNode box =
        CLUSTERS
            .withEnvironment(
                "box",
                Map.of(),
                Map.of("SLUICE_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=" + hosts))
            .addStandalone();
    box.begin();
    LocalNode node = CLUSTERS.named("cloud").addStandalone();
    node.start();
    box.awaitReady();
    JoinableCloud cloud = JoinableCloud.create(node, HOST);
    cloud.run("SET CONFIGURATION 'proxy_protocol_addresses'='" + BALANCER + "'");
    try (var ports = new FreePorts()) {
      int port = ports.take(1).get(0);
      Process haproxy = startHaproxy(port, cloud);
      try {
        String[] join = {
          "join",
          HOST + ":" + port,
          cloud.token("uses=1"),
          "--name",
          "site1",
          "--select",
          "root.line.**"
        };
        box.maintain(join);
        run(
            box,
            "INSERT INTO root.recipe.mixer(time, t) VALUES (9, 1)",
            "INSERT INTO root.line.oven(time, t) VALUES (1, 1)");
        cloud.awaitColumn("SELECT t FROM root.site1.**", "Time", "1");
        cloud.awaitColumn("SHOW SENDERS", "Address", "127.0.0.1");

        node.stop();
        node.set("enable_thrift_ssl", "true");
        node.set("thrift_ssl_accept_plain_clients", "true");
        node.set(
            "key_store_path",
            TestAuthority.create(CLUSTERS.folder(), "web").issue("web", "dns:" + HOST).toString());
        node.set("key_store_pwd", TestAuthority.PASSWORD);
        node.start();
        run(box, "INSERT INTO root.line.oven(time, t) VALUES (2, 1)");
        cloud.awaitColumn("SELECT t FROM root.site1.**", "Time", "1", "2");
        assertThat(box.maintain(join)).contains("has joined");
        join[2] = cloud.token("uses=1");
        assertThat(box.maintain(join)).contains("has joined");
      } finally {
        haproxy.destroyForcibly().waitFor();
        box.kill9();
        node.kill9();
      }
    }
  }

  /** Uses the configuration in the manual, which passes only TLS with the cloud's name. */
  private static Process startHaproxy(int port, JoinableCloud cloud) throws IOException {
    String text =
        Build.codeBlock("replicate/networks.md", "req.ssl_sni")
            .replace(":443", "127.0.0.1:" + port)
            .replace("127.0.0.1:6667", cloud.address() + " source " + BALANCER);
    Path file = Files.writeString(CLUSTERS.folder().resolve("haproxy.cfg"), text);
    return new ProcessBuilder(
            ExternalProgram.HAPROXY.path().toString(), "-db", "-n", "100", "-f", file.toString())
        .redirectErrorStream(true)
        .redirectOutput(CLUSTERS.folder().resolve("haproxy.log").toFile())
        .start();
  }

  @Test
  void aBoxRenewsItsCertificateAtAnotherNode() throws Exception {
    LocalCluster cluster = CLUSTERS.named("pair").start(1, 2);
    JoinableCloud first = JoinableCloud.create(cluster.dataNodes().get(0), "127.0.0.1");
    LocalNode box = CLUSTERS.named("renewing").addStandalone();
    box.start();
    box.maintain("join", first.address(), first.token("uses=1"), "--name", "site2");
    box.stop();
    first.node().kill9();
    Path keys = box.home().resolve("data/datanode/system/box.p12");
    byte[] before = Files.readAllBytes(keys);
    box.start();
    eventually(() -> assertThat(Files.readAllBytes(keys)).isNotEqualTo(before));
    box.kill9();
    cluster.close();
  }
}
