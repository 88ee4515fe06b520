package io.sluice.common.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemFileTest {
  private static final List<String> ELSEWHERE =
      List.of(
          "cluster_name=other",
          "cn_system_dir=other/cn",
          "cn_internal_port=1",
          "dn_system_dir=other/dn",
          "dn_data_dirs=other/data",
          "dn_sync_dir=other/sync",
          "dn_rpc_address=0.0.0.0",
          "dn_seed_config_node=127.0.0.1:1");

  @TempDir Path home;

  @Test
  void itSuppliesWhatTheOtherFilesDoNotSet() throws Exception {
    write(List.of("sync_require_credentials=true", "dn_seed_config_node=127.0.0.1:1"));
    Settings settings = read();
    assertThat(settings.get(Parameters.SYNC_REQUIRE_CREDENTIALS)).isTrue();
    assertThat(settings.text(Parameters.DN_TARGETS)).isEqualTo("127.0.0.1:1");
    assertThat(settings.ignored()).isEmpty();
  }

  @Test
  void theOtherFilesWinWithAWarningThatShowsNoPassword() throws Exception {
    Files.write(
        home.resolve("iotdb-common.properties"),
        List.of("sync_require_credentials=false", "key_store_pwd=secret1", "cluster_name=same"));
    write(List.of("sync_require_credentials=true", "key_store_pwd=secret2", "cluster_name=same"));
    Settings settings = read();
    assertThat(settings.get(Parameters.SYNC_REQUIRE_CREDENTIALS)).isFalse();
    assertThat(settings.ignored())
        .satisfiesExactly(
            line ->
                assertThat(line)
                    .contains("sync_require_credentials=true", "'false' from iotdb-common"),
            line -> assertThat(line).startsWith("key_store_pwd=***").doesNotContain("secret"));
  }

  @Test
  void anExistingNodeKeepsItsDirectoriesNameAndAddresses() throws Exception {
    Settings before = start();
    write(ELSEWHERE);
    Settings after = start();
    assertThat(after.differencesTo(before)).isEmpty();
    assertThat(after.ignored())
        .hasSameSizeAs(ELSEWHERE)
        .allMatch(line -> line.contains("already exists"));
  }

  @Test
  void aNewNodeUsesTheFileAndKeepsWhatItTook() throws Exception {
    write(ELSEWHERE);
    Settings first = start();
    assertThat(first.folder(Parameters.DN_DATA_DIR)).isEqualTo(home.resolve("other/data"));
    assertThat(start().differencesTo(first)).isEmpty();
    assertThat(read().ignored()).isEmpty();

    write(ELSEWHERE.stream().map(line -> line.replace("other/data", "third/data")).toList());
    assertThat(read().differencesTo(first)).isEmpty();
    assertThat(read().ignored()).singleElement().asString().startsWith("dn_data_dirs=third/data");
  }

  @Test
  void aNodeInTheDefaultDirectoriesKeepsItsPortWhenTheFileIsRemoved() throws Exception {
    write(List.of("dn_rpc_port=7000"));
    start();
    Files.delete(home.resolve(SystemFile.NAME));
    assertThat(read().get(Parameters.DN_RPC_PORT)).isEqualTo(7000);
  }

  @Test
  void aFirstStartThatFailedFixesNothing() throws Exception {
    write(List.of("dn_rpc_port=7000"));
    read().savePlacement("datanode");
    write(List.of());
    start();
    assertThat(read().get(Parameters.DN_RPC_PORT)).isEqualTo(6667);
  }

  private void write(List<String> lines) throws IOException {
    Files.write(home.resolve(SystemFile.NAME), lines);
  }

  private Settings read() throws IOException, SettingsException {
    return Settings.read(home, home, Map.of());
  }

  /** Does to the system directories what the start of a standalone node does. */
  private Settings start() throws IOException, SettingsException {
    Settings settings = read();
    for (Map.Entry<String, NodePlacement> role : NodePlacement.OF_ROLE.entrySet()) {
      settings.savePlacement(role.getKey());
      Path directory = Files.createDirectories(settings.folder(role.getValue().systemDirectory()));
      Files.writeString(directory.resolve(role.getValue().identityFile()), "");
    }
    return settings;
  }
}
