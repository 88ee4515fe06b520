package io.sluice.it.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Volume;
import io.sluice.it.Build;
import io.sluice.tools.local.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.testcontainers.containers.Container;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** A container in which a test runs commands as root. */
final class Machine implements AutoCloseable {
  private static final String RELEASE_050 = "fcf27acf";

  /** systemd mounts the control groups of the container's own namespace, for writing. */
  private static final String BOOT =
      """
      umount -R /sys/fs/cgroup
      systemctl mask apt-daily.timer apt-daily-upgrade.timer getty.target systemd-sysctl systemd-binfmt
      exec /sbin/init
      """;

  private static final String LOGS =
      "journalctl -n 30 -u 'sluice*'; tail -n 15 /var/log/sluice/*/*";

  private final GenericContainer<?> container;

  /** Starts a machine without a network or systemd. */
  Machine(String image) {
    this(image, container -> {});
  }

  /** Starts a machine without systemd. */
  Machine(String image, Consumer<GenericContainer<?>> setup) {
    container = container(image);
    container
        .withCreateContainerCmdModifier(
            command -> command.withUser("root").getHostConfig().withInit(true))
        .withCommand("sleep", "infinity");
    setup.accept(container);
    container.start();
  }

  /** Boots a machine with systemd. Its apt timers are off. */
  static Machine boot(Consumer<GenericContainer<?>> setup)
      throws IOException, InterruptedException {
    var machine =
        new Machine(
            TestImage.withSystemd(),
            container -> {
              container
                  .withEnv("container", "docker")
                  .withTmpFs(Map.of("/run", "rw,exec"))
                  .withCommand("sh", "-c", BOOT)
                  .withCreateContainerCmdModifier(
                      command ->
                          command
                              .getHostConfig()
                              .withInit(false)
                              .withCgroupnsMode("private")
                              .withCapAdd(Capability.SYS_ADMIN)
                              .withSecurityOpts(List.of("apparmor=unconfined")));
              setup.accept(container);
            });
    machine.awaitBoot();
    return machine;
  }

  /** Kills all processes at once, and boots again. Unlike a power cut, this loses no writes. */
  void reset() throws IOException, InterruptedException {
    container.getDockerClient().restartContainerCmd(id()).withTimeout(0).exec();
    awaitBoot();
  }

  private void awaitBoot() throws IOException, InterruptedException {
    run(
        "timeout 180 sh -c 'until systemctl is-system-running | grep -qE \"running|degraded\"; do sleep 0.5; done'");
  }

  String id() {
    return container.getContainerId();
  }

  static GenericContainer<?> container(String image) {
    GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(image));
    container.withNetworkMode("none").withEnv("SLUICE_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
    return container;
  }

  /** Mounts a directory for reading. With its own method, Testcontainers would pull an image. */
  static void mount(GenericContainer<?> container, Path source, String target) {
    container.withCreateContainerCmdModifier(
        command -> {
          var binds = new ArrayList<>(List.of(command.getHostConfig().getBinds()));
          binds.add(new Bind(source.toString(), new Volume(target), AccessMode.ro));
          command.getHostConfig().withBinds(binds);
        });
  }

  /** Copies the Debian packages of this build into /root. */
  void copyPackages() throws IOException {
    copyPackages(Build.root().resolve("docker/target"), "/root");
  }

  void copyPackages(Path source, String target) throws IOException {
    try (Stream<Path> files = Files.walk(source, 2)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".deb")).toList()) {
        copy(file, target);
      }
    }
  }

  void copy(Path file, String directory) {
    container.copyFileToContainer(
        MountableFile.forHostPath(file), directory + "/" + file.getFileName());
  }

  /** Installs the release of a commit with both additions. */
  void installRelease(String commit) throws IOException, InterruptedException {
    Path packages = Files.createTempDirectory("sluice-packages");
    Programs.run(Build.root() + "/.ci/released-packages", commit, packages.toString());
    copyPackages(packages, "/root/old");
    Programs.run("rm", "-r", packages.toString());
    run("apt-get install -y ./old/*.deb");
  }

  /** Installs version 0.5.0, and keeps root/root on purpose so that it can be upgraded. */
  void installRelease050() throws IOException, InterruptedException {
    // Its unit signals the node's process, which fails if that has not yet changed its user.
    run(
        """
        if [ -d /run/systemd/system ]; then
          printf '[Service]\\nType=exec\\n' | install -D -m 644 /dev/stdin /run/systemd/system/sluice.service.d/exec.conf
        fi
        """);
    installRelease(RELEASE_050);
    run("echo SLUICE_ROOT_PASSWORD=root >/etc/sluice/box.env");
  }

  /** Runs the code block of a page of the manual that contains a text. */
  String follow(String page, String text, Map<String, String> replacements)
      throws IOException, InterruptedException {
    String script =
        Build.codeBlock(page, text).replace("sudo ", "").replace("apt install", "apt install -y");
    for (Map.Entry<String, String> replacement : replacements.entrySet()) {
      script = script.replace(replacement.getKey(), replacement.getValue());
    }
    return run("exec 2>&1\n" + script);
  }

  /** Repeats a command until its output contains a text. */
  void awaitOutput(String script, String text) {
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> assertThat(run(script)).contains(text));
  }

  /** Runs commands in /root, requires that all of them succeed, and returns their output. */
  String run(String script) throws IOException, InterruptedException {
    System.out.println(Instant.now() + " " + script.strip().lines().findFirst().orElse(""));
    Container.ExecResult result =
        container.execInContainer("bash", "-c", "cd /root; set -e\n" + script);
    if (result.getExitCode() != 0) {
      System.out.println(container.execInContainer("sh", "-c", LOGS).getStdout());
    }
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
