package io.sluice.datanode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.handler.ssl.SslContext;
import io.sluice.common.config.Settings;
import io.sluice.common.net.WhiteList;
import io.sluice.common.node.Reconfiguration;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TestAuthority;
import io.sluice.common.tls.TlsIdentity;
import io.sluice.datanode.http.HttpOptions;
import io.sluice.datanode.http.HttpServer;
import io.sluice.datanode.http.OpenApi;
import io.sluice.datanode.rpc.PortSecurity;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("security")
class NodeCertificatesTest {
  private static final PortSecurity WITHOUT_CERTIFICATE =
      new PortSecurity(null, true, null, WhiteList.EMPTY, WhiteList.EMPTY);

  private static final String STORE = "key_store_path=own.p12";
  private static final String TLS = "enable_thrift_ssl=true";

  private static final String REST = "enable_rest_service=true";
  private static final String HTTPS = "enable_https=true";

  @TempDir private Path home;
  private TestAuthority authority;
  private Path own;

  @BeforeEach
  void issue() throws Exception {
    authority = TestAuthority.create(home, "plant");
    own = Files.copy(authority.issue("edge-1", "ip:127.0.0.1"), home.resolve("own.p12"));
  }

  private Settings settings(String... lines) throws Exception {
    List<String> all = new ArrayList<>(List.of(lines));
    all.add("key_store_pwd=" + TestAuthority.PASSWORD);
    Files.write(home.resolve("iotdb-common.properties"), all);
    return Settings.read(home, home, Map.of());
  }

  /** As LOAD CONFIGURATION does it. */
  private static void reload(NodeCertificates certificates, Settings fresh) throws Exception {
    certificates.reload(fresh, true);
    certificates.reload(fresh, false);
  }

  @Test
  void thePortIsPlainUnlessItIsSaid() throws Exception {
    assertThat(NodeCertificates.open(settings()).port()).isEqualTo(WITHOUT_CERTIFICATE);
    NodeCertificates forPipes = NodeCertificates.open(settings(STORE));
    assertThat(forPipes.port()).isEqualTo(WITHOUT_CERTIFICATE);
    assertThat(forPipes.identity().subject()).isEqualTo("CN=edge-1");
  }

  @Test
  void aStartWithoutAUsableStoreIsRefusedByName() throws Exception {
    assertThatThrownBy(() -> NodeCertificates.open(settings(TLS)))
        .hasMessage("enable_thrift_ssl=true requires a certificate. Set key_store_path.");
    Files.write(own, new byte[0]);
    assertThatThrownBy(() -> NodeCertificates.open(settings(TLS, STORE)))
        .hasMessage("key_store_path: " + own + " is empty");
  }

  @Test
  void httpsRequiresTlsOnlyOnTheHttpPort() throws Exception {
    NodeCertificates certificates = NodeCertificates.open(settings(REST, HTTPS, STORE));
    StoreFile trust =
        StoreFile.of("trust_store_path", authority.trustStore(), TestAuthority.PASSWORD);
    HttpClient client =
        HttpClient.newBuilder()
            .sslContext(TestAuthority.sockets(TlsIdentity.load(null, trust)))
            .build();

    try (HttpServer server =
        new HttpServer(
            HttpOptions.defaults("127.0.0.1", 0, 1 << 10),
            List.of(OpenApi.route()),
            head -> null,
            certificates::httpPort,
            new SimpleMeterRegistry(),
            MonotonicClock.SYSTEM)) {
      String location = "://127.0.0.1:" + server.port() + "/openapi.json";
      assertThat(get(client, "https" + location)).contains("/rest/v2/query");
      assertThat(get(client, "http" + location)).contains("accepts only TLS");
    }
    assertThat(certificates.port()).isEqualTo(WITHOUT_CERTIFICATE);
  }

  private static String get(HttpClient client, String url) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(URI.create(url)).build();
    return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  @Test
  void httpsRequiresACertificateAtStartAndAtReload() throws Exception {
    String message = "enable_https=true requires a certificate. Set key_store_path.";
    assertThatThrownBy(() -> NodeCertificates.open(settings(REST, HTTPS))).hasMessage(message);

    NodeCertificates certificates = NodeCertificates.open(settings(REST, HTTPS, STORE));
    assertThatThrownBy(() -> reload(certificates, settings(REST))).hasMessage(message);
    assertThat(certificates.identity().subject()).isEqualTo("CN=edge-1");
  }

  @Test
  void aBrokenStoreIsRefusedAndTheRunningOneStays() throws Exception {
    NodeCertificates certificates = NodeCertificates.open(settings(TLS, STORE));
    TlsIdentity running = certificates.identity();
    byte[] good = Files.readAllBytes(own);
    Files.write(own, new byte[0]);
    assertThatThrownBy(() -> reload(certificates, settings(TLS, STORE)))
        .isInstanceOf(Reconfiguration.SettingsRefusedException.class)
        .hasMessageContaining("own.p12 is empty");
    assertThat(certificates.identity()).isSameAs(running);

    Files.write(own, good);
    reload(certificates, settings(TLS, STORE, "thrift_ssl_accept_plain_clients=true"));
    assertThat(certificates.port())
        .isEqualTo(new PortSecurity(certificates.identity(), true))
        .isNotEqualTo(new PortSecurity(running, true));
  }

  /** CREATE PIPESINK ... (ssl='true', trust_store_path='...') */
  @Test
  void aSinkMayHaveAuthoritiesOfItsOwn() throws Exception {
    NodeCertificates certificates = NodeCertificates.open(settings(STORE));
    assertThat(certificates.context("")).isSameAs(certificates.identity().connecting());
    Path pem = home.relativize(authority.pem());
    assertThatThrownBy(() -> certificates.context("none.pem"))
        .hasMessage("trust_store_path: " + home.resolve("none.pem") + " does not exist");
    SslContext before = certificates.context(pem.toString());
    assertThat(certificates.context(pem.toString())).isSameAs(before);
    reload(certificates, settings(STORE));
    assertThat(certificates.context(pem.toString())).isNotSameAs(before);
  }

  /** An expired certificate in use must not prevent changes of other parameters. */
  @Test
  void onlyANewCertificateHasToBeValid() throws Exception {
    Path expired = authority.issue("old", -20, 10);
    Files.copy(expired, own, StandardCopyOption.REPLACE_EXISTING);
    NodeCertificates certificates = NodeCertificates.open(settings(TLS, STORE));
    reload(certificates, settings(TLS, STORE));

    Path other = authority.issue("older", -30, 10);
    Files.copy(other, own, StandardCopyOption.REPLACE_EXISTING);
    assertThatThrownBy(() -> reload(certificates, settings(TLS, STORE)))
        .hasMessageContaining("expired at");
    assertThat(certificates.identity().subject()).isEqualTo("CN=old");
  }

  @Test
  void anExpiredCertificateIsReplacedWithoutBeingTold() throws Exception {
    Files.copy(authority.issue("old", -20, 10), own, StandardCopyOption.REPLACE_EXISTING);
    NodeCertificates certificates = NodeCertificates.open(settings(TLS, STORE));
    Path pem = home.relativize(authority.pem());
    SslContext before = certificates.context(pem.toString());
    certificates.replaceExpired(Instant.now());
    Files.write(own, new byte[0]);
    assertThatThrownBy(() -> certificates.replaceExpired(Instant.now()))
        .hasMessageContaining("own.p12 is empty");
    assertThat(certificates.port().identity().subject()).isEqualTo("CN=old");
    assertThat(certificates.context(pem.toString())).isSameAs(before);

    Files.copy(authority.issue("new"), own, StandardCopyOption.REPLACE_EXISTING);
    certificates.replaceExpired(Instant.now());
    assertThat(certificates.port().identity().subject()).isEqualTo("CN=new");
    assertThat(certificates.context(pem.toString())).isNotSameAs(before);

    Files.copy(authority.issue("newer"), own, StandardCopyOption.REPLACE_EXISTING);
    certificates.replaceExpired(Instant.now());
    assertThat(certificates.identity().subject()).as("while it is valid").isEqualTo("CN=new");
  }
}
