package io.sluice.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.node.NodeConfiguration;
import io.sluice.common.node.Reconfiguration;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsTest {
  @TempDir Path folder;

  @Test
  void missingFilesMeanDefaults() throws Exception {
    Settings settings = Settings.read(folder, folder, Map.of());
    assertThat(settings.get(Parameters.DN_RPC_PORT)).isEqualTo(6667);
    assertThat(settings.get(Parameters.IP_WHITE_LIST)).isEqualTo("127.0.0.1/32");
    assertThat(settings.folder(Parameters.DN_DATA_DIR))
        .isEqualTo(folder.resolve("data/datanode/data"));
    assertThat(settings.warnings()).anyMatch(one -> one.startsWith("no configuration file is in"));
  }

  @Test
  void anUnknownKeyWarnsAndIsIgnored() throws Exception {
    Files.writeString(
        folder.resolve("iotdb-common.properties"),
        "no_such_key=1\nnew_users_have_all_privileges=true\n");
    Settings settings = Settings.read(folder, folder, Map.of());
    assertThat(settings.warnings()).singleElement().asString().contains("no_such_key");
  }

  @Test
  void newUsersHaveNoPrivilegesWithAPartialConfiguration() throws Exception {
    Files.createFile(folder.resolve("iotdb-common.properties"));
    Settings settings = Settings.read(folder, folder, Map.of());
    assertThat(settings.get(Parameters.NEW_USERS_HAVE_ALL_PRIVILEGES)).isFalse();
    assertThat(settings.warnings()).isEmpty();
  }

  /** Written with an editor that saves in the machine's own encoding. */
  @Test
  void aFileInAnotherEncodingIsNamed() throws Exception {
    Path file = folder.resolve("iotdb-common.properties");
    Files.writeString(file, "key_store_pwd=Schl\u00fcssel\n", StandardCharsets.ISO_8859_1);
    assertThatThrownBy(() -> Settings.read(folder, folder, Map.of()))
        .isInstanceOf(IOException.class)
        .hasMessage(file + " is not in UTF-8. Convert it to UTF-8.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkIsNotPartOfTheFirstKey(String charset) throws Exception {
    Files.writeString(
        folder.resolve("iotdb-common.properties"),
        "\ufeffsync_require_credentials=true\r\n\ufeffcluster_name=S\u00fcd\r\n",
        Charset.forName(charset));
    Settings settings = Settings.read(folder, folder, Map.of());
    assertThat(settings.get(Parameters.SYNC_REQUIRE_CREDENTIALS)).isTrue();
    assertThat(settings.get(Parameters.CLUSTER_NAME)).isEqualTo("S\u00fcd");
    assertThat(settings.ignored()).isEmpty();
  }

  @Test
  void aReloadReportsUnknownAndDuplicateKeys() throws Exception {
    Reconfiguration.Source source = () -> Settings.read(folder, folder, Map.of());
    NodeConfiguration node = NodeConfiguration.of(new Reconfiguration(source, source.read()));
    Files.writeString(
        folder.resolve("iotdb-common.properties"),
        "ip_whitelist=x\nip_white_list=10.0.0.0/8\nip_white_list=\nsync_backlog_bytes_max=1\n");
    Files.writeString(folder.resolve("iotdb-datanode.properties"), "sync_backlog_bytes_max=2\n");
    node.reload();
    assertThat(node.ignored())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("unknown parameter ip_whitelist in"),
            line -> assertThat(line).startsWith("duplicate parameter ip_white_list in"),
            line -> assertThat(line).startsWith("duplicate parameter sync_backlog_bytes_max in"));
    assertThat(node.running())
        .containsEntry("ip_white_list", "")
        .containsEntry("sync_backlog_bytes_max", "2");
  }

  @Test
  void everyValueOutOfRangeIsNamed() throws Exception {
    Files.writeString(
        folder.resolve("iotdb-common.properties"),
        "max_number_of_sync_file_retry=-1\nheartbeat_interval_in_ms=soon\n");
    assertThatThrownBy(() -> Settings.read(folder, folder, Map.of()))
        .isInstanceOf(SettingsException.class)
        .hasMessageContaining("max_number_of_sync_file_retry: -1 is outside [0, 2147483647]")
        .hasMessageContaining("heartbeat_interval_in_ms: 'soon' is not a whole number");
  }

  @Test
  void theEnvironmentOverridesTheFiles() throws Exception {
    Files.writeString(folder.resolve("iotdb-datanode.properties"), "dn_rpc_port=7000\n");
    Settings settings = Settings.read(folder, folder, Map.of("SLUICE_dn_rpc_port", "7001"));
    assertThat(settings.get(Parameters.DN_RPC_PORT)).isEqualTo(7001);
  }

  @Test
  void differencesAreFoundByText() throws Exception {
    Settings before = Settings.read(folder, folder, Map.of());
    Settings after = Settings.read(folder, folder, Map.of("SLUICE_ip_white_list", ""));
    assertThat(before.differencesTo(after)).isEqualTo(List.of(Parameters.IP_WHITE_LIST));
  }

  @Test
  void addressesAreParsedOrRefusedByName() {
    assertThat(HostPort.parse("[::1]:10710")).isEqualTo(new HostPort("::1", 10710));
    for (String bad : List.of("localhost", "h:", "h:0", "h:70000", ":1", "h:x")) {
      assertThatThrownBy(() -> HostPort.parse(bad)).isInstanceOf(IllegalArgumentException.class);
    }
  }
}
