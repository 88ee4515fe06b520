package io.sluice.it.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Build;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.Container;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.MountableFile;

/** Installs the Debian package on a machine without systemd, and starts the image. */
@NeedsEngine
@Tag("fleet")
class InstallationIT {
  private static final String QUICK_START = "-XX:TieredStopAtLevel=1";

  @Test
  void thePackageKeepsDataAndConfigurationThroughUpgradeAndRemoval() throws Exception {
    try (GenericContainer<?> machine = container(TestImage.tools())) {
      machine
          .withCopyFileToContainer(MountableFile.forHostPath(debianPackage()), "/root/sluice.deb")
          .withCreateContainerCmdModifier(command -> command.getHostConfig().withInit(true))
          .withCommand("sleep", "infinity")
          .start();

      run(
          machine,
          """
          apt-get install -y ./sluice.deb
          sed -i 's/^dn_rpc_port=.*/dn_rpc_port=6700/' /etc/sluice/iotdb-datanode.properties
          echo 'SLUICE_cluster_name="site17"' >/etc/sluice/box.env
          sluice start
          sluice cli -p 6700 -e 'INSERT INTO root.plant.pump(time, flow) VALUES (1, 21.5)'
          sluice backup --to /root/backup
          """);
      assertThat(run(machine, "ps -o user= -C java")).isEqualTo("sluice");
      assertThat(run(machine, "cat /var/log/sluice/standalone/node.log")).contains("ready");
      String before = run(machine, "sluice status");

      run(
          machine,
          """
          dpkg-deb --raw-extract sluice.deb next
          sed -i 's/^Version: .*/&+1/' next/DEBIAN/control
          echo '# new' | tee -a next/etc/sluice/*.properties
          dpkg-deb -Znone --build next next.deb
          apt-get install -y -o Dpkg::Options::=--force-confold ./next.deb
          """);
      assertThat(run(machine, "sluice status")).startsWith("standalone runs").isNotEqualTo(before);
      assertThat(run(machine, "tail -n 1 /etc/sluice/iotdb-common.properties")).endsWith("# new");
      String query = "SELECT flow FROM root.plant.pump; SHOW VARIABLES";
      assertThat(run(machine, "sluice cli -p 6700 -e '" + query + "'")).contains("21.5", "site17");

      run(machine, "apt-get remove -y sluice");
      assertThat(run(machine, "pgrep java || ls -d /usr/bin/sluice /usr/lib/sluice || true"))
          .isEmpty();
      run(machine, "test -f /etc/sluice/iotdb-datanode.properties; apt-get purge -y sluice");

      run(machine, "apt-get install -y ./sluice.deb; sluice start");
      assertThat(run(machine, "sluice cli -e '" + query + "'")).contains("21.5");
      assertThat(run(machine, "find /var/lib/sluice/data ! -user sluice")).isEmpty();
    }
  }

  @Test
  void theEngineShowsTheLogOfANode() {
    try (GenericContainer<?> node = container(TestImage.name())) {
      node.start();

      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(
              () -> assertThat(node.getLogs()).containsPattern("INFO .* standalone ready"));
    }
  }

  @Test
  void authorityLeavesANodeToItsSupervisorAndAContainerNeedsAName() throws Exception {
    try (GenericContainer<?> machine = container(TestImage.name())) {
      machine
          .withCreateContainerCmdModifier(
              command -> command.withUser("root").getHostConfig().withInit(true))
          .withCommand("sleep", "infinity")
          .start();
      String output =
          run(
              machine,
              """
              cd /var/lib/sluice
              setpriv --reuid sluice --regid sluice --init-groups /opt/sluice/sluice run standalone --home . >/dev/null 2>&1 &
              until [ -s run/standalone.pid ]; do kill -0 $!; sleep 1; done
              /opt/sluice/sluice authority --host 192.0.2.1 --listen 127.0.0.2 --home .
              kill $!; wait $! || true
              /opt/sluice/sluice authority --host 192.0.2.1 --home . 2>&1 || true
              /opt/sluice/sluice join 127.0.0.1:1 "$(printf 'sluice1.%08d.%032d.%040d' 1 2 3)" --home . 2>&1 || true
              """);
      assertThat(output)
          .contains("Restart it as usual", "Start it as usual", "container needs a name");
      assertThat(run(machine, "find /var/lib/sluice ! -user sluice")).isEmpty();
    }
  }

  private static GenericContainer<?> container(String image) {
    GenericContainer<?> container = new GenericContainer<>(DockerImageName.parse(image));
    container.withNetworkMode("none").withEnv("SLUICE_JAVA_OPTS", QUICK_START);
    return container;
  }

  private static Path debianPackage() throws IOException {
    try (DirectoryStream<Path> packages =
        Files.newDirectoryStream(Build.root().resolve("docker/target"), "sluice_*_all.deb")) {
      return StreamSupport.stream(packages.spliterator(), false)
          .max(Path::compareTo)
          .orElseThrow(() -> new IOException("no Debian package; run mvn package"));
    }
  }

  /** Runs commands as root, requires that all of them succeed, and returns their output. */
  private static String run(GenericContainer<?> machine, String script) throws Exception {
    Container.ExecResult result =
        machine.execInContainer("bash", "-c", "cd /root; set -e\n" + script);
    assertThat(result.getExitCode())
        .as("%s%n%s%s", script, result.getStdout(), result.getStderr())
        .isZero();
    return result.getStdout().strip();
  }
}
