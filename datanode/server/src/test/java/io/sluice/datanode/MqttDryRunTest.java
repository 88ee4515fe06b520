package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.config.Settings;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MqttDryRunTest {
  private static final Path MANUAL =
      Path.of(System.getProperty("sluice.root", "../..")).resolve("docs/ingest/mqtt-rules.md");
  private static final Pattern EXAMPLE =
      Pattern.compile("```ini\n(.*?)```.*?```console\n(.*?)```", Pattern.DOTALL);
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^\\$ \\./sluice mqtt-dry-run (\\S+) '(.*)'$");

  @TempDir Path conf;
  private final StringBuilder out = new StringBuilder();

  private boolean run(String topic, String payload) throws Exception {
    return MqttDryRun.run(
        Settings.read(conf, conf, Map.of()),
        topic,
        payload.getBytes(StandardCharsets.UTF_8),
        line -> out.append(line).append('\n'));
  }

  @Test
  void theExamplesOfTheManualPrintWhatItShows() throws Exception {
    List<MatchResult> examples = EXAMPLE.matcher(Files.readString(MANUAL)).results().toList();
    assertThat(examples).hasSize(6);
    for (MatchResult example : examples) {
      Files.writeString(conf.resolve("mqtt-rules.conf"), example.group(1));
      out.setLength(0);
      for (MatchResult command : COMMAND.matcher(example.group(2)).results().toList()) {
        out.append(command.group()).append('\n');
        run(command.group(1), command.group(2));
      }
      assertThat(out.toString()).isEqualTo(example.group(2));
    }
  }

  @Test
  void theRulesForDevicesFitIntoOneFile() throws Exception {
    Files.writeString(
        conf.resolve("mqtt-rules.conf"),
        EXAMPLE
            .matcher(Files.readString(MANUAL))
            .results()
            .map(example -> example.group(1))
            .collect(Collectors.joining()));

    assertThat(run("stat/plug/POWER", "OFF")).isTrue();
  }

  private void subscribe(String settings) throws Exception {
    Files.writeString(
        conf.resolve("iotdb-common.properties"), "mqtt_broker_url=mqtt://localhost\n" + settings);
    out.setLength(0);
  }

  @Test
  void appliesTheConfinementOfASubscription() throws Exception {
    subscribe("");
    assertThat(run("plant/a", "1")).isFalse();
    assertThat(out).contains("the node does not subscribe");

    subscribe("mqtt_path_prefix=root.site");
    assertThat(run("plant/a", "m v=1")).isTrue();
    assertThat(out).contains("root.site.plant.a.m.v");

    subscribe("mqtt_broker_topics=plant/#");
    assertThat(run("other/a", "1")).isFalse();
    assertThat(out).contains("not in mqtt_broker_topics");
  }

  @Test
  void namesTheSourcesOnlyIfTheyDiffer() throws Exception {
    subscribe("mqtt_broker_topics=plant/#\nenable_mqtt_service=true");
    assertThat(run("plant/a", "1")).isTrue();
    assertThat(run("other/a", "1")).isTrue();
    assertThat(out).doesNotContain("From ");

    assertThat(run("plant/a", "m v=1")).isTrue();
    assertThat(out)
        .containsSubsequence(
            "From a client:", "root.plant.m.v", "From the broker:", "root.plant.a.m.v");
  }

  @Test
  void showsAMissingFileReplacedValuesAndRejections() throws Exception {
    assertThat(run("a/b", "m v=1 1700000000\nm v=2 1700000000\nm w=3\nm w=4")).isTrue();
    assertThat(run("a/b", "[{\"ts\":1700000000,\"v\":1},{\"ts\":1700000000,\"v\":2}]")).isFalse();
    assertThat(run("a/b", "{")).isFalse();

    assertThat(out.toString())
        .startsWith("There is no file " + conf.resolve("mqtt-rules.conf"))
        .contains("DOUBLE  2.0  (replaces a value above)", "Rejected: the payload is neither")
        .contains("arrival+1  DOUBLE  4.0", "Partly rejected: the point of root.a.b.v");
  }
}
