package io.sluice.it.pipe;

import static io.sluice.it.pipe.EdgeAndCloud.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TestAuthority;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.it.Build;
import io.sluice.it.Sql;
import io.sluice.it.StoredText;
import io.sluice.it.TestClusters;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An edge and a cloud that accept only TLS, with certificates of the same authority. */
@Tag("security")
class EncryptedPipeIT {
  private static final String[] LOCAL = {"dns:localhost", "ip:127.0.0.1"};
  private static final int COMMAND_SECONDS_MAX = 60;

  @RegisterExtension static final TestClusters CLUSTERS = new TestClusters();

  private static TestAuthority authority;
  private static Path edgeKeys;
  private static LocalCluster edge;
  private static LocalCluster cloud;

  @BeforeAll
  static void start() throws Exception {
    authority = TestAuthority.create(CLUSTERS.folder(), "plant");
    edgeKeys = authority.issue("edge-1", LOCAL);
    edge = CLUSTERS.named("edge", withTls(edgeKeys));
    cloud = CLUSTERS.named("cloud", withTls(authority.issue("cloud", LOCAL)));
    edge.addStandalone().start();
    LocalNode receiver = cloud.addStandalone();
    receiver.set("sync_certificate_white_list", "edge-1, edge-2");
    receiver.start();
  }

  private static Map<String, String> withTls(Path keys) throws Exception {
    return Map.of(
        "enable_thrift_ssl",
        "true",
        "key_store_path",
        keys.toString(),
        "key_store_pwd",
        TestAuthority.PASSWORD,
        "trust_store_path",
        authority.pem().toString());
  }

  private static Sql at(LocalCluster cluster) throws Exception {
    return Sql.withTls(cluster.clientPort(0), authority.trustStore(), TestAuthority.PASSWORD);
  }

  private static X509Certificate shownBy(LocalCluster cluster) throws Exception {
    TlsIdentity anybody =
        TlsIdentity.load(
            null, StoreFile.of("trust", authority.trustStore(), TestAuthority.PASSWORD));
    try (SSLSocket socket =
        (SSLSocket)
            TestAuthority.sockets(anybody)
                .getSocketFactory()
                .createSocket("127.0.0.1", cluster.clientPort(0))) {
      return (X509Certificate) socket.getSession().getPeerCertificates()[0];
    }
  }

  @Test
  void certificatesAreRenewedAndAnEdgeIsRevokedWhileItsPipeRuns() throws Exception {
    try (Sql sender = at(edge);
        Sql receiver = at(cloud)) {
      sender.run(
          "CREATE PIPESINK s AS IoTDB (ip='127.0.0.1', port=%d, ssl='true')"
              .formatted(cloud.clientPort(0)),
          "CREATE PIPE p TO s",
          "START PIPE p",
          "insert into root.db.d(timestamp,s) values(1,1)");
      EdgeAndCloud.rows(receiver, "select s from root.db.d", "1");
      assertThat(receiver.table("SHOW PIPE p").only("Attributes"))
          .isEqualTo("Database='root.db',Certificate='CN=edge-1'");

      renew(sender);
      sender.run("insert into root.db.d(timestamp,s) values(2,2)");
      EdgeAndCloud.rows(receiver, "select s from root.db.d", "1", "2");

      allow(receiver, "edge-2");
      shows(sender, "ERROR", "CN=edge-1 from 127.0.0.1 is not on the receiver's");
      assertThat(receiver.table("SHOW PIPE p").only("Message")).isEqualTo("ERROR");
      sender.run("insert into root.db.d(timestamp,s) values(3,3)");
      allow(receiver, "edge-*");
      EdgeAndCloud.rows(receiver, "select s from root.db.d", "1", "2", "3");
      shows(sender, "NORMAL", "");
    }
    assertThat(StoredText.filesWith(CLUSTERS.folder(), TestAuthority.PASSWORD))
        .as("files with the stores' password, besides the configuration")
        .allMatch(file -> file.getFileName().toString().equals("iotdb-common.properties"));
  }

  private static void renew(Sql sender) throws Exception {
    X509Certificate before = shownBy(edge);
    Path renewed = authority.issue("edge-1", LOCAL);
    Files.write(edgeKeys, new byte[0]);
    assertThat(sender.refusal("LOAD CONFIGURATION"))
        .contains("key_store_path: " + edgeKeys + " is empty");
    assertThat(shownBy(edge)).isEqualTo(before);
    Files.copy(renewed, edgeKeys, StandardCopyOption.REPLACE_EXISTING);
    sender.run("LOAD CONFIGURATION");
    assertThat(shownBy(edge)).isNotEqualTo(before);
  }

  private static void allow(Sql receiver, String certificates) throws Exception {
    cloud.dataNodes().get(0).set("sync_certificate_white_list", certificates);
    receiver.run("LOAD CONFIGURATION");
  }

  private static void shows(Sql sender, String message, String cause) {
    soon(
        () -> {
          assertThat(sender.table("SHOW PIPE p").only("Message")).isEqualTo(message);
          assertThat(sender.table("SHOW PIPE p DETAILS").rows().toString()).contains(cause);
        });
  }

  @Test
  void theCommandLineConnectsWithTls() throws Exception {
    assertThat(cli("-usessl", "-ts", authority.trustStore().toString()))
        .startsWith("0")
        .contains("127.0.0.1");
    Path strange = TestAuthority.create(CLUSTERS.folder(), "stranger").trustStore();
    assertThat(cli("-usessl", "true", "-ts", strange.toString()))
        .startsWith("1")
        .contains(
            "no connection to 127.0.0.1", "not signed by an authority in", "certification path");
    assertThat(cli()).startsWith("1").contains("accepts only TLS clients");
  }

  @Test
  void noOtherUserReadsWhatTheCommandLineIsGiven() throws Exception {
    Path out = Files.createTempFile(CLUSTERS.folder(), "cli", ".txt");
    List<String> options = new ArrayList<>(List.of("-pw", "root", "-usessl"));
    options.addAll(List.of("-ts", authority.trustStore().toString()));
    options.addAll(List.of("-tpw", TestAuthority.PASSWORD));
    ProcessBuilder builder = command(options).redirectOutput(out.toFile());
    Process process = builder.start(); // The CLI reads its statements from this process.
    try {
      Path arguments = Path.of("/proc", String.valueOf(process.pid()), "cmdline");
      soon(() -> assertThat(Files.readString(arguments)).contains("io.sluice.cli.Cli"));
      assertThat(Files.readString(arguments))
          .contains("-tpw", "-usessl")
          .doesNotContain(TestAuthority.PASSWORD);
      try (OutputStream statements = process.getOutputStream()) {
        statements.write("show datanodes;".getBytes(StandardCharsets.UTF_8));
      }
      assertThat(process.waitFor(COMMAND_SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
      assertThat(Files.readString(out)).contains("127.0.0.1");
    } finally {
      process.destroyForcibly();
    }
  }

  private static ProcessBuilder command(List<String> options) {
    ProcessBuilder builder =
        new ProcessBuilder(
            Build.root().resolve("sluice").toString(),
            "cli",
            "-p",
            String.valueOf(edge.clientPort(0)));
    builder.command().addAll(options);
    builder.environment().putAll(Build.environment());
    return builder.redirectErrorStream(true);
  }

  /** Runs the CLI; returns its exit status and output. */
  private static String cli(String... options) throws Exception {
    Path out = Files.createTempFile(CLUSTERS.folder(), "cli", ".txt");
    List<String> all = new ArrayList<>(List.of("-e", "show datanodes"));
    all.addAll(List.of(options));
    ProcessBuilder builder = command(all);
    builder.environment().put("SLUICE_TRUST_STORE_PASSWORD", TestAuthority.PASSWORD);
    Process process = builder.redirectOutput(out.toFile()).start();
    try {
      assertThat(process.waitFor(COMMAND_SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
    } finally {
      process.destroyForcibly();
    }
    return process.exitValue() + " " + Files.readString(out, StandardCharsets.UTF_8);
  }
}
