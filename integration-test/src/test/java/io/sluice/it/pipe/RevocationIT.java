package io.sluice.it.pipe;

import static io.sluice.it.pipe.NodeStatements.column;
import static io.sluice.it.pipe.NodeStatements.eventually;
import static io.sluice.it.pipe.NodeStatements.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.tls.TestAuthority;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** REVOKE SENDER locks an edge out, and a restore of the cloud does not admit it again. */
@Tag("fleet")
class RevocationIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  @Test
  void aRevokedEdgeStaysOutAfterARestore() throws Exception {
    LocalNode edge = CLUSTERS.named("edge").addStandalone();
    edge.begin();
    LocalNode cloud =
        CLUSTERS
            .named(
                "cloud",
                Map.of(
                    "enable_thrift_ssl",
                    "true",
                    "thrift_ssl_accept_plain_clients",
                    "true",
                    "thrift_ssl_accept_plain_senders",
                    "true",
                    "key_store_path",
                    TestAuthority.create(CLUSTERS.folder(), "plant")
                        .issue("cloud", "ip:127.0.0.1")
                        .toString(),
                    "key_store_pwd",
                    TestAuthority.PASSWORD))
            .addStandalone();
    cloud.start();
    edge.awaitReady();
    run(
        cloud,
        "CREATE USER site17 'a-long-password'",
        "GRANT ALL ON root.** TO USER site17",
        "CREATE USER ann 'a-long-password'");
    run(
        edge,
        "CREATE PIPESINK cloud AS IoTDB (port=%d, user='site17', password='a-long-password', heartbeat_interval_seconds=1)"
            .formatted(cloud.port("dn_rpc_port")),
        "CREATE PIPE p TO cloud",
        "START PIPE p",
        "INSERT INTO root.plant.d(time, v) VALUES (1, 1)");
    eventually(
        () ->
            assertThat(column(cloud, "SHOW SENDERS WHERE LastData IS NOT NULL", "State"))
                .containsExactly("ONLINE"));
    String backups = CLUSTERS.folder().resolve("backups").toString();
    cloud.maintain("backup", "--to", backups);

    run(
        cloud,
        "REVOKE SENDER edge",
        "DROP USER ann",
        "SET CONFIGURATION 'sync_certificate_deny_list'='site9'");
    run(edge, "INSERT INTO root.plant.d(time, v) VALUES (2, 1)");
    assertLockedOut(edge, cloud);

    // The cloud admits senders without a user, so only the revocation keeps this one out.
    run(edge, "ALTER PIPESINK cloud (user='')", "STOP PIPE p", "START PIPE p");
    cloud.kill9();
    Files.move(cloud.home().resolve("data"), cloud.home().resolve("data.damaged"));
    assertThat(cloud.maintain("restore", "--from", backups))
        .contains("edge is revoked", "User ann is dropped", "'site9'")
        .doesNotContain("WARNING");
    cloud.start();
    run(edge, "STOP PIPE p", "START PIPE p");
    assertLockedOut(edge, cloud);
    assertThat(column(cloud, "SHOW CONFIGURATION", "value")).contains("site9");

    cloud.kill9();
    Path elsewhere = CLUSTERS.folder().resolve("elsewhere");
    Files.move(cloud.home().resolve("data"), elsewhere);
    DurableFiles.deleteTree(cloud.home().resolve("data.damaged"));
    assertThat(cloud.maintain("restore", "--from", backups))
        .contains("WARNING: It is not known which senders were locked out");
    DurableFiles.deleteTree(cloud.home().resolve("data"));
    assertThat(cloud.maintain("restore", "--from", backups, "--previous", elsewhere.toString()))
        .contains("edge is revoked")
        .doesNotContain("WARNING");
  }

  private static void assertLockedOut(LocalNode edge, LocalNode cloud) throws Exception {
    eventually(
        () ->
            assertThat(column(edge, "SHOW PIPE p DETAILS", "Cause"))
                .singleElement()
                .asString()
                .startsWith("REFUSED"));
    assertThat(column(cloud, "SHOW SENDERS", "State")).containsExactly("REVOKED");
    assertThat(column(cloud, "LIST USER", "user")).containsExactly("root");
    assertThat(column(cloud, "SELECT v FROM root.plant.d", "Time")).containsExactly("1");
  }
}
