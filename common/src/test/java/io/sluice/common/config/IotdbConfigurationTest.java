package io.sluice.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class IotdbConfigurationTest {
  private static final List<String> ROLES = List.of("confignode", "datanode");
  private static final String COMMON = "iotdb-common.properties";
  private static final String DATANODE = "iotdb-datanode.properties";

  @TempDir Path home;

  @Test
  void theSeedKeysWorkInEveryFileAndInTheEnvironment() throws Exception {
    write(DATANODE, "dn_seed_config_node=127.0.0.1:1");
    Settings settings = Settings.read(home, home, Map.of("SLUICE_cn_seed_config_node", "a:2"));
    assertThat(settings.text(Parameters.DN_TARGETS)).isEqualTo("127.0.0.1:1");
    assertThat(settings.text(Parameters.CN_TARGETS)).isEqualTo("a:2");
    assertThat(settings.ignored()).isEmpty();
  }

  @Test
  void theKeyThatEarlierVersionsReadTakesPrecedenceOverTheSeed() throws Exception {
    write(DATANODE, "dn_target_config_node_list=a:1", "dn_seed_config_node=b:1");
    assertThat(read().text(Parameters.DN_TARGETS)).isEqualTo("a:1");
    assertThat(read().ignored()).singleElement().asString().startsWith("dn_seed_config_node in");
  }

  @Test
  void theDefaultsOfIotdbStartANode() throws Exception {
    write(
        SystemFile.NAME,
        "tier_ttl_in_ms=-1",
        "default_ttl_in_ms=9223372036854775807",
        "enable_auto_create_schema=TRUE",
        "metric_prometheus_reporter_username=",
        "authorizer_provider_class=org.apache.iotdb.commons.auth.authorizer.LocalFileAuthorizer",
        "trust_store_path=\"\"",
        "thrift_ssl_client_auth=false",
        "ssl_protocol=TLS",
        "dn_session_timeout_threshold=0",
        "enable_audit_log=false",
        "cluster_timeseries_limit_threshold=-1",
        "cluster_device_limit_threshold=-1",
        "iotdb_server_encrypt_decrypt_provider=org.apache.iotdb.commons.security.encrypt.MessageDigestEncrypt",
        "dn_thrift_max_frame_size=0");
    Settings settings = start();
    assertThat(settings.get(ClientTlsParameters.TRUST_STORE_PATH)).isEmpty();
    assertThat(settings.get(Parameters.DN_FRAME_BYTES_MAX)).isEqualTo(64 << 20);
    assertThat(settings.ignored()).isEmpty();
  }

  @Test
  void manyUnknownKeysShareOneWarning() throws Exception {
    write(COMMON, IntStream.range(0, 300).mapToObj(i -> "key" + i + "=1").toArray(String[]::new));
    assertThat(read().ignored()).singleElement().asString().contains("300 unknown", "key299");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "default_ttl_in_ms=36000000",
        "tier_ttl_in_ms=-1;1000",
        "enable_auto_create_schema=false",
        "default_storage_group_level=2",
        "enable_discard_out_of_order_data=true",
        "encrypt_type=AES128",
        "client_auth=true",
        "thrift_ssl_client_auth=true",
        "ssl_protocol=TLSv1.3",
        "dn_session_timeout_threshold=600000",
        "enable_audit_log=true",
        "cluster_timeseries_limit_threshold=1000",
        "cluster_device_limit_threshold=10",
        "iotdb_server_encrypt_decrypt_provider=com.example.Hsm"
      })
  void aSettingThatSluiceCannotHonorStopsANewAndAnExistingNode(String line) throws Exception {
    for (String file : List.of(COMMON, SystemFile.NAME)) {
      write(file, line);
      assertThatThrownBy(this::start)
          .hasMessageStartingWith(line + " in " + home.resolve(file) + " is not supported");
      write(file);
    }
    start();
    write(COMMON, line);
    assertThatThrownBy(this::start).hasMessageStartingWith(line);
  }

  @ParameterizedTest
  @CsvSource({
    "enable_thrift_ssl, true, false",
    "enable_https, TRUE, false",
    "enable_internal_ssl, true, optional",
    "data_replication_factor, 3, 1"
  })
  void anotherFileCannotOverrideAProtectionOfTheSystemFile(String key, String strong, String weak)
      throws Exception {
    write(SystemFile.NAME, key + "=" + strong);
    write(COMMON, key + "=" + weak);
    assertThatThrownBy(this::start)
        .hasMessageStartingWith(key + "=" + strong + " in " + home.resolve(SystemFile.NAME))
        .hasMessageContaining("the value '" + weak + "' from iotdb-");

    write(SystemFile.NAME, key + "=" + weak);
    write(COMMON, key + "=" + strong);
    assertThat(start().ignored()).singleElement().asString().startsWith(key + "=" + weak);
  }

  @Test
  void anUnsupportedPasswordIsNotShown() throws Exception {
    write(COMMON, "admin_password=hunter2");
    assertThatThrownBy(this::start)
        .hasMessageContaining("admin_password=***")
        .hasMessageNotContaining("hunter2");
  }

  @Test
  void newUsersOfAnExistingNodeHaveNoPrivilegesUnlessAFileSaysSo() throws Exception {
    start();
    write(DATANODE, "dn_mpp_data_exchange_port=10740");
    assertThat(start().get(Parameters.NEW_USERS_HAVE_ALL_PRIVILEGES)).isFalse();
    write(SystemFile.NAME, "new_users_have_all_privileges=true");
    assertThat(start().get(Parameters.NEW_USERS_HAVE_ALL_PRIVILEGES)).isTrue();
  }

  @Test
  void allDataDirectoriesAreUsedUnlessTheNodeHasTheWholeName() throws Exception {
    write(DATANODE, "dn_data_dirs=a,b");
    assertThat(read().folders(Parameters.DN_DATA_DIR))
        .containsExactly(home.resolve("a"), home.resolve("b"));
    assertThat(read().ignored()).isEmpty();
    Files.createDirectory(home.resolve("a,b"));
    assertThat(read().folders(Parameters.DN_DATA_DIR)).containsExactly(home.resolve("a,b"));
  }

  @ParameterizedTest
  @CsvSource({
    "cn_system_dir, old, old/confignode-system.properties",
    "dn_system_dir, old, old/system.properties",
    "dn_system_dir, old, old/schema/system.properties",
    "dn_data_dirs, old, old/.iotdb-lock",
    "dn_data_dirs, old/sequence/new, old/.iotdb-lock",
    "dn_sync_dir, old/datanode/sync, old/datanode/system/system.properties"
  })
  void aDirectoryOfIotdbIsRefused(String key, String value, String iotdbFile) throws Exception {
    Files.createDirectories(home.resolve(iotdbFile).getParent());
    write(iotdbFile, "iotdb_version=1.1.2");
    for (String file : List.of(SystemFile.NAME, DATANODE)) {
      write(file, key + "=" + value);
      assertThatThrownBy(this::start)
          .hasMessageContaining(key + "=" + home.resolve(value) + " is in IoTDB's directory");
      write(file);
    }
  }

  @Test
  void anExistingNodeEntersNoDirectoryOfIotdbButKeepsOneThatItUses() throws Exception {
    start();
    Files.createDirectories(home.resolve("old/sequence"));
    Files.createDirectories(home.resolve("old/unsequence"));
    Files.createSymbolicLink(home.resolve("link"), home.resolve("old/sequence"));
    write(DATANODE, "dn_data_dirs=link");
    assertThatThrownBy(this::start).hasMessageContaining("is in IoTDB's directory");
    write("old/regions.lock");
    write(DATANODE, "dn_data_dirs=old");
    assertThat(start().folder(Parameters.DN_DATA_DIR)).isEqualTo(home.resolve("old"));
  }

  private void write(String file, String... lines) throws IOException {
    Files.write(home.resolve(file), List.of(lines));
  }

  private Settings read() throws IOException, SettingsException {
    return Settings.read(home, home, Map.of());
  }

  private Settings start() throws IOException, SettingsException {
    Settings settings = read();
    StartCheck.run(settings, ROLES);
    for (String role : ROLES) {
      settings.savePlacement(role);
      NodePlacement placement = NodePlacement.OF_ROLE.get(role);
      Path directory = Files.createDirectories(settings.folder(placement.systemDirectory()));
      Files.writeString(directory.resolve(placement.identityFile()), "version=1");
    }
    return settings;
  }
}
