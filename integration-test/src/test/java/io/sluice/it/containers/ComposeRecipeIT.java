package io.sluice.it.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Build;
import io.sluice.it.ExternalProgram;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the manual's commands for the example with two edges and a cloud. */
@NeedsEngine
@Tag("fleet")
class ComposeRecipeIT {
  /** Debian has Compose only as a separate command. */
  private static final String PRELUDE =
      """
      set -e
      docker() { if [ "$1" = compose ]; then docker-compose "${@:2}"; else command docker "$@"; fi; }
      """;

  private final String project = "sluice" + ProcessHandle.current().pid();

  @Test
  void aRowOfTheEnrolledEdgeArrives() throws Exception {
    ExternalProgram.assumeInstalled(ExternalProgram.DOCKER_COMPOSE);
    try {
      run(Build.codeBlock("start/install.md", "compose-edge-cloud.yml up -d"));
      await()
          .atMost(Duration.ofMinutes(6))
          .pollInterval(Duration.ofSeconds(3))
          .untilAsserted(
              () ->
                  assertThat(
                          run("docker ps -q --filter health=healthy --filter label=com.docker.compose.project="
                                  + project)
                              .lines())
                      .hasSize(10));
      String recipe = Build.codeBlock("start/install.md", "entrypoint.sh authority");
      assertThat(run(recipe)).contains("sends its data to root.edge");
      List<String> lines = recipe.lines().toList();
      String query = lines.get(0) + "\n" + lines.get(lines.size() - 1);
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(run(query)).contains("21.5"));
    } finally {
      run("docker compose -f docker/compose-edge-cloud.yml down -v -t 0");
    }
  }

  private String run(String script) throws Exception {
    var builder =
        new ProcessBuilder("bash", "-c", PRELUDE + script)
            .directory(Build.root().toFile())
            .redirectErrorStream(true);
    builder
        .environment()
        .putAll(
            Map.of(
                "COMPOSE_PROJECT_NAME",
                project,
                "SLUICE_IMAGE",
                TestImage.name(),
                "COMPOSE_HTTP_TIMEOUT",
                "300"));
    // With port 0, the engine chooses a free one.
    Stream.of("EDGE", "EDGE_HTTP", "EDGE_MQTT", "PLANT", "CLOUD", "CLOUD_HTTP")
        .forEach(port -> builder.environment().put("SLUICE_" + port + "_PORT", "0"));
    Process shell = builder.start();
    shell.getOutputStream().close();
    String output = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertThat(shell.waitFor()).as("%s%n%s", script, output).isZero();
    return output;
  }
}
