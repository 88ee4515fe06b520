package io.sluice.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades that are interrupted or refused, on a machine with systemd that runs 0.5.0. */
@NeedsEngine
@Tag("fleet")
class UnattendedUpgradeIT {
  /** Conditions that hold at successive steps of the upgrade, in /usr/lib/sluice. */
  private static final List<String> STEPS =
      List.of(
          "compgen -G 'installed/lib/server/*.dpkg-new'",
          "[ -e versions/0.5.0 ]",
          "compgen -G 'installed/lib/server/sluice-*.dpkg-new'",
          "[ -e activate ]",
          "[ -e versions/new ]",
          "! [ current -ef versions/0.5.0 ]");

  private AptRepository repository;
  private Machine machine;
  private int rows;

  @BeforeEach
  void boot(@TempDir Path directory) throws Exception {
    repository = new AptRepository(directory);
    repository.release();
    machine = Machine.boot(repository::mountIn);
  }

  @AfterEach
  void stop() throws Exception {
    if (machine != null) {
      machine.close();
    }
    if (repository != null) {
      repository.close();
    }
  }

  @Test
  void aNodeStartsAfterAResetAtEachStepAndTheUpgradeIsCompleted() throws Exception {
    runRelease050();
    for (String step : STEPS) {
      machine.run(
          """
          cd /usr/lib/sluice
          %s --no-block
          until %s; do [ $SECONDS -lt 120 ] || { journalctl -u "apt-*"; cat /var/log/unattended-upgrades/*; exit 1; }; done
          kill -STOP -1
          """
              .formatted(AptRepository.DAILY_UPGRADE, step));
      machine.reset();
      assertKeepsAllRows();
      assertThat(
              machine.run("sluice opcua browse opc.tcp://127.0.0.1:1 --security none 2>&1 || true"))
          .contains("127.0.0.1:1")
          .doesNotContain("package");
    }

    AptRepository.runDailyUpgrade(machine);
    assertThat(machine.run("dpkg --audit; dpkg-query -W 'sluice*'"))
        .hasLineCount(4)
        .doesNotContain("0.5.0");
    assertRuns(AptRepository.version());
  }

  @Test
  void theOldProcessContinuesUntilTheNewVersionCanRun() throws Exception {
    machine.run(
        """
        mkdir /usr/lib/sluice /var/lib/sluice
        mount -t tmpfs -o size=200m,mode=755 programs /usr/lib/sluice
        mount -t tmpfs -o size=400m data /var/lib/sluice
        """);
    runRelease050();
    String process = machine.run("sluice status");
    assertThat(AptRepository.runDailyUpgrade(machine)).contains("No space left");
    assertThat(machine.run("sluice status")).isEqualTo(process);

    machine.run("mount -o remount,size=400m /usr/lib/sluice");
    machine.run(
        "echo dn_rpc_port=high >>/etc/sluice/iotdb-datanode.properties; ls -id /usr/lib/sluice/lib/server >jars");
    assertThat(AptRepository.runDailyUpgrade(machine))
        .contains("not activated", "dn_rpc_port", "0.5.0 remains active");
    machine.run(
        """
        ls -id /usr/lib/sluice/lib/server | cmp - jars
        systemctl start --no-block sluice-activate
        timeout 60 sh -c 'until pgrep -f "[S]tartDryRun"; do :; done'
        systemctl stop sluice-activate
        """);
    assertThat(machine.run("sluice status")).isEqualTo(process);
    assertKeepsAllRows();
    assertThat(
            machine.run(
                "python3 -c \"from urllib.request import *; print(urlopen('http://127.0.0.1:18080/openapi.json').status)\"; ls /usr/lib/sluice/lib/server/"))
        .contains("200", "sluice-common-0.5.0.jar");

    machine.run("sed -i '$d' /etc/sluice/iotdb-datanode.properties");
    retry();
    assertRuns(AptRepository.version());
    machine.run("test ! -e /usr/lib/sluice/lib/server");

    process = machine.run("sluice status");
    repository.releaseNext();
    machine.run(
        """
        mkdir -p /opt/java/bin
        printf '#!/bin/sh\\necho openjdk version \\\\"11\\\\"' >/opt/java/bin/java
        chmod +x /opt/java/bin/java
        echo JAVA_HOME=/opt/java >/etc/sluice/box.env
        """);
    AptRepository.runDailyUpgrade(machine);
    awaitProblem("/opt/java/bin/java is Java 11");

    machine.run(
        "printf '%s\\n' SLUICE_JAVA_OPTS= 'SLUICE_JAVA_OPTS = a-secret' >/etc/sluice/box.env");
    retry();
    awaitProblem("Java has failed");
    assertThat(machine.run("sluice cli -e 'SHOW PROBLEMS'")).doesNotContain("a-secret");

    machine.run(
        "cd /etc/systemd/system; mkdir sluice.service.d; printf '[Service]\\nEnvironment=\"SLUICE_dn_rpc_port=very high\"\\n' >sluice.service.d/port.conf");
    machine.run("rm /etc/sluice/box.env; systemctl daemon-reload");
    retry();
    awaitProblem("very high");
    machine.run("rm -r /etc/systemd/system/sluice.service.d; systemctl daemon-reload");

    machine.run(
        "cd /var/lib/sluice; fallocate -l $(($(df -m --output=avail . | tail -n 1) - 60))M filler");
    retry();
    awaitProblem("less than 64 MB");

    machine.run(
        """
        rm /var/lib/sluice/filler
        systemd-run --unit broker python3 -m http.server --bind 127.0.0.1 1883
        echo enable_mqtt_service=true >>/etc/sluice/iotdb-common.properties
        """);
    retry();
    awaitProblem("mqtt_port=1883");
    assertThat(machine.run("sluice status")).isEqualTo(process);

    machine.run("systemctl stop broker");
    retry();
    assertRuns("9.9.9");
    assertThat(machine.run("sluice cli -e 'SHOW PROBLEMS'")).doesNotContain("UPGRADE_REFUSED");
  }

  @Test
  void aVersionIsNeitherInstalledNorActivatedUnlessItsSuiteStillOffersIt() throws Exception {
    String version = AptRepository.version();
    repository.addTo(machine, "copy:/srv/sluice", "canary");
    AptRepository.enableUnattendedUpgrades(machine);
    machine.run(
        """
        apt-get install -y sluice
        sluice start
        cmp /{etc,lib}/systemd/system/apt-daily-upgrade.service.d/refresh-sluice.conf
        rm /etc/systemd/system/apt-daily-upgrade.service.d/refresh-sluice.conf
        systemctl daemon-reload
        """);
    String download = "rm -f /var/lib/apt/periodic/*; systemctl start apt-daily.service; ";
    String install = "systemctl start apt-daily-upgrade.service; ";
    String installed = "dpkg-query -Wf '${Version}' sluice";
    String disconnect = "mount -t tmpfs empty /srv/sluice; ";
    String connect = "umount /srv/sluice; ";

    repository.releaseNext();
    machine.run(download + "ls /var/cache/apt/archives/sluice_9.9.9_all.deb");
    repository.publish("canary", version);
    assertThat(machine.run(install + installed)).isEqualTo(version);

    repository.publish("canary", "9.9.9");
    assertThat(machine.run(download + disconnect + install + connect + installed))
        .isEqualTo(version);

    machine.run("echo SLUICE_dn_rpc_port=high >/etc/sluice/box.env");
    assertThat(machine.run(download + install + installed)).isEqualTo("9.9.9");
    machine.run("rm /etc/sluice/box.env; " + disconnect);
    retry();
    awaitProblem("cannot be read");
    machine.run(connect);
    repository.publish("canary", version);
    retry();
    awaitProblem("no longer offers");
    assertRuns(version);

    machine.run("sluice activate");
    assertRuns("9.9.9");
  }

  @Test
  void theUpgradeCanBeMovedToAnotherTime() throws Exception {
    machine.run("systemctl unmask apt-daily-upgrade.timer");
    machine.follow("operate/repository.md", "OnCalendar", Map.of());

    assertThat(machine.run("systemctl show -p TimersCalendar apt-daily-upgrade.timer"))
        .containsOnlyOnce("OnCalendar")
        .contains("22:00:00");
  }

  @Test
  void aDowngradeKeepsTheProtectionAndAStoppedNodeStaysStopped() throws Exception {
    machine.installRelease050();
    repository.addTo(machine, "file:/srv/sluice", "canary");
    machine.run(
        "apt-get install -y sluice; apt-get install -y --allow-downgrades ./old/sluice_*.deb; sluice start");
    String process = machine.run("sluice status");

    machine.run("echo SLUICE_dn_rpc_port=high >/etc/sluice/box.env; apt-get install -y sluice");
    assertThat(machine.run("sluice status")).isEqualTo(process);

    machine.run("sluice stop; rm /etc/sluice/box.env");
    assertThat(
            machine.run(
                """
                cd /usr/lib/sluice
                sh -c 'sleep 60; :' -Dsluice.home=/var/lib/sluice -cp "$PWD/lib/server/*" io.sluice.common.node.Main standalone &>/dev/null &
                sluice activate; sluice status
                """))
        .contains(AptRepository.version() + " is active", "no node runs");
  }

  private void runRelease050() throws Exception {
    machine.installRelease050();
    repository.addTo(machine, "file:/srv/sluice", "canary");
    AptRepository.enableUnattendedUpgrades(machine);
    machine.run(
        """
        sed -i 's/^enable_rest_service=.*/enable_rest_service=true/' /etc/sluice/*.properties
        echo '# edited' >>/etc/sluice/iotdb-common.properties
        chown sluice /var/lib/sluice
        sluice start
        """);
    assertKeepsAllRows();
  }

  /** Runs what the timer of the package runs. */
  private void retry() throws Exception {
    machine.run(
        "systemctl is-active sluice-activate.timer; systemctl start sluice-activate || true");
  }

  private void awaitProblem(String text) {
    machine.awaitOutput("sluice cli -e 'SHOW PROBLEMS' | grep UPGRADE_REFUSED", text);
  }

  private void assertRuns(String version) throws Exception {
    assertThat(machine.run("ls /usr/lib/sluice/versions")).hasLineCount(1).startsWith(version);
    assertKeepsAllRows();
  }

  private void assertKeepsAllRows() {
    rows++;
    machine.awaitOutput(
        "sluice cli -e 'INSERT INTO root.a.d(time, v) VALUES (%d, 1); SELECT v FROM root.a.d'"
            .formatted(rows),
        "Total line number = " + rows);
  }
}
