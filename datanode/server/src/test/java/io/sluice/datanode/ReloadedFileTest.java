package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.config.ConfigurationChange;
import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.node.Reconfiguration;
import io.sluice.datanode.mqtt.rule.Rules;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReloadedFileTest {
  private static final String VALID = "[a/#]\nignore = true\n";
  private static final String INVALID = "[b/#]\nignore = maybe\n";

  @TempDir Path home;
  private final NodeProblems problems = new NodeProblems();
  private Reconfiguration reconfiguration;

  private ReloadedFile<Rules> start() throws Exception {
    Settings settings = Settings.read(home, home, Map.of());
    Files.createDirectories(settings.folder(Parameters.DN_SYSTEM_DIR));
    ReloadedFile<Rules> rules = new ReloadedFile<>(MqttStartup.RULES, settings, problems);
    reconfiguration = new Reconfiguration(() -> settings, settings);
    reconfiguration.onReloadOfFiles(rules);
    return rules;
  }

  private void write(String text) throws IOException {
    Files.writeString(home.resolve("mqtt-rules.conf"), text);
  }

  @Test
  void aMistakeKeepsThePreviousRulesEvenAfterARestart() throws Exception {
    ReloadedFile<Rules> rules = start();
    write(VALID);
    reconfiguration.reload();
    write(INVALID);

    assertThatThrownBy(reconfiguration::reload)
        .hasMessageContainingAll("mqtt-rules.conf", "line 2: ignore: 'maybe'");
    reconfiguration.set(new ConfigurationChange(Map.of(), Set.of()), true);
    assertThat(rules.get().match("a/x").ignored()).isTrue();

    rules = start();
    assertThat(rules.get().match("a/x").ignored()).isTrue();
    assertThat(problems.messages()).singleElement().asString().contains("MQTT_RULES", "line 2");

    Files.delete(home.resolve("mqtt-rules.conf"));
    reconfiguration.reload();
    assertThat(rules.get()).isEqualTo(Rules.NONE);
    assertThat(problems.messages()).isEmpty();
  }

  @Test
  void aMistakePreventsTheFirstStart() throws Exception {
    write(INVALID);

    assertThatThrownBy(this::start).isInstanceOf(IOException.class).hasMessageContaining("line 2");
  }

  @Test
  void readsAFileFromWindows() throws Exception {
    Files.writeString(
        home.resolve("mqtt-rules.conf"), VALID.replace("\n", "\r\n"), StandardCharsets.UTF_16);

    assertThat(start().get().match("a/x").ignored()).isTrue();
  }
}
