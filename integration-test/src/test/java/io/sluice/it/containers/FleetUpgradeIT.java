package io.sluice.it.containers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.it.Build;
import io.sluice.it.ExternalProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.containers.Network;

/** Upgrades a joined edge of 0.6.0 and its cloud from an apt repository while a PLC counts. */
@NeedsEngine
@Tag("fleet")
class FleetUpgradeIT {
  private static final String URL = "http://site:8000/sluice";
  private static final long GOOD = 192;
  private static final String COUNTER = "SELECT Count FROM root.site1.plant.Press";

  /** Has the PLC and the web server. The edge shares its network interfaces. */
  private Machine site;

  private Machine cloud;
  private Machine edge;

  @Test
  void noValueIsLostAndTheNextBackupSucceeds(@TempDir Path directory) throws Exception {
    ExternalProgram.assumeInstalled(ExternalProgram.WEED);
    try (var repository = new AptRepository(directory);
        Network network = Network.newNetwork();
        Machine ignoredSite = startSite(repository, network);
        Machine ignoredCloud = startCloud(network);
        Machine ignoredEdge = startEdge()) {
      String version = AptRepository.version();
      repository.release();
      repository.addTo(cloud, URL, "canary");
      repository.addTo(edge, URL, "stable");
      AptRepository.enableUnattendedUpgrades(edge);
      site.run(
          "(for ((n = 1; ; n++)); do echo Press Count=$n; sleep 0.5; done >>values) &>/dev/null &");
      awaitCounter();
      awaitBackup();

      assertThat(cloud.follow("operate/repository.md", "apt update && sudo apt install", Map.of()))
          .contains("version " + version + " is active");
      AptRepository.runDailyUpgrade(edge);
      assertThat(query("SHOW VERSION")).contains(version);
      assertThat(edge.run("sluice --version")).contains("0.6.0");

      repository.publish("stable", version);
      assertThat(AptRepository.runDailyUpgrade(edge))
          .contains("All upgrades installed", "0.6.0 remains active");
      cloud.awaitOutput(
          cli("SHOW PROBLEMS") + " | grep UPGRADE_REFUSED || true", "SLUICE_ROOT_PASSWORD=root");
      assertThat(edge.run(writeAs("root", "root"))).contains("successfully");
      edge.run("echo SLUICE_GENERATE_ROOT_PASSWORD=true >>/etc/sluice/box.env; sluice activate");
      assertThat(edge.run(writeAs("root", "root"))).contains("801");
      assertThat(edge.run(writeAs("sensors", "sensor-password"))).contains("successfully");
      assertThat(edge.run("sluice cli -e 'SHOW VERSION'")).contains(version);
      cloud.awaitOutput(cli("SHOW SENDERS"), version);
      assertThat(edge.run("dpkg-query -W 'sluice*'")).hasLineCount(4).doesNotContain("0.6.0");

      long before = receivedBytes();
      repository.releaseNext();
      repository.publish("stable", "9.9.9");
      AptRepository.runDailyUpgrade(edge);
      assertThat(edge.run("ls /usr/lib/sluice/versions")).matches("9.9.9-\\w+");
      assertThat(receivedBytes() - before).isBetween(1_000_000L, 25_000_000L);

      long last = awaitCounter();
      assertThat(numbersOf(COUNTER + " WHERE Count <= " + last))
          .containsExactlyElementsOf(LongStream.rangeClosed(0, last).boxed().toList());
      assertThat(numbersOf("SELECT `Count@quality` FROM root.site1.plant.Press"))
          .containsOnly(GOOD);
      assertThat(query("SELECT `@online` FROM root.site1.plant"))
          .as("only the time before the first connection")
          .containsOnlyOnce("false");
      assertThat(query("SHOW PROBLEMS"))
          .doesNotContain("COLLECTOR_GAP", "BACKUP_FAILED", "UPGRADE");
      awaitBackup();
    }
  }

  private Machine startSite(AptRepository repository, Network network) throws Exception {
    site =
        new Machine(
            TestImage.withSystemd(),
            container -> {
              repository.mountIn(container);
              container.withNetworkMode(null).withNetwork(network).withNetworkAliases("site");
              Machine.mount(container, Build.root().resolve("docker/target/dist"), "/opt/plc");
            });
    site.run(
        """
        python3 -m http.server --directory /srv &>web.log &
        echo 'Press Count=0' >values
        : >access
        (tail -s 0.1 -f values | bash /opt/plc/sluice opcua simulate 4840 >access) &>plc.log &
        until [ "$(wc -l <access)" -ge 2 ]; do kill -0 $!; sleep 1; done
        """);
    return site;
  }

  private Machine startCloud(Network network) throws Exception {
    cloud =
        Machine.boot(
            container ->
                container.withNetworkMode(null).withNetwork(network).withNetworkAliases("cloud"));
    cloud.installRelease(Build.PREVIOUS_RELEASE);
    cloud.copy(ExternalProgram.WEED.path(), "/root");
    cloud.run(
        """
        printf '%s\\n' AWS_ACCESS_KEY_ID=sluice AWS_SECRET_ACCESS_KEY=secret AWS_REGION=us-east-1 \\
          AWS_ENDPOINT_URL=http://127.0.0.1:8333 AWS_EC2_METADATA_DISABLED=true >/etc/sluice/box.env
        mkdir bucket
        systemd-run -p EnvironmentFile=/etc/sluice/box.env /root/weed server -dir=/root/bucket -ip=127.0.0.1 -s3 \\
          -master.telemetry=false -master.volumeSizeLimitMB=64 -volume.max=100
        printf '%s\\n' backup_target=s3://acme/cloud plain_login_networks=none >>/etc/sluice/iotdb-common.properties
        SLUICE_ROOT_PASSWORD=cloud-password sluice authority --host cloud
        """);
    cloud.awaitOutput(
        "echo s3.bucket.create -name acme | timeout 20 ./weed shell -master=127.0.0.1:9333 2>&1; sluice backup --init 2>&1 || true",
        "is ready");
    return cloud;
  }

  private Machine startEdge() throws Exception {
    edge = Machine.boot(container -> container.withNetworkMode("container:" + site.id()));
    edge.installRelease(Build.PREVIOUS_RELEASE);
    String token =
        cloud.run(cli("CREATE JOIN TOKEN") + " | grep -o 'sluice1[.0-9a-f]*' | tail -n 1");
    edge.run(
        """
        printf '[plc]\\n%%s\\nnodes = Objects/**\\npath = root.plant\\n' '%s' >/etc/sluice/opcua.conf
        echo '# edited' >>/etc/sluice/iotdb-common.properties
        SLUICE_SENSOR_PASSWORD=sensor-password sluice join cloud:6667 %s --name site1
        """
            .formatted(site.run("head -n 2 access"), token));
    cloud.awaitOutput(cli(COUNTER), "Total line number = 1");
    return edge;
  }

  /** Waits until the cloud has the PLC's present value, and returns it. */
  private long awaitCounter() throws Exception {
    long value = Long.parseLong(site.run("sleep 1; tail -n 1 values | cut -d = -f 2"));
    cloud.awaitOutput(
        cli(COUNTER + " WHERE Count >= " + value + " LIMIT 1"), "Total line number = 1");
    return value;
  }

  /** Waits for a backup that begins after this call. */
  private void awaitBackup() throws Exception {
    Instant now = Instant.now();
    query("START BACKUP");
    await()
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(2))
        .untilAsserted(
            () -> {
              String row = query("SHOW BACKUP");
              Matcher asOf = Pattern.compile("(?s) OK\\|.*?(\\d{4}-[-\\dT:.]+)").matcher(row);
              assertThat(asOf.find()).as(row).isTrue();
              assertThat(Instant.parse(asOf.group(1) + "Z")).isAfter(now);
            });
  }

  /** Counts all bytes that the web server's machine has sent to itself, such as to the edge. */
  private long receivedBytes() throws Exception {
    return Long.parseLong(site.run("cat /sys/class/net/lo/statistics/rx_bytes"));
  }

  private List<Long> numbersOf(String query) throws Exception {
    return query(query)
        .lines()
        .filter(line -> line.matches("\\|\\d{4}-.*"))
        .map(line -> (long) Double.parseDouble(line.split("\\|", -1)[2]))
        .toList();
  }

  private String query(String sql) throws Exception {
    return cloud.run(cli(sql));
  }

  private static String writeAs(String user, String password) {
    return "SLUICE_PASSWORD=%s sluice cli -u %s -e 'INSERT INTO root.line.oven(time, t) VALUES (1, 2)' 2>&1 || true"
        .formatted(password, user);
  }

  private static String cli(String sql) {
    return "sluice cli -pw cloud-password -e '" + sql + "'";
  }
}
