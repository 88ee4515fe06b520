package io.sluice.it.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Upgrades the released packages of 0.5.0 on a machine that collects over OPC UA. */
@NeedsEngine
@Tag("fleet")
class PackageUpgradeIT {
  private Machine machine;
  private int counter;

  @BeforeEach
  void runRelease050() throws Exception {
    machine = new Machine(TestImage.tools());
    machine.copyPackages();
    machine.installRelease050();
    machine.run(
        """
        cp -r /usr/lib/sluice plc
        echo 'Press Count=0' >values
        tail -f values | plc/sluice opcua simulate 4840 >access 2>plc.log &
        until [ "$(wc -l <access)" -ge 2 ]; do kill -0 $!; sleep 1; done
        { echo '[plc]'; head -n 2 access; echo 'nodes = Objects/**'; echo 'path = root.plant'; } >/etc/sluice/opcua.conf
        echo '# edited' >>/etc/sluice/iotdb-common.properties
        sluice start
        """);
    assertRuns("0.5.0");
  }

  @AfterEach
  void stop() {
    machine.close();
  }

  @Test
  void theCommandOfTheManualUpgradesAllPackages() throws Exception {
    assertThat(machine.follow("operate/upgrades.md", "apt install", Map.of()))
        .doesNotContain("not activated");

    assertRuns(newVersion());
    assertThat(machine.run("dpkg-query -W 'sluice*'")).doesNotContain("0.5.0");
    assertThat(machine.run("ls /usr/lib/sluice/versions")).hasLineCount(1);

    String node = machine.run("sluice status");
    machine.run("apt-get remove -y sluice-cloud");
    assertThat(checkBucket()).contains("need the package sluice-cloud");
    machine.run("apt-get install -y ./sluice-cloud_*.deb");
    assertThat(machine.run("sluice status")).isEqualTo(node);
    assertRuns(newVersion());
  }

  @Test
  void theOldVersionRunsUntilItsAdditionsFitTheNewOne() throws Exception {
    assertThat(machine.run("apt-get install -y ./sluice_*.deb 2>&1 || true"))
        .contains("PreDepends: sluice-libraries");
    assertThat(upgradeMainPackage())
        .contains(
            "was not activated", "release: sluice-cloud sluice-opcua.", "0.5.0 remains active");
    machine.run("sluice restart");
    assertRuns("0.5.0");

    assertThat(machine.run("apt-get install -y ./sluice-cloud_*.deb 2>&1"))
        .contains("release: sluice-opcua.", "0.5.0 remains active");
    machine.run("sluice restart");
    assertRuns("0.5.0");

    machine.run("apt-get install -y --reinstall ./sluice-opcua_*.deb");
    assertRuns(newVersion());
  }

  private String upgradeMainPackage() throws Exception {
    return machine.run(
        "apt-get install -y -o Dpkg::Options::=--force-confold ./sluice_*.deb ./sluice-libraries_*.deb 2>&1");
  }

  private String newVersion() throws Exception {
    return machine.run("dpkg-deb --field sluice_*.deb Version");
  }

  /** Requires that a node of this version runs with OPC UA and S3. */
  private void assertRuns(String version) throws Exception {
    assertThat(
            machine.run("dpkg-query -Wf '${db:Status-Status} ' sluice sluice-cloud sluice-opcua"))
        .isEqualTo("installed installed installed");
    assertThat(machine.run("sluice cli -e 'SHOW VERSION'")).contains(version);
    counter++;
    String value = counter + "234567";
    machine.run("echo 'Press Count=" + value + "' >>values");
    machine.awaitOutput("sluice cli -e 'SELECT LAST ** FROM root.plant'", value);
    assertThat(checkBucket()).contains("Connection refused");
  }

  /** Nothing listens at the address of the store, but only the S3 client can find that out. */
  private String checkBucket() throws Exception {
    return machine.run(
        """
        export AWS_ENDPOINT_URL=http://127.0.0.1:1 AWS_REGION=test AWS_ACCESS_KEY_ID=a AWS_SECRET_ACCESS_KEY=b
        export SLUICE_backup_target=s3://bucket/cloud SLUICE_backup_key_file=/root/backup.key
        sluice backup --init 2>&1 || true
        """);
  }
}
