package io.sluice.it.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.GenericContainer;

/** Installs the Debian package on a machine without systemd, and starts the image. */
@NeedsEngine
@Tag("fleet")
class InstallationIT {
  @Test
  void thePackageKeepsDataAndConfigurationThroughUpgradeAndRemoval(@TempDir Path next)
      throws Exception {
    try (var machine = new Machine(TestImage.tools())) {
      machine.copyPackages();

      machine.run(
          """
          apt-get install -y ./sluice_*.deb ./sluice-libraries_*.deb
          sed -i 's/^dn_rpc_port=.*/dn_rpc_port=6700/' /etc/sluice/iotdb-datanode.properties
          echo 'SLUICE_cluster_name="site17"' >/etc/sluice/box.env
          sluice start
          sluice cli -p 6700 -e 'INSERT INTO root.plant.pump(time, flow) VALUES (1, 21.5)'
          sluice backup --to /root/backup
          """);
      assertThat(machine.run("ps -o user= -C java")).isEqualTo("sluice");
      assertThat(machine.run("cat /var/log/sluice/standalone/node.log")).contains("ready");
      assertThat(machine.run(asNobody("sluice cli -p 6700 -e 'SHOW VERSION'"))).contains("801");
      assertThat(
              machine.run(
                  asNobody(
                      "find /var/lib/sluice /var/log/sluice /etc/sluice -type f -readable 2>/dev/null")))
          .isEmpty();
      assertThat(machine.run("sluice password; sluice secret")).matches("\\w{24}\n\\w{48}");
      String before = machine.run("sluice status");

      NextRelease.write(next);
      machine.copyPackages(next, "/root/next");
      machine.run("apt-get install -y -o Dpkg::Options::=--force-confold ./next/sluice_*.deb");
      assertThat(machine.run("sluice status")).startsWith("standalone runs").isNotEqualTo(before);
      assertThat(machine.run("ls /usr/lib/sluice/versions")).matches("9.9.9-\\w+");
      assertThat(machine.run("grep -h ^OOMPolicy /lib/systemd/system/sluice*"))
          .isEqualTo("OOMPolicy=continue\nOOMPolicy=continue");
      assertThat(machine.run("tail -n 1 /etc/sluice/iotdb-common.properties")).endsWith("# new");
      String query = "SELECT flow FROM root.plant.pump; SHOW VARIABLES";
      assertThat(machine.run("sluice cli -p 6700 -e '" + query + "'")).contains("21.5", "site17");

      machine.run("apt-get remove -y sluice sluice-libraries");
      assertThat(machine.run("pgrep java || ls -d /usr/bin/sluice /usr/lib/sluice || true"))
          .isEmpty();
      machine.run("test -f /etc/sluice/iotdb-datanode.properties; apt-get purge -y sluice");

      machine.run("apt-get install -y ./sluice_*.deb ./sluice-libraries_*.deb; sluice start");
      assertThat(machine.run("sluice cli -e '" + query + "'")).contains("21.5");
      assertThat(machine.run("find /var/lib/sluice/data ! -user sluice")).isEmpty();
    }
  }

  private static String asNobody(String command) {
    return "cd /; (setpriv --reuid 65534 --regid 65534 --clear-groups %s) 2>&1 || true"
        .formatted(command);
  }

  @Test
  void theEngineShowsTheLogOfANodeWhoseShellFindsTheGeneratedPassword() throws Exception {
    try (GenericContainer<?> node = Machine.container(TestImage.name())) {
      node.start();

      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(
              () -> assertThat(node.getLogs()).containsPattern("INFO .* standalone ready"));

      assertThat(node.execInContainer("sluice", "cli", "-e", "SHOW VERSION").getExitCode())
          .isZero();
      assertThat(
              node.execInContainer("sluice", "cli", "-pw", "root", "-e", "SHOW VERSION")
                  .getStderr())
          .contains("801");
      assertThat(node.execInContainer("entrypoint.sh", "password").getStdout())
          .matches("\\w{24}\n");
    }
  }

  @Test
  void authorityLeavesANodeToItsSupervisorAndAContainerNeedsAName() throws Exception {
    try (var machine = new Machine(TestImage.name())) {
      String output =
          machine.run(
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
      assertThat(machine.run("find /var/lib/sluice ! -user sluice")).isEmpty();
    }
  }
}
