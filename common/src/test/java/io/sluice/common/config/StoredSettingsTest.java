package io.sluice.common.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.node.Reconfiguration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredSettingsTest {
  private static final String KEY = "ip_white_list";

  @TempDir Path home;

  @Test
  void aValueSurvivesAReloadAndARestartUntilItIsReset() throws Exception {
    Files.writeString(home.resolve("iotdb-common.properties"), KEY + "=10.0.0.0/8\n");
    Reconfiguration node = start();
    node.set(change("::1/128\nsync_require_credentials=true"), false);
    node.reload();
    assertThat(node.warnings()).singleElement().asString().startsWith(KEY + "=10.0.0.0/8 in");

    node = start();
    assertThat(whiteList(node)).isEqualTo("::1/128\nsync_require_credentials=true");
    assertThat(node.running().get(Parameters.SYNC_REQUIRE_CREDENTIALS)).isFalse();
    node.set(new ConfigurationChange(Map.of(), Set.of(KEY)), false);
    assertThat(whiteList(node)).isEqualTo("10.0.0.0/8");
    assertThat(whiteList(start())).isEqualTo("10.0.0.0/8");
  }

  @Test
  void neitherACheckNorARefusedValueIsStored() throws Exception {
    Reconfiguration node = start();
    node.set(change("10.0.0.0/8"), true);
    node.onReload(
        (fresh, dryRun) -> {
          throw new Reconfiguration.SettingsRefusedException("no");
        });
    assertThatThrownBy(() -> node.set(change("11.0.0.0/8"), false)).hasMessage("no");
    assertThat(whiteList(node)).isEqualTo("127.0.0.1/32");
    assertThat(whiteList(start())).isEqualTo("127.0.0.1/32");
  }

  @Test
  void aChangeDoesNotLoadWhatIsBeingEditedInTheFiles() throws Exception {
    Reconfiguration node = start();
    Files.writeString(home.resolve("iotdb-common.properties"), "sync_require_credentials=true\n");
    node.set(change("10.0.0.0/8"), false);
    assertThat(node.running().get(Parameters.SYNC_REQUIRE_CREDENTIALS)).isFalse();
  }

  private static ConfigurationChange change(String value) {
    return new ConfigurationChange(Map.of(KEY, value), Set.of());
  }

  private static String whiteList(Reconfiguration node) {
    return node.running().text(Parameters.IP_WHITE_LIST);
  }

  private Reconfiguration start() throws Exception {
    Reconfiguration.Source source = () -> Settings.read(home, home, Map.of());
    Settings files = source.read();
    return new Reconfiguration(
        source, files, StoredSettings.of(files, List.of("confignode", "datanode")));
  }
}
