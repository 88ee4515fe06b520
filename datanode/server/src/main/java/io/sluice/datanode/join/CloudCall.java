package io.sluice.datanode.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.LogText;
import io.sluice.common.sync.HttpProxy;
import io.sluice.common.tls.TlsFailure;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.SSLException;

/** Makes the calls of a box to its cloud. A call blocks, and an IOException means "try again". */
record CloudCall(HostPort cloud, Optional<HttpProxy> proxy) {
  private static final int TIMEOUT_MS = 20_000;
  private static final int PROXY_ANSWER_CHARS_MAX = 8_192;
  private static final JoinMessage FACTS_WANTED = JoinMessage.of(JoinMessage.Type.AUTHORITY_WANTED);

  /** Asks for the facts before the box trusts the cloud. Anybody may have answered. */
  CloudFacts unverifiedFacts() throws IOException {
    JoinMessage answer;
    try {
      answer = exchange(Optional.of(CallTls.unverified()), FACTS_WANTED);
    } catch (SSLException | SocketException withTls) {
      try {
        // A cloud without an authority has no certificate, and says so on a plain connection.
        answer = exchange(Optional.empty(), FACTS_WANTED);
      } catch (IOException plain) {
        throw unreachable(plain instanceof EOFException ? plain : withTls);
      }
    } catch (IOException e) {
      throw unreachable(e);
    }
    return CloudFacts.of(expect(answer, JoinMessage.Type.AUTHORITY));
  }

  CloudFacts facts(CallTls tls) throws IOException, RejectedException {
    return CloudFacts.of(call(tls, FACTS_WANTED, JoinMessage.Type.AUTHORITY));
  }

  /**
   * Sends a request once TLS has verified the cloud, and returns the certificates in the answer.
   */
  JoinMessage certificate(CallTls tls, JoinMessage request) throws IOException, RejectedException {
    return call(tls, request, JoinMessage.Type.CERTIFICATE);
  }

  private JoinMessage call(CallTls tls, JoinMessage request, JoinMessage.Type expected)
      throws IOException, RejectedException {
    JoinMessage answer;
    try {
      answer = exchange(Optional.of(tls), request);
    } catch (IOException e) {
      throw unreachable(e);
    }
    if (answer.type() == JoinMessage.Type.REJECTED) {
      throw new RejectedException(textOf(answer));
    }
    return expect(answer, expected);
  }

  private JoinMessage exchange(Optional<CallTls> tls, JoinMessage request) throws IOException {
    try (Socket tcp = new Socket()) {
      connect(tcp);
      Socket socket = tls.isPresent() ? tls.get().encrypt(tcp, cloud) : tcp;
      socket.getOutputStream().write(request.toBytes());
      return JoinMessage.read(socket.getInputStream());
    }
  }

  private static JoinMessage expect(JoinMessage answer, JoinMessage.Type expected)
      throws IOException {
    if (answer.type() != expected) {
      throw new IOException(textOf(answer));
    }
    return answer;
  }

  private static String textOf(JoinMessage answer) {
    return answer.fields().isEmpty()
        ? "The cloud sent " + answer
        : LogText.sanitize(answer.field(0), 500);
  }

  private IOException unreachable(IOException cause) {
    return new IOException(
        "Cannot reach the cloud at %s%s: %s."
            .formatted(
                cloud, proxy.map(via -> " through the proxy " + via).orElse(""), reason(cause)),
        cause);
  }

  private static String reason(IOException failure) {
    if (failure instanceof UnknownHostException) {
      return "the host name is unknown";
    } else if (failure instanceof EOFException) {
      return "it closed the connection. Check that this is the client port of Sluice 0.4.0 or later, and that any load balancer routes this host name to it";
    } else if (!(failure instanceof SSLException)) {
      return failure.getMessage();
    }
    String reason = TlsFailure.reason(failure);
    if (reason.contains("not for the host")) {
      return reason
          + ". Use one of these, or add the host at the cloud with ./sluice authority --host";
    }
    return reason.contains("expired at") || reason.contains("not valid before")
        ? reason + ". Check the clock of this edge, which shows " + LocalDate.now(ZoneOffset.UTC)
        : reason;
  }

  private void connect(Socket tcp) throws IOException {
    HostPort peer = proxy.map(HttpProxy::address).orElse(cloud);
    tcp.setSoTimeout(TIMEOUT_MS);
    tcp.connect(new InetSocketAddress(peer.host(), peer.port()), TIMEOUT_MS);
    if (proxy.isPresent()) {
      openTunnel(tcp, proxy.get());
    }
  }

  private void openTunnel(Socket tcp, HttpProxy via) throws IOException {
    String credentials =
        via.user().isEmpty()
            ? ""
            : "Proxy-Authorization: Basic "
                + Base64.getEncoder()
                    .encodeToString((via.user() + ":" + via.password()).getBytes(UTF_8))
                + "\r\n";
    tcp.getOutputStream()
        .write(
            ("CONNECT " + cloud + " HTTP/1.1\r\nHost: " + cloud + "\r\n" + credentials + "\r\n")
                .getBytes(UTF_8));
    var head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
      int next = tcp.getInputStream().read();
      if (next < 0 || head.length() > PROXY_ANSWER_CHARS_MAX) {
        throw new IOException("the proxy has not opened a tunnel");
      }
      head.append((char) next);
    }
    String status = head.substring(0, head.indexOf("\r\n"));
    if (!status.matches("HTTP/1\\.[01] 2\\d\\d.*")) {
      throw new IOException(
          "the proxy answered "
              + LogText.sanitize(status, 100)
              + ". Check the credentials in --proxy, and that the proxy allows this host and port");
    }
  }
}
