package io.sluice.common.net;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.credential.ClusterSecret;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.Status;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TestAuthority;
import io.sluice.common.tls.TlsIdentity;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.thrift.TException;
import org.apache.thrift.transport.TTransportException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Internal services and their clients, each with TLS as a node may have it. */
@Tag("security")
class NodeTlsTest {
  /** Many TLS records. */
  private static final int CALL_BYTES = 300_000;

  @TempDir private static Path folder;
  private static TestAuthority authority;
  private static Path own;

  @BeforeAll
  static void issue() throws Exception {
    authority = TestAuthority.create(folder, "cluster");
    own = authority.issue("node");
  }

  private static NodeTls tls(NodeTls.Use use, Path keys) throws Exception {
    return use == NodeTls.Use.OFF ? NodeTls.OFF : NodeTls.of(use, identity(keys));
  }

  private static TlsIdentity identity(Path keys) throws Exception {
    return TlsIdentity.load(
        StoreFile.of("keys", keys, TestAuthority.PASSWORD),
        StoreFile.of("trust", authority.trustStore(), TestAuthority.PASSWORD));
  }

  private static InternalServer server(NodeTls tls) throws IOException {
    ConfigNodeService.Iface echo =
        (ConfigNodeService.Iface)
            Proxy.newProxyInstance(
                NodeTlsTest.class.getClassLoader(),
                new Class<?>[] {ConfigNodeService.Iface.class},
                (proxy, method, arguments) -> new Status(200, (String) arguments[0]));
    InternalServer server =
        new InternalServer("test", "127.0.0.1", 0, tls, new ConfigNodeService.Processor<>(echo));
    server.start();
    return server;
  }

  private static String call(InternalServer server, NodeTls tls, String text) throws TException {
    try (var clients =
        new InternalClients<>(new ConfigNodeService.Client.Factory(), tls, 5_000, 30_000)) {
      Endpoint node = new Endpoint("127.0.0.1", server.port());
      clients.call(node, client -> client.stopPipe(text));
      return clients.call(node, client -> client.stopPipe(text)).getMessage();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "OFF, OFF",
    "OFF, OPTIONAL",
    "OPTIONAL, OFF",
    "OPTIONAL, OPTIONAL",
    "OPTIONAL, PREFERRED",
    "PREFERRED, OPTIONAL",
    "PREFERRED, PREFERRED",
    "PREFERRED, REQUIRED",
    "REQUIRED, PREFERRED",
    "REQUIRED, REQUIRED",
  })
  void neighboursOnTheWayToTlsUnderstandEachOther(NodeTls.Use server, NodeTls.Use client)
      throws Exception {
    try (InternalServer serving = server(tls(server, own))) {
      assertThat(call(serving, tls(client, own), "x".repeat(CALL_BYTES))).hasSize(CALL_BYTES);
    }
  }

  @Test
  void whoTakesTlsOnlyTellsAPlainClient() throws Exception {
    try (InternalServer serving = server(tls(NodeTls.Use.REQUIRED, own))) {
      assertThatThrownBy(() -> call(serving, NodeTls.OFF, "x".repeat(CALL_BYTES)))
          .hasMessage(NodeTls.PLAIN_REFUSED);
    }
  }

  @Test
  void aClientWithoutACertificateOfTheClusterMadeNoCall() throws Exception {
    TestAuthority other = TestAuthority.create(folder, "stranger");
    try (InternalServer serving = server(tls(NodeTls.Use.REQUIRED, own))) {
      assertThatThrownBy(
              () ->
                  call(
                      serving, tls(NodeTls.Use.REQUIRED, other.issue("x")), "x".repeat(CALL_BYTES)))
          .hasMessageStartingWith("the other end refused with the alert certificate_unknown")
          .satisfies(NodeTlsTest::wasNotSent);
      assertThatThrownBy(
              () -> call(serving, tls(NodeTls.Use.REQUIRED, authority.issue("old", -9, 3)), "x"))
          .hasMessageStartingWith("the other end refused with the alert certificate_")
          .satisfies(NodeTlsTest::wasNotSent);
    }
  }

  private static NodeTls tls(NodeTls.Use use, Path keys, ClusterSecret secret) throws Exception {
    return new NodeTls(
        use,
        use == NodeTls.Use.OFF ? null : identity(keys),
        TestSecrets.at(folder, secret, SecretStage.REQUIRED));
  }

  @ParameterizedTest
  @CsvSource({"OFF, OPTIONAL", "OPTIONAL, OFF", "OPTIONAL, REQUIRED", "REQUIRED, OPTIONAL"})
  void withASecretOneStepLiesBetweenNoCertificatesAndRequiredOnes(
      NodeTls.Use server, NodeTls.Use client) throws Exception {
    ClusterSecret secret = ClusterSecret.random();
    try (InternalServer serving = server(tls(server, own, secret))) {
      assertThat(call(serving, tls(client, own, secret), "x")).isEqualTo("x");
    }
  }

  @Test
  void neitherTheSecretNorACertificateIsEnoughWhereBothAreRequired() throws Exception {
    ClusterSecret secret = ClusterSecret.random();
    try (InternalServer serving = server(tls(NodeTls.Use.REQUIRED, own, secret))) {
      for (NodeTls client :
          List.of(tls(NodeTls.Use.OFF, own, secret), tls(NodeTls.Use.REQUIRED, own))) {
        assertThatThrownBy(() -> call(serving, client, "x"))
            .hasMessageStartingWith("the other end refused");
      }
    }
  }

  private static void wasNotSent(Throwable e) {
    assertThat(((TTransportException) e).getType()).isEqualTo(TTransportException.NOT_OPEN);
  }

  @Test
  void aServerWithAnExpiredCertificateIsNotTalkedTo() throws Exception {
    try (InternalServer serving =
        server(tls(NodeTls.Use.REQUIRED, authority.issue("late", -9, 3)))) {
      assertThatThrownBy(() -> call(serving, tls(NodeTls.Use.REQUIRED, own), "x"))
          .hasMessageStartingWith("the certificate of CN=late expired at ")
          .satisfies(NodeTlsTest::wasNotSent);
    }
  }

  @Test
  void whoDoesNotSpeakTlsIsNamed() throws Exception {
    try (InternalServer serving = server(NodeTls.OFF)) {
      assertThatThrownBy(() -> call(serving, tls(NodeTls.Use.REQUIRED, own), "x"))
          .hasMessageContaining("perhaps it does not speak TLS");
    }
  }

  /** Both for the next connection, without a restart. */
  @Test
  void renewedCertificatesAreShownAndLookedAt() throws Exception {
    Path keys = folder.resolve("renewed.p12");
    Files.copy(authority.issue("late", -9, 3), keys);
    TlsIdentity identity = identity(keys);
    NodeTls renewed = NodeTls.of(NodeTls.Use.REQUIRED, identity);
    try (InternalServer serving = server(renewed)) {
      assertThatThrownBy(() -> call(serving, renewed, "x")).isInstanceOf(TException.class);
      Files.copy(authority.issue("new"), keys, StandardCopyOption.REPLACE_EXISTING);
      identity.reload();
      assertThat(call(serving, renewed, "x")).isEqualTo("x");
    }
  }

  @Test
  @Timeout(value = 2 * NodeTls.HANDSHAKE_MS_MAX, unit = TimeUnit.MILLISECONDS)
  void aHandshakeThatNeverCompletesEnds() throws Exception {
    try (InternalServer serving = server(tls(NodeTls.Use.OPTIONAL, own));
        Socket silent = new Socket("127.0.0.1", serving.port());
        Socket slow = new Socket("127.0.0.1", serving.port())) {
      slow.getOutputStream().write(new byte[] {NodeTls.HANDSHAKE_BYTE, 3, 1, 1, 0, 1});
      assertThat(slow.getInputStream().read()).isEqualTo(-1);
      assertThat(silent.getInputStream().read()).isEqualTo(-1);
    }
  }
}
