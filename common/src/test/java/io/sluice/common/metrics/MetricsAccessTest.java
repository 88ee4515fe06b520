package io.sluice.common.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.authority.Issuer;
import io.sluice.common.authority.Pem;
import io.sluice.common.config.Settings;
import io.sluice.common.net.FreePorts;
import io.sluice.common.rpc.AuthorityInfo;
import io.sluice.common.tls.TlsIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsAccessTest {
  private static final String TOKEN = "kX0/9v+Qm2Lr7TzA1b==";
  private static final String BEARER = "Authorization: Bearer " + TOKEN;

  @TempDir private Path home;

  private Settings settings(String file) throws Exception {
    return Settings.read(home, home, Map.of("SLUICE_metrics_token_file", file));
  }

  /** Returns the response to a request over TLS that counts as one of another host. */
  private String remoteGet(String file, String path, String header) throws Exception {
    return get(MetricsAccess.of(settings(file), _ -> false, _ -> false), true, path, header);
  }

  private static String get(MetricsAccess access, boolean tls, String path, String header)
      throws Exception {
    String host = InetAddress.getLoopbackAddress().getHostAddress();
    int port = FreePorts.reserve();
    Issuer issuer = Issuer.create("cluster");
    try (var endpoint = new MetricsEndpoint(host, port, access);
        Socket socket = tls ? connectTrusting(issuer, host, port) : new Socket(host, port)) {
      AuthorityInfo authority = stored(issuer);
      endpoint.certifyBy(() -> Optional.of(authority));
      socket
          .getOutputStream()
          .write("GET %s HTTP/1.0\r\n%s\r\n\r\n".formatted(path, header).getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private static AuthorityInfo stored(Issuer issuer) throws IOException {
    return new AuthorityInfo(
        ByteBuffer.wrap(issuer.key().getEncoded()), Pem.of(issuer.certificate()), List.of());
  }

  private static Socket connectTrusting(Issuer issuer, String host, int port) throws Exception {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {TlsIdentity.trustManagerOf(issuer.certificate())}, null);
    var socket = (SSLSocket) context.getSocketFactory().createSocket(host, port);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    return socket;
  }

  @Test
  void anotherHostNeedsTlsUnlessItsNetworkIsListed() throws Exception {
    Files.writeString(home.resolve("token"), TOKEN);
    MetricsAccess unlisted = MetricsAccess.of(settings("token"), _ -> false, _ -> false);
    MetricsAccess listed = MetricsAccess.of(settings("token"), _ -> true, _ -> false);

    for (String header : List.of(BEARER, "Authorization: Bearer wrong")) {
      assertThat(get(unlisted, false, "/metrics", header))
          .startsWith("HTTP/1.1 403")
          .contains("https", "plain_login_networks")
          .doesNotContain("jvm_");
    }
    assertThat(get(unlisted, false, "/ready", "Accept: */*")).startsWith("HTTP/1.1 503");
    assertThat(get(listed, false, "/metrics", BEARER)).startsWith("HTTP/1.1 200");
    assertThat(get(listed, false, "/metrics", "Accept: */*")).startsWith("HTTP/1.1 401");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Forwarded: for=192.0.2.7", "x-forwarded-for: 192.0.2.7", "X-Real-IP:"})
  void theClientOfALocalProxyNeedsTheToken(String header) throws Exception {
    Files.writeString(home.resolve("token"), TOKEN);
    MetricsAccess access = MetricsAccess.of(settings("token"), _ -> false);

    assertThat(get(access, false, "/metrics", header)).startsWith("HTTP/1.1 401");
    assertThat(get(access, false, "/metrics", header + "\r\n" + BEARER)).startsWith("HTTP/1.1 200");
  }

  @Test
  void theCertificateIsRenewedHalfWay() throws Exception {
    var nowMs = new AtomicLong();
    var certificate = new MetricsCertificate("localhost", nowMs::get);
    assertThatThrownBy(certificate::sockets).hasMessageContaining("no authority");
    AuthorityInfo authority = stored(Issuer.create("cluster"));
    certificate.issueBy(() -> Optional.of(authority));
    SSLSocketFactory first = certificate.sockets();

    nowMs.set(Duration.ofDays(44).toMillis());
    assertThat(certificate.sockets()).isSameAs(first);
    nowMs.set(Duration.ofDays(46).toMillis());
    assertThat(certificate.sockets()).isNotSameAs(first);
  }

  @Test
  void anotherHostReadsWithTheToken() throws Exception {
    Files.writeString(home.resolve("token"), " " + TOKEN + "\r\n");
    assertThat(remoteGet("token", "/metrics", BEARER))
        .startsWith("HTTP/1.1 200")
        .contains("jvm_memory_used_bytes");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Accept: */*",
        "Authorization: Bearer",
        "Authorization: Bearer kX0",
        "Authorization: Bearer " + TOKEN + "=",
        "Authorization: Basic " + TOKEN
      })
  void anotherHostGetsOnlyTheRemedyWithoutIt(String header) throws Exception {
    Files.writeString(home.resolve("token"), TOKEN);
    for (String file : new String[] {"token", ""}) {
      assertThat(remoteGet(file, "/metrics", header))
          .startsWith("HTTP/1.1 401")
          .contains("metrics_token_file")
          .doesNotContain("jvm_");
    }
  }

  @Test
  void probesNeedNoToken() throws Exception {
    assertThat(remoteGet("", "/ready", "Accept: */*"))
        .endsWith("not ready: the node is starting\n");
  }

  @Test
  void onlyThisMachineNeedsNoToken() throws Exception {
    MetricsAccess access = MetricsAccess.of(settings(""), _ -> true);
    assertThat(access.refusal(requestOf("127.0.0.1"))).isEmpty();
    assertThat(access.refusal(requestOf("203.0.113.77"))).isPresent();
  }

  private static MetricsRequest requestOf(String address) {
    return new MetricsRequest(InetAddress.ofLiteral(address), true, "GET", "/metrics", Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "short", TOKEN + "\n" + TOKEN})
  void anUnusableTokenIsRefused(String content) throws Exception {
    Files.writeString(home.resolve("token"), content);
    assertThatThrownBy(() -> MetricsAccess.of(settings("token"), _ -> false))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("must contain one token")
        .hasMessageNotContaining(TOKEN);
  }

  @Test
  void aMissingFileAdmitsNoOtherHost() throws Exception {
    assertThat(remoteGet("absent", "/metrics", "Authorization: Bearer null"))
        .startsWith("HTTP/1.1 401");
  }
}
