package io.sluice.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Handshakes over sockets of this machine that go wrong, and what each end says. */
@Tag("security")
@Tag("essential")
class TlsFailureTest {
  private static final String[] LOCAL = {"dns:localhost", "ip:127.0.0.1"};

  @TempDir private static Path folder;
  private static TestAuthority authority;
  private static Path server;

  @BeforeAll
  static void issue() throws Exception {
    authority = TestAuthority.create(folder, "plant");
    server = authority.issue("server", LOCAL);
  }

  /** What each end says; "" when all went well. */
  private record Said(String server, String client) {}

  private static TlsIdentity identity(Path keys, TestAuthority trusted) throws Exception {
    return TlsIdentity.load(
        keys == null ? null : StoreFile.of("key_store_path", keys, TestAuthority.PASSWORD),
        StoreFile.of("trust_store_path", trusted.trustStore(), TestAuthority.PASSWORD));
  }

  private static Said handshake(TlsIdentity server, TlsIdentity client) throws Exception {
    SSLContext calling = TestAuthority.sockets(client);
    try (ServerSocket listener =
        TestAuthority.sockets(server)
            .getServerSocketFactory()
            .createServerSocket(0, 1, loopback())) {
      CompletableFuture<String> said =
          CompletableFuture.supplyAsync(() -> said(() -> answer((SSLSocket) listener.accept())));
      String client1 = said(() -> call(calling, listener.getLocalPort()));
      return new Said(said.get(1, TimeUnit.MINUTES), client1);
    }
  }

  private interface Exchange {
    void run() throws IOException;
  }

  private static String said(Exchange exchange) {
    try {
      exchange.run();
      return "";
    } catch (IOException e) {
      return TlsFailure.reason(e);
    }
  }

  private static void answer(SSLSocket socket) throws IOException {
    try (socket) {
      socket.setNeedClientAuth(true);
      socket.getOutputStream().write(socket.getInputStream().read());
    }
  }

  private static void call(SSLContext context, int port) throws IOException {
    SSLSocketFactory factory = context.getSocketFactory();
    try (SSLSocket socket = (SSLSocket) factory.createSocket(loopback(), port)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.getOutputStream().write(1);
      socket.getInputStream().read();
    }
  }

  private static InetAddress loopback() throws IOException {
    return InetAddress.getByAddress("127.0.0.1", new byte[] {127, 0, 0, 1});
  }

  @Test
  void saysNothingOfOnesThatBelieveEachOther() throws Exception {
    assertThat(
            handshake(identity(server, authority), identity(authority.issue("client"), authority)))
        .isEqualTo(new Said("", ""));
  }

  @Test
  void namesWhatIsWrongWithTheServersCertificate() throws Exception {
    TlsIdentity client = identity(server, authority);
    assertThat(serverRefused(authority.issue("old", -20, 10, LOCAL), client))
        .startsWith("the certificate of CN=old expired at 20");
    assertThat(serverRefused(authority.issue("new", 10, 10, LOCAL), client))
        .startsWith("the certificate of CN=new is not valid before 20");
    assertThat(serverRefused(authority.issue("other", "dns:cloud.plant"), client))
        .isEqualTo("the certificate of CN=other is for cloud.plant, not for the host 127.0.0.1");
    TestAuthority stranger = TestAuthority.create(folder, "stranger");
    assertThat(serverRefused(stranger.issue("x", LOCAL), client))
        .isEqualTo(
            "the certificate of CN=x is of an authority that is not trusted here: CN=stranger");
  }

  private static String serverRefused(Path keys, TlsIdentity client) throws Exception {
    Said said = handshake(identity(keys, authority), client);
    // It may still be writing when the other end has gone.
    assertThat(said.server())
        .matches("the other end (refused with the alert certificate_.*|closed the connection; .*)");
    return said.client();
  }

  @Test
  void namesWhatIsWrongWithTheClientsCertificate() throws Exception {
    TlsIdentity here = identity(server, authority);
    assertThat(handshake(here, identity(null, authority)).server())
        .isEqualTo("no certificate was sent");
    Path old = authority.issue("old-client", -20, 10);
    assertThat(handshake(here, identity(old, authority)).server())
        .startsWith("the certificate of CN=old-client expired at ");
    TestAuthority stranger = TestAuthority.create(folder, "stranger-2");
    assertThat(handshake(here, identity(stranger.issue("y"), authority)).server())
        .endsWith("is of an authority that is not trusted here: CN=stranger-2");
  }

  @Test
  void noticesAnEndWithoutTls() throws Exception {
    SSLContext client = TestAuthority.sockets(identity(null, authority));
    try (ServerSocket plain = new ServerSocket(0, 1, loopback())) {
      CompletableFuture<Void> answered =
          CompletableFuture.runAsync(
              () ->
                  said(
                      () -> {
                        try (Socket socket = plain.accept()) {
                          socket.getOutputStream().write("SLUICE, no TLS".getBytes());
                          socket.getInputStream().readNBytes(100);
                        }
                      }));
      assertThat(said(() -> call(client, plain.getLocalPort())))
          .isEqualTo("the other end does not speak TLS");
      answered.get(1, TimeUnit.MINUTES);
    }
  }

  /** For libraries that are given managers once. */
  @Test
  void managersFollowARenewal() throws Exception {
    Path keys = folder.resolve("renewed.p12");
    Files.copy(authority.issue("first", -20, 10, LOCAL), keys);
    TlsIdentity identity = identity(keys, authority);
    SSLContext once = TestAuthority.sockets(identity);
    assertThat(identity.keyManager().chooseServerAlias("EC", null, null)).isNotNull();
    Files.copy(authority.issue("second", LOCAL), keys, StandardCopyOption.REPLACE_EXISTING);
    String held = identity.keyManager().chooseServerAlias("EC", null, null);
    identity.reload();
    assertThat(identity.keyManager().getCertificateChain(held)[0].getSubjectX500Principal())
        .as("a handshake that has begun")
        .hasToString("CN=first");
    try (ServerSocket listener =
        once.getServerSocketFactory().createServerSocket(0, 1, loopback())) {
      CompletableFuture<String> server =
          CompletableFuture.supplyAsync(() -> said(() -> answer((SSLSocket) listener.accept())));
      assertThat(said(() -> call(once, listener.getLocalPort()))).isEmpty();
      assertThat(server.get(1, TimeUnit.MINUTES)).isEmpty();
    }
  }
}
