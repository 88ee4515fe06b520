package io.sluice.common.net;

import static io.sluice.common.net.SecretStage.OFFERED;
import static io.sluice.common.net.SecretStage.REQUIRED;
import static io.sluice.common.net.SecretStage.SHARED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.Patience;
import io.sluice.common.credential.ClusterSecret;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.Status;
import io.sluice.common.tls.MemberKeys;
import io.sluice.common.tls.MemberTrust;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.X509ExtendedKeyManager;
import org.apache.thrift.TException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An internal port of a node with a cluster secret. */
class MembersOnlyTest {
  private static final ClusterSecret SECRET = ClusterSecret.random();

  @TempDir private Path folder;
  private final AtomicInteger served = new AtomicInteger();

  private NodeTls node(ClusterSecret secret, SecretStage stage) throws IOException {
    Path directory = Files.createTempDirectory(folder, "node");
    return new NodeTls(NodeTls.Use.OFF, null, TestSecrets.at(directory, secret, stage));
  }

  private InternalServer server(NodeTls tls) throws IOException {
    var service =
        (ConfigNodeService.Iface)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ConfigNodeService.Iface.class},
                (_, _, _) -> new Status(served.incrementAndGet(), ""));
    var server =
        new InternalServer("test", "127.0.0.1", 0, tls, new ConfigNodeService.Processor<>(service));
    server.start();
    return server;
  }

  private static InternalClients<ConfigNodeService.Client> clients(NodeTls tls) {
    return new InternalClients<>(new ConfigNodeService.Client.Factory(), tls, 5_000, 30_000);
  }

  private static void call(InternalClients<ConfigNodeService.Client> clients, InternalServer server)
      throws TException {
    clients.call(new Endpoint("127.0.0.1", server.port()), ConfigNodeService.Client::lead);
  }

  @ParameterizedTest
  @CsvSource({
    "NONE, OFFERED",
    "OFFERED, NONE",
    "OFFERED, SHARED",
    "SHARED, OFFERED",
    "SHARED, REQUIRED",
    "REQUIRED, SHARED",
    "REQUIRED, REQUIRED"
  })
  void nodesInNeighboringStagesUnderstandEachOther(SecretStage called, SecretStage calling)
      throws Exception {
    try (var server = server(node(SECRET, called));
        var clients = clients(node(SECRET, calling))) {
      call(clients, server);
      clients.forget(new Endpoint("127.0.0.1", server.port()));
      call(clients, server);

      assertThat(served).hasValue(2);
      assertThat(server.wasCalledByStranger()).isFalse();
    }
  }

  @Test
  void aNodeWithoutASecretOrWithAnotherIsRefusedWithTheRemedy() throws Exception {
    try (var server = server(node(SECRET, REQUIRED));
        var plain = clients(NodeTls.OFF);
        var foreign = clients(node(ClusterSecret.random(), REQUIRED))) {
      assertThatThrownBy(() -> call(plain, server)).hasMessageContaining("SLUICE_CLUSTER_SECRET");
      assertThatThrownBy(() -> call(foreign, server)).hasMessageContaining("run sluice secret");
      assertThat(served).hasValue(0);
    }
  }

  @Test
  void theProofOfAMemberIsUselessWithAnotherKey() throws Exception {
    MemberTrust trust = new MemberTrust(null, false, () -> Optional.of(SECRET), () -> true);
    X509Certificate proof = certificateOf(SECRET);
    X509Certificate stranger = certificateOf(ClusterSecret.random());

    trust.checkClientTrusted(new X509Certificate[] {proof}, "EdDSA");
    assertThatThrownBy(
            () -> trust.checkClientTrusted(new X509Certificate[] {stranger, proof}, "EdDSA"))
        .isInstanceOf(CertificateException.class);
  }

  private static X509Certificate certificateOf(ClusterSecret secret) {
    X509ExtendedKeyManager keys = MemberKeys.manager(null, () -> Optional.of(secret));
    return keys.getCertificateChain(keys.getClientAliases("EdDSA", null)[0])[0];
  }

  @Test
  void aPlainConnectionEndsWhenTheSecretBecomesRequired() throws Exception {
    NodeTls called = node(SECRET, SHARED);
    NodeTls calling = node(SECRET, OFFERED);
    try (var server = server(called);
        var stranger = clients(NodeTls.OFF);
        var member = clients(calling)) {
      call(stranger, server);
      call(member, server);
      calling.secret().advance(SECRET, SHARED);
      called.secret().advance(SECRET, REQUIRED);

      assertThatThrownBy(() -> call(stranger, server)).isInstanceOf(TException.class);
      call(member, server);
      assertThat(served).hasValue(3);
    }
  }

  @Test
  void aNodeRestoredFromBeforeTheSecretReachesTheOthersOnceItIsGivenTheSecret() throws Exception {
    try (var server = server(node(SECRET, REQUIRED));
        var restored = clients(node(SECRET, OFFERED))) {
      assertThatThrownBy(() -> call(restored, server)).hasMessage(NodeTls.PLAIN_REFUSED);
      call(restored, server);
      assertThat(served).hasValue(1);
    }
  }

  @Test
  void aNodeIsReachableOnlyWhileNewConnectionsGetThrough() throws Exception {
    var blocked = new AtomicBoolean();
    var open = TcpForwarder.Pump.through((_, _) -> true);
    var dropping = TcpForwarder.Pump.through((_, _) -> false);
    try (var server = server(node(SECRET, REQUIRED));
        var callBacks =
            new CallBacks<>(new ConfigNodeService.Client.Factory(), node(SECRET, REQUIRED));
        var firewall =
            TcpForwarder.to(
                server::port,
                () -> new TcpForwarder.Pumps(blocked.get() ? dropping : open, open))) {
      var address = new Endpoint("127.0.0.1", firewall.port());
      Patience.await().until(() -> callBacks.reaches(address, ConfigNodeService.Client::lead));

      blocked.set(true);

      assertThat(callBacks.reaches(address, ConfigNodeService.Client::lead)).isFalse();
    }
  }

  @Test
  void onlyTheProcessItselfMaySkipTheHandshake() throws Exception {
    NodeTls own = node(SECRET, REQUIRED);
    byte[] lead = {
      0, 0, 0, 17, (byte) 0x80, 1, 0, 1, 0, 0, 0, 4, 'l', 'e', 'a', 'd', 0, 0, 0, 0, 0
    };
    try (var server = server(own);
        var itself = clients(own);
        var guess = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
      guess.getOutputStream().write(OwnPorts.FIRST_BYTE);
      guess.getOutputStream().write(new byte[16]);
      guess.getOutputStream().write(lead);
      guess.shutdownOutput();
      guess.getInputStream().readAllBytes();
      assertThat(served).hasValue(0);

      call(itself, server);
      assertThat(served).hasValue(1);
    }
  }
}
