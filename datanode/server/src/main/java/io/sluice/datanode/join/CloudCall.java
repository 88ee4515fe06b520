package io.sluice.datanode.join;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.config.HostPort;
import io.sluice.common.net.LogText;
import io.sluice.common.sync.HttpProxy;
import io.sluice.common.tls.TlsFailure;
import io.sluice.common.tls.TlsIdentity;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** Makes the calls of a box to its cloud. A call blocks, and an IOException means "try again". */
record CloudCall(HostPort cloud, Optional<HttpProxy> proxy) {
  private static final int TIMEOUT_MS = 20_000;
  private static final int PROXY_ANSWER_CHARS_MAX = 8_192;

  /** Asks for the certificate of the cloud's authority, which the caller must verify. */
  String authority() throws IOException, RejectedException {
    return call(
            Optional.empty(),
            JoinMessage.of(JoinMessage.Type.AUTHORITY_WANTED),
            JoinMessage.Type.AUTHORITY)
        .field(0);
  }

  /**
   * Sends a request once TLS has verified the cloud, and returns the certificates in the answer.
   */
  JoinMessage certificate(TlsIdentity box, JoinMessage request)
      throws IOException, RejectedException {
    return call(Optional.of(box), request, JoinMessage.Type.CERTIFICATE);
  }

  private JoinMessage call(
      Optional<TlsIdentity> box, JoinMessage request, JoinMessage.Type expected)
      throws IOException, RejectedException {
    JoinMessage answer;
    try (Socket tcp = new Socket()) {
      connect(tcp);
      Socket socket = box.isPresent() ? encrypt(tcp, box.get()) : tcp;
      socket.getOutputStream().write(request.toBytes());
      answer = JoinMessage.read(socket.getInputStream());
    } catch (IOException e) {
      throw new IOException("Cannot reach the cloud at %s: %s.".formatted(cloud, reason(e)), e);
    }
    if (answer.type() == expected) {
      return answer;
    }
    String text =
        answer.fields().isEmpty()
            ? "The cloud sent " + answer
            : LogText.sanitize(answer.field(0), 500);
    // Anybody can answer a plain connection, so such an answer must not end the attempts.
    if (answer.type() == JoinMessage.Type.REJECTED && box.isPresent()) {
      throw new RejectedException(text);
    }
    throw new IOException(text);
  }

  private static String reason(IOException failure) {
    if (failure instanceof UnknownHostException) {
      return "the host name is unknown";
    } else if (failure instanceof EOFException) {
      return "it closed the connection. Check that this is the client port of Sluice 0.4.0 or later";
    } else if (!(failure instanceof SSLException)) {
      return failure.getMessage();
    }
    String reason = TlsFailure.reason(failure);
    if (reason.contains("not for the host")) {
      return reason
          + ". Use one of these, or add the host at the cloud with ./sluice authority --host";
    }
    return reason.contains("expired at") || reason.contains("not valid before")
        ? reason + ". Check the clock of this box, which shows " + LocalDate.now(ZoneOffset.UTC)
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
        throw new IOException("the proxy " + via + " has not opened a tunnel");
      }
      head.append((char) next);
    }
    String status = head.substring(0, head.indexOf("\r\n"));
    if (!status.matches("HTTP/1\\.[01] 2\\d\\d.*")) {
      throw new IOException("the proxy " + via + " answered " + LogText.sanitize(status, 100));
    }
  }

  private Socket encrypt(Socket tcp, TlsIdentity box) throws IOException {
    SSLContext context;
    try {
      context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {box.keyManager()}, new TrustManager[] {box.trustManager()}, null);
    } catch (GeneralSecurityException e) {
      throw new IOException("TLS cannot be used: " + e.getMessage(), e);
    }
    var socket =
        (SSLSocket) context.getSocketFactory().createSocket(tcp, cloud.host(), cloud.port(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }
}
