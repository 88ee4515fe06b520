package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.common.authority.Issuer;
import io.sluice.common.config.SmallBox;
import io.sluice.datanode.authority.Token;
import io.sluice.it.Sql;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Boxes join a cloud that admits no sender by its address. */
@Tag("fleet")
class JoinIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private LocalNode cloud;

  @Test
  void aBoxJoinsRenewsAndIsReplaced() throws Exception {
    LocalNode box = CLUSTERS.named("box").addStandalone();
    box.begin();
    cloud = CLUSTERS.named("cloud", Map.of("ip_white_list", "")).addStandalone();
    cloud.start();
    cloud.maintain("authority", "--host", "127.0.0.1");
    String address = "127.0.0.1:" + cloud.port("dn_rpc_port");
    Token token = token("");
    box.awaitReady();

    String otherCloud = new Token(token.id(), token.secret(), "0".repeat(40)).text();
    assertThatThrownBy(() -> box.maintain("join", address, otherCloud, "--name", "site17"))
        .hasMessageContaining("not the cloud that made this token");
    assertThat(box.home().resolve(SmallBox.MARKER)).doesNotExist();
    String sensors = password(box.maintain("join", address, token.text(), "--name", "site17"));
    query(box, "sensors", sensors, "INSERT INTO root.line.oven(time, t) VALUES (1, 1)", null);
    assertThatThrownBy(() -> query(box, "sensors", sensors, "SELECT t FROM root.line.oven", "Time"))
        .hasMessageContaining("803");
    awaitRows("1");
    eventually(
        () ->
            assertThat(atCloud("SHOW SENDERS WHERE State = 'ONLINE'", "Name"))
                .containsExactly("site17"));

    assertThat(column(box, "SHOW PIPESINKS", "Attributes").get(0))
        .containsPattern("linger_ms='?1400")
        .contains("priority_linger_ms");
    assertThat(box.home().resolve(SmallBox.MARKER)).exists();
    // The certificates of the handshakes alone are larger.
    assertThat(Long.parseLong(column(box, "SHOW USAGE", "LinkBytes").get(0))).isGreaterThan(4_000);

    // The box was switched off beyond the expiry, and the cloud has been restored meanwhile.
    box.stop();
    expireCertificate(box);
    String backups = CLUSTERS.folder().resolve("backups").toString();
    cloud.maintain("backup", "--to", backups);
    String replacing = token(" WITH name='site17', replace=true").text();
    cloud.kill9();
    Files.move(cloud.home().resolve("data"), cloud.home().resolve("data.damaged"));
    cloud.maintain("restore", "--from", backups);
    box.begin();
    cloud.start();
    box.awaitReady();
    run(box, "INSERT INTO root.line.oven(time, t) VALUES (2, 1)");
    awaitRows("1", "2");

    // The replacement starts, and stores data, while the cloud is down.
    cloud.stop();
    LocalNode spare =
        CLUSTERS
            .withEnvironment(
                "spare",
                Map.of(),
                Map.of("SLUICE_JOIN", address + " " + replacing + " --name site17"))
            .addStandalone();
    spare.set("cluster_name", "defaultCluster");
    spare.start();
    run(spare, "INSERT INTO root.line.oven(time, t) VALUES (3, 1)");
    cloud.start();
    awaitRows("1", "2", "3");
    assertThat(column(spare, "SHOW VARIABLES", "Value")).contains("site17");
    run(box, "INSERT INTO root.line.oven(time, t) VALUES (4, 1)");
    eventually(
        () ->
            assertThat(column(box, "SHOW PIPE to_cloud DETAILS", "Cause").toString())
                .contains("not enrolled"));
    assertThatThrownBy(() -> box.maintain("join", address, token.text(), "--name", "site17"))
        .hasMessageContaining("used up");
    awaitRows("1", "2", "3");

    for (LocalNode node : List.of(cloud, box, spare)) {
      try (Stream<Path> files = Files.walk(node.home())) {
        for (Path file :
            files
                .filter(
                    each ->
                        Files.isRegularFile(each)
                            && each.toString().matches(".*(/logs/|/system/).*"))
                .toList()) {
          assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(token.secret()))
              .as(file.toString())
              .isFalse();
        }
      }
    }
  }

  private static void expireCertificate(LocalNode box) throws Exception {
    Path file = box.home().resolve("data/datanode/system/box.p12");
    char[] password = "sluice".toCharArray();
    KeyStore store = KeyStore.getInstance(file.toFile(), password);
    Issuer issuer = Issuer.create("former");
    Certificate[] expired = {
      issuer.box(
          store.getCertificate("key").getPublicKey(),
          "site17",
          Instant.parse("2020-01-01T00:00:00Z")),
      issuer.certificate()
    };
    store.setKeyEntry("key", store.getKey("key", password), password, expired);
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password);
    }
  }

  private static String password(String output) {
    return output.replaceFirst("(?s).*not shown again: (\\w+).*", "$1");
  }

  private Token token(String attributes) throws Exception {
    return Token.parse(atCloud("CREATE JOIN TOKEN" + attributes, "Token").get(0)).orElseThrow();
  }

  private void awaitRows(String... times) {
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(
            () ->
                assertThat(atCloud("SELECT t FROM root.site17.line.oven", "Time"))
                    .containsExactly(times));
  }

  private List<String> atCloud(String sql, String column) throws Exception {
    return query(cloud, "root", "root", sql, column);
  }

  private static List<String> query(
      LocalNode node, String user, String password, String statement, String column)
      throws Exception {
    try (Sql sql = Sql.as(user, password, node)) {
      if (column == null) {
        sql.run(statement);
        return List.of();
      }
      return column(sql, statement, column);
    }
  }
}
