package io.sluice.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.it.Build;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.testcontainers.containers.Container;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** A container without a network or systemd, in which a test runs commands as root. */
final class Machine implements AutoCloseable {
  private final GenericContainer<?> container;

  Machine(String image) {
    container = container(image);
    container
        .withCreateContainerCmdModifier(
            command -> command.withUser("root").getHostConfig().withInit(true))
        .withCommand("sleep", "infinity")
        .start();
  }

  static GenericContainer<?> container(String image) {
    GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(image));
    container.withNetworkMode("none").withEnv("SLUICE_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    return container;
  }

  /** Copies the Debian packages of this build into /root. */
  void copyPackages() throws IOException {
    copyPackages(Build.root().resolve("docker/target"), "/root");
  }

  void copyPackages(Path source, String target) throws IOException {
    try (Stream<Path> files = Files.walk(source, 2)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".deb")).toList()) {
        container.copyFileToContainer(
            MountableFile.forHostPath(file), target + "/" + file.getFileName());
      }
    }
  }

  /** Runs commands in /root, requires that all of them succeed, and returns their output. */
  String run(String script) throws IOException, InterruptedException {
    Container.ExecResult result =
        container.execInContainer("bash", "-c", "cd /root; set -e\n" + script);
    assertThat(result.getExitCode())
        .as("%s%n%s%s", script, result.getStdout(), result.getStderr())
        .isZero();
    return result.getStdout().strip();
  }

  @Override
  public void close() {
    container.close();
  }
}
