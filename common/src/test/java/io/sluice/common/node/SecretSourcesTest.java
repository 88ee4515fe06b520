package io.sluice.common.node;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.config.Settings;
import io.sluice.common.credential.ClusterSecret;
import io.sluice.common.net.NodeSecret;
import io.sluice.common.net.SecretStage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretSourcesTest {
  private static final String TEXT = "a-secret-of-this-test";
  private static final Map<String, String> GIVEN = Map.of("SLUICE_CLUSTER_SECRET", TEXT);

  @TempDir private Path home;

  private NodeSecret start(String process, Map<String, String> environment) throws Exception {
    NodeSecret secret =
        new SecretSources(Settings.read(home, home, environment), environment)
            .forRoles(NodeRole.ofProcess(process));
    secret.store();
    return secret;
  }

  private void createDataNode() throws Exception {
    Path system = Files.createDirectories(home.resolve("data/datanode/system"));
    Files.writeString(system.resolve("system.properties"), "");
  }

  @Test
  void theFirstNodeDrawsAPrivateSecretThatTheOtherRoleOfItsHomeFinds() throws Exception {
    NodeSecret first = start("confignode", Map.of());

    assertThat(first.stage()).isEqualTo(SecretStage.REQUIRED);
    assertThat(Files.getPosixFilePermissions(home.resolve("data/confignode/system/cluster-secret")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(start("confignode", Map.of()).value()).isPresent().isEqualTo(first.value());
    assertThat(start("datanode", Map.of()).value()).isEqualTo(first.value());
  }

  @Test
  void aNodeThatJoinsNeedsTheSecretOnce() throws Exception {
    var joining = Map.of("SLUICE_cn_target_config_node_list", "127.0.0.2:10710");
    assertThatThrownBy(() -> start("datanode", Map.of())).hasMessageContaining("sluice secret");
    assertThatThrownBy(() -> start("standalone", joining)).hasMessageContaining("sluice secret");

    start("datanode", GIVEN);
    createDataNode();

    NodeSecret restarted = start("datanode", Map.of());
    assertThat(restarted.value()).contains(new ClusterSecret(TEXT));
    assertThat(restarted.stage()).isEqualTo(SecretStage.REQUIRED);
  }

  @Test
  void aNodeOfAnEarlierReleaseDoesNotRequireASecretBeforeTheOthersHaveIt() throws Exception {
    createDataNode();

    assertThat(start("datanode", Map.of()).stage()).isEqualTo(SecretStage.NONE);
    assertThat(start("datanode", GIVEN).stage()).isEqualTo(SecretStage.OFFERED);
  }

  @Test
  void aNodeThatJoinsDuringTheUpgradeWaitsForTheSecretLikeTheOthers() throws Exception {
    var pending = Map.of("SLUICE_CLUSTER_SECRET", "pending");
    assertThat(start("datanode", pending).stage()).isEqualTo(SecretStage.NONE);

    start("datanode", GIVEN);
    assertThat(start("datanode", pending).stage()).isEqualTo(SecretStage.REQUIRED);
  }

  @Test
  void aConfiguredSecretReplacesTheStoredOne() throws Exception {
    start("standalone", Map.of());
    createDataNode();
    Files.writeString(home.resolve("secret.txt"), TEXT + " \r\n", UTF_16);

    start("standalone", Map.of("SLUICE_cluster_secret_file", "secret.txt"));

    Files.delete(home.resolve("secret.txt"));
    assertThat(start("datanode", Map.of("SLUICE_cluster_secret_file", "secret.txt")).value())
        .contains(new ClusterSecret(TEXT));
  }

  @Test
  void aShortSecretAndAMissingFileAreNamed() {
    assertThatThrownBy(() -> start("standalone", Map.of("SLUICE_CLUSTER_SECRET", "hunter2")))
        .hasMessageStartingWith("SLUICE_CLUSTER_SECRET must be one line of 20")
        .hasMessageNotContaining("hunter2");
    assertThatThrownBy(() -> start("standalone", Map.of("SLUICE_cluster_secret_file", "missing")))
        .hasMessageContainingAll("cluster_secret_file", "missing");
  }

  /** A change of the derivation would lock out every program that uses a generated password. */
  @Test
  void theGeneratedPasswordOfASecretIsFixed() {
    assertThat(new ClusterSecret(TEXT).rootPassword()).isEqualTo("bb2bd61b4b00a8de56432865");
  }
}
