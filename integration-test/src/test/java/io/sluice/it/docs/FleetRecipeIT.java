package io.sluice.it.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.common.net.FreePorts;
import io.sluice.it.Build;
import io.sluice.it.TestClusters;
import io.sluice.it.mqtt.Mosquitto;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.LocalSecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs the commands of {@code docs/fleet/enrolment.md}, with two directories in place of two
 * machines.
 */
@Tag("fleet")
class FleetRecipeIT {
  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  /** Stands in for the Debian package's command, for a node in {@code $NODE}. */
  private static final String MACHINE =
      """
      sudo() { "$@"; }
      apt() { :; }
      mosquitto_pub() { command mosquitto_pub -h 127.0.0.1 -p "$MQTT_PORT" "$@"; }
      sluice() {
        case "$1" in
          cli) "$LAUNCHER" "$@" -p "$PORT" ;;
          restart) sluice stop; set -a; . "$NODE/box.env"; sluice start standalone ;;
          *) "$LAUNCHER" "$@" --home "$NODE" --conf "$NODE/conf" ;;
        esac
      }
      """;

  private final Map<String, String> placeholders = new HashMap<>();

  @Test
  void aReadingTravelsFromMqttToTheCloud() throws Exception {
    Mosquitto.assumeInstalled();
    List<String> steps =
        Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL)
            .matcher(Files.readString(Build.root().resolve("docs/fleet/enrolment.md")))
            .results()
            .map(block -> block.group(1))
            .toList();
    assertThat(steps).hasSize(6);
    LocalNode cloud = CLUSTERS.named("cloud").addStandalone();
    LocalNode box = CLUSTERS.named("box").addStandalone();
    try (var ports = new FreePorts()) {
      cloud.set("ip_white_list", "");
      cloud.set("mqtt_port", "1883");
      box.set("cluster_name", "defaultCluster");
      box.set("mqtt_port", ports.take(1).get(0).toString());
      placeholders.put("--host cloud.example.com", "--host 127.0.0.1");
      placeholders.put("cloud.example.com:6667", "127.0.0.1:" + cloud.port("dn_rpc_port"));
      placeholders.put("0.0.0.0", "127.0.0.1");
      placeholders.put("/etc/sluice/", "$NODE/");

      run(cloud, steps.get(0));
      placeholders.put(
          " TOKEN --", " " + find("(sluice1[.\\w]+)", run(cloud, steps.get(1))) + " --");
      String password = find("shown again: (\\w+)", run(box, steps.get(2)));
      run(box, steps.get(3));
      Files.writeString(box.home().resolve("mosquitto_pub"), "-u sensors\n-P " + password + "\n");
      run(box, steps.get(4));

      await()
          .atMost(Duration.ofSeconds(60))
          .untilAsserted(
              () ->
                  assertThat(run(cloud, steps.get(5)))
                      .contains(
                          "ONLINE", "OU=Sluice box", "root.site17.line.oven.temperature", "21.5"));
    } finally {
      box.maintain("stop");
      cloud.maintain("stop");
    }
  }

  private static String find(String pattern, String output) {
    assertThat(output).containsPattern(pattern);
    return Pattern.compile(pattern).matcher(output).results().findFirst().orElseThrow().group(1);
  }

  private String run(LocalNode machine, String commands) throws Exception {
    String script = commands;
    for (Map.Entry<String, String> placeholder : placeholders.entrySet()) {
      script = script.replace(placeholder.getKey(), placeholder.getValue());
    }
    Path output = Files.createTempFile(CLUSTERS.folder(), "step", ".txt");
    var shell = new ProcessBuilder("bash", "-ec", MACHINE + script);
    shell.environment().putAll(Build.environment());
    shell.environment().keySet().removeAll(LocalSecrets.ENVIRONMENT.keySet());
    shell.environment().put("XDG_CONFIG_HOME", machine.home().toString());
    shell.environment().put("SLUICE_SHARED_MACHINE", "true");
    shell.environment().put("LAUNCHER", Build.root().resolve("sluice").toString());
    shell.environment().put("NODE", machine.home().toString());
    shell.environment().put("PORT", String.valueOf(machine.port("dn_rpc_port")));
    shell.environment().put("MQTT_PORT", String.valueOf(machine.port("mqtt_port")));
    int status = shell.redirectErrorStream(true).redirectOutput(output.toFile()).start().waitFor();
    assertThat(status).as(Files.readString(output)).isZero();
    return Files.readString(output);
  }
}
