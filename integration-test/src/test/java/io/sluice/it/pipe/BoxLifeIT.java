package io.sluice.it.pipe;

import static io.sluice.it.pipe.EdgeAndCloud.rows;
import static io.sluice.it.pipe.EdgeAndCloud.soon;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.it.Build;
import io.sluice.it.Sql;
import io.sluice.it.StoredText;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Follows the script in {@code docs/fleet/enrolment.md} with two boxes and a cloud. Each test
 * continues the one before.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("fleet")
class BoxLifeIT {
  private static final String SECRET = "s3cr3t-of-a-box";
  private static final String PASSWORD = SECRET + "'); DROP PIPE to_cloud; --";
  private static final int COMMAND_SECONDS_MAX = 300;

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static Path script;
  private static LocalCluster cloudCluster;
  private static LocalNode cloud;
  private static LocalNode site1;
  private static LocalNode site2;
  private static LocalNode deadSite1;

  @BeforeAll
  static void followTheManual() throws Exception {
    String issue = codeBlocks("operate/tls.md", "## Create certificates", "**4. Distribute", "sh");
    run("bash", "-ec", issue.replace("seq 1 50", "seq 1 2"));
    String statements = codeBlocks("fleet/enrolment.md", "**2. Put a script", "**3. Give", "sql");
    script =
        Files.writeString(
            CLUSTERS.folder().resolve("provision.sql"),
            statements.replace("compression='zstd'", "ssl='true', heartbeat_interval_seconds=1"));

    Map<String, String> settings = keysOf("cloud");
    settings.put("enable_thrift_ssl", "true");
    settings.put("thrift_ssl_accept_plain_clients", "true");
    settings.put("sync_require_credentials", "true");
    settings.put("sync_certificate_white_list", "nobody");
    cloudCluster = CLUSTERS.named("cloud", settings);
    cloud = cloudCluster.addStandalone();
  }

  private static String codeBlocks(String page, String from, String to, String language)
      throws IOException {
    String text = Files.readString(Build.root().resolve("docs").resolve(page));
    return Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL)
        .matcher(text.substring(text.indexOf(from), text.indexOf(to)))
        .results()
        .map(block -> block.group(1))
        .collect(joining());
  }

  /** Runs a command without input, expects it to succeed, and returns its output. */
  private static String run(String... command) throws Exception {
    Path out = Files.createTempFile(CLUSTERS.folder(), "command", ".txt");
    ProcessBuilder builder = new ProcessBuilder(command).directory(CLUSTERS.folder().toFile());
    builder.environment().putAll(Build.environment());
    builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
    Path tools = Path.of(System.getProperty("java.home"), "bin");
    builder.environment().merge("PATH", tools.toString(), (path, first) -> first + ":" + path);
    Process process = builder.redirectErrorStream(true).redirectOutput(out.toFile()).start();
    try {
      process.getOutputStream().close();
      assertThat(process.waitFor(COMMAND_SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(out)).isZero();
      return Files.readString(out);
    } finally {
      process.destroyForcibly();
    }
  }

  private static Map<String, String> keysOf(String name) throws IOException {
    Path folder = CLUSTERS.folder();
    Map<String, String> settings = new HashMap<>();
    settings.put("key_store_path", folder.resolve(name + ".p12").toString());
    settings.put("key_store_pwd", Files.readString(folder.resolve(name + ".password")).strip());
    settings.put("trust_store_path", folder.resolve("pipes-authority.pem").toString());
    return settings;
  }

  private static LocalNode box(String directory, String name, String password) throws IOException {
    Map<String, String> settings = keysOf(name);
    settings.put("dn_provisioning_script", script.toString());
    Map<String, String> environment =
        Map.of(
            "SLUICE_cluster_name", name,
            "CLOUD_HOST", "127.0.0.1",
            "CLOUD_PORT", String.valueOf(port(cloud)),
            "CLOUD_PASSWORD", password,
            "SLUICE_ROOT_PASSWORD", PASSWORD);
    return CLUSTERS.withEnvironment(directory, settings, environment).addStandalone();
  }

  private static int port(LocalNode node) {
    return node.port("dn_rpc_port");
  }

  private static Sql at(LocalNode box) throws Exception {
    return Sql.as("root", PASSWORD, box);
  }

  private static void write(Sql box, int time, int value) throws Exception {
    box.run("INSERT INTO root.line.oven(time, t) VALUES (" + time + ", " + value + ")");
  }

  /** Waits until the cloud has exactly these values under a prefix. */
  private static void arrive(Sql inCloud, String name, String... values) {
    soon(
        () ->
            assertThat(inCloud.table("SELECT t FROM root." + name + ".line.oven").rows())
                .extracting(row -> row.get(1))
                .containsExactly(values));
  }

  private static void shows(Sql box, String message, String cause) {
    soon(
        () -> {
          Sql.Table details = box.table("SHOW PIPE to_cloud DETAILS");
          assertThat(details.rows())
              .anySatisfy(
                  row -> {
                    assertThat(details.value(row, "Message")).isEqualTo(message);
                    assertThat(details.value(row, "Cause")).contains(cause);
                  });
        });
  }

  private static void configure(Sql inCloud, String key, String value) throws Exception {
    for (LocalNode node : cloudCluster.dataNodes()) {
      node.set(key, value);
    }
    inCloud.run("LOAD CONFIGURATION");
  }

  @Test
  @Order(1)
  void boxesAreProvisionedWhileTheCloudIsUnreachable() throws Exception {
    LocalNode incomplete = box("incomplete", "site1", "");
    assertThatThrownBy(incomplete::start)
        .hasMessageContaining("line 2: the environment variable CLOUD_PASSWORD is not set");
    assertThat(incomplete.home().resolve("data")).doesNotExist();

    site1 = box("first", "site1", PASSWORD);
    site2 = box("second", "site2", PASSWORD);
    site1.begin();
    site2.begin();
    site1.awaitReady();
    site2.awaitReady();
    cloud.start();
    try (Sql inCloud = Sql.at(cloud);
        Sql first = at(site1);
        Sql second = at(site2)) {
      for (String name : List.of("site1", "site2")) {
        inCloud.run(
            "CREATE USER " + name + " '" + PASSWORD.replace("'", "''") + "'",
            "GRANT USER %s PRIVILEGES INSERT_TIMESERIES, READ_TIMESERIES ON root.%s.line.**"
                .formatted(name, name));
      }
      cloud.set("sync_certificate_white_list", "site*");
      inCloud.run("LOAD CONFIGURATION");
      write(first, 1, 11);
      write(second, 1, 21);
      arrive(inCloud, "site1", "11.0");
      arrive(inCloud, "site2", "21.0");
      soon(() -> assertThat(senderNames(inCloud)).containsExactly("site1", "site2"));
    }
    assertThat(StoredText.filesWith(CLUSTERS.folder(), SECRET)).isEmpty();
  }

  private static List<String> senderNames(Sql inCloud) throws Exception {
    Sql.Table senders = inCloud.table("SHOW SENDERS");
    return senders.rows().stream().map(row -> senders.value(row, "Name")).sorted().toList();
  }

  @Test
  @Order(2)
  void theCommandLineTrustsAPemFile() throws Exception {
    Files.writeString(CLUSTERS.folder().resolve("in.csv"), "Time,v\n1700000000000,4711\n");
    String cli = "\"$0\" \"$@\" -p " + port(cloud) + " -usessl -ts pipes-authority.pem";
    String launcher = Build.root().resolve("sluice").toString();
    run("bash", "-c", cli, launcher, "import", "in.csv", "--into", "root.office.d");
    run("bash", "-c", cli, launcher, "export", "SELECT v FROM root.office.d", "--to", "out.csv");
    assertThat(CLUSTERS.folder().resolve("out.csv")).content().contains("4711");
  }

  @Test
  @Order(3)
  void pipesFollowTheCloudAndNoOtherCluster() throws Exception {
    try (Sql inCloud = Sql.at(cloud)) {
      inCloud.run("INSERT INTO root.site1.line.oven(time, t) VALUES (1, 10)");
    }
    cloud.stop();
    cloudCluster.move(cloud);
    cloud.set("cn_target_config_node_list", configNodeAddress());
    cloud.set("dn_target_config_node_list", configNodeAddress());
    try (Sql first = at(site1);
        Sql second = at(site2)) {
      write(first, 2, 12);
      Sql.Table before = first.table("SHOW PIPESINKS");
      assertThat(first.refusal("ALTER PIPESINK cloud (ssl='false', port=" + port(site2) + ")"))
          .contains("1106", "another cluster answers there");
      assertThat(first.table("SHOW PIPESINKS")).isEqualTo(before);

      // The other box does not speak TLS, so the statement cannot identify it.
      assertThat(first.table("ALTER PIPESINK cloud (port=" + port(site2) + ")").only("Warning"))
          .contains("could not be checked");
      first.run("ALTER PIPESINK cloud (ssl='false', user='')");
      shows(first, "ERROR", "another cluster answers at 127.0.0.1:" + port(site2));
      assertThat(second.table("SHOW DATABASES").rows()).hasSize(1);

      first.run(
          "ALTER PIPESINK cloud (host='127.0.0.1', port=%d, ssl='true', user='site1', password='%s')"
              .formatted(port(cloud), PASSWORD.replace("'", "''")));
      cloud.start();
      second.run("ALTER PIPESINK cloud (port=" + port(cloud) + ")");
      write(second, 2, 22);
      try (Sql inCloud = Sql.at(cloud)) {
        arrive(inCloud, "site1", "10.0", "12.0");
        arrive(inCloud, "site2", "21.0", "22.0");
      }
    }
  }

  private static String configNodeAddress() {
    return "127.0.0.1:" + cloud.port("cn_internal_port");
  }

  @Test
  @Order(4)
  void aReplacementTakesOverWithoutWarnings() throws Exception {
    deadSite1 = site1;
    deadSite1.kill9();
    site1 = box("replacement", "site1", PASSWORD);
    site1.start();
    try (Sql inCloud = Sql.at(cloud);
        Sql box = at(site1)) {
      write(box, 3, 13);
      arrive(inCloud, "site1", "10.0", "12.0", "13.0");
      // A later contact shows that the ConfigNode has answered the report of that write.
      String site = "SHOW SENDERS WHERE Name = 'site1'";
      soon(() -> assertThat(inCloud.table(site).only("LastData")).isNotNull());
      String contact = inCloud.table(site).only("LastContact");
      soon(() -> assertThat(inCloud.table(site).only("LastContact")).isNotEqualTo(contact));

      assertThat(box.table("SHOW PIPE to_cloud").only("Message")).isEqualTo("NORMAL");
      assertThat(inCloud.table(site).only("State")).isEqualTo("ONLINE");
    }
  }

  @Test
  @Order(5)
  void historyIsFetchedWithinTheGrantAndNotSentBack() throws Exception {
    try (Sql inCloud = Sql.at(cloud);
        Sql box = at(site1)) {
      inCloud.run(
          "CREATE ALIGNED TIMESERIES root.site1.line.`a.b`(b BOOLEAN, i INT32, l INT64, f FLOAT, s TEXT, x BLOB, d DATE)",
          "INSERT INTO root.site1.line.`a.b`(time, b, i, l, f, s, x, d) ALIGNED VALUES"
              + " (-5, true, -1, 9223372036854775807, 1.5, 'é', X'00FF', '2026-01-02'),"
              + " (7, null, 2, null, null, '', null, null)",
          IntStream.rangeClosed(1, 20_000)
              .mapToObj(time -> "(" + time + ", " + time + ".25)")
              .collect(joining(",", "INSERT INTO root.site1.line.pump(time, p) VALUES ", "")),
          "INSERT INTO root.site1.line.oven(time, t) VALUES (3, 33)",
          "CREATE DATABASE root.site1.audit",
          "INSERT INTO root.site1.audit.d(time, secret) VALUES (1, 1)");
      String fetch = "FETCH PIPE to_cloud WHERE time >= -5 AND time < 20000";

      box.run("CREATE TIMESERIES root.line.pump.p WITH DATATYPE=BOOLEAN", "STOP PIPE to_cloud");
      assertThat(box.refusal(fetch)).contains("root.line.pump.p because it is BOOLEAN here");
      rows(box, "SELECT ** FROM root", "3");
      box.run("DELETE TIMESERIES root.line.pump.p");

      assertThat(box.table(fetch).rows().get(0)).startsWith("9", "20010", "1");
      assertThat(box.table(fetch).only("Points")).isEqualTo("0");
      for (String query :
          List.of(
              "SELECT b, i, l, f, s, x, d FROM %s.line.`a.b`",
              "SELECT count(p), sum(p), max_time(p) FROM %s.line.pump WHERE time < 20000")) {
        assertThat(box.table(query.formatted("root")).rows())
            .isEqualTo(inCloud.table(query.formatted("root.site1")).rows());
      }
      assertThat(box.table("COUNT TIMESERIES root.**").rows()).containsExactly(List.of("9"));
      rows(box, "SELECT p FROM root.line.pump WHERE time >= 19999", "19999");
      assertThat(box.table("SELECT t FROM root.line.oven").rows())
          .extracting(row -> row.get(1))
          .containsExactly("10.0", "12.0", "13.0");

      inCloud.run("INSERT INTO root.site1.line.oven(time, t) VALUES (2, 32)");
      box.run("START PIPE to_cloud");
      write(box, 4, 14);
      arrive(inCloud, "site1", "10.0", "32.0", "33.0", "14.0");
      assertThat(box.table("SHOW PIPE to_cloud").only("Message")).isEqualTo("NORMAL");
    }
  }

  @Test
  @Order(6)
  void twoLiveBoxesWithOnePrefixAreReported() throws Exception {
    // The start would fail if the script were read again.
    Files.delete(script);
    deadSite1.start();
    try (Sql old = at(deadSite1);
        Sql replacement = at(site1)) {
      write(old, 5, 15);
      shows(old, "WARN", "SHARED");
      shows(replacement, "WARN", "SHARED");
    }
    deadSite1.kill9();
  }

  @Test
  @Order(7)
  void oneStatementRevokesABoxAtEveryDataNode() throws Exception {
    LocalNode other = cloudCluster.addDataNode();
    other.set("dn_target_config_node_list", configNodeAddress());
    other.set("sync_certificate_white_list", "site*");
    other.start();
    try (Sql inCloud = Sql.at(cloud);
        Sql first = at(site1);
        Sql second = at(site2);
        Sql session = Sql.as("site1", PASSWORD, other)) {
      second.run("ALTER PIPESINK cloud (port=" + port(other) + ")");
      write(second, 3, 23);
      arrive(inCloud, "site2", "21.0", "22.0", "23.0");

      configure(inCloud, "sync_certificate_deny_list", "site2");
      shows(second, "ERROR", "CN=site2 from 127.0.0.1 is revoked");
      write(second, 4, 24);
      write(first, 6, 16);
      rows(inCloud, "SELECT t FROM root.site1.line.oven WHERE time > 5", "6");

      inCloud.run("DROP USER site1");
      shows(first, "ERROR", "user 'site1' from 127.0.0.1 is refused");
      soon(() -> assertThat(session.refusal("SHOW VERSION")).contains("802"));
      arrive(inCloud, "site2", "21.0", "22.0", "23.0");

      configure(inCloud, "sync_certificate_deny_list", "");
      configure(inCloud, "sync_certificate_white_list", "");
      assertThat(inCloud.table("LOAD CONFIGURATION").rows().toString())
          .contains("every edge is admitted");
      assertThat(StoredText.filesWith(other.home(), "every edge is admitted")).isNotEmpty();
      arrive(inCloud, "site2", "21.0", "22.0", "23.0", "24.0");
    }
  }
}
