package io.sluice.cli.server;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * The certificates that a server's certificate is verified against.
 *
 * @param path a PKCS12 or JKS file
 */
public record TrustStore(Path path, String password) {
  /**
   * Connects and shakes hands; the certificate must name the host.
   *
   * @throws IOException saying what is wrong with the file, the server or its certificate
   */
  Socket connect(String host, int port, int timeoutMs) throws IOException {
    Socket plain = new Socket();
    try {
      plain.connect(new InetSocketAddress(host, port), timeoutMs);
      plain.setTcpNoDelay(true);
      plain.setSoTimeout(timeoutMs);
      SSLSocket socket =
          (SSLSocket) context().getSocketFactory().createSocket(plain, host, port, true);
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
      socket.setSSLParameters(parameters);
      socket.startHandshake();
      return socket;
    } catch (SSLException e) {
      plain.close();
      throw new IOException(reason(e));
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }

  /** Names the certificate, which the JDK's message does not. */
  private String reason(SSLException refusal) {
    Throwable cause = refusal;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    String what = "TLS failed";
    if (cause instanceof EOFException) {
      what = "it ended the TLS handshake; it may accept only plain connections";
    } else if (cause instanceof CertificateExpiredException) {
      what = "the server's certificate has expired";
    } else if (cause instanceof CertificateNotYetValidException) {
      what = "the server's certificate is not valid yet";
    } else if (cause instanceof CertPathBuilderException) {
      what = "the server's certificate is not signed by an authority in " + path;
    } else if (cause instanceof CertificateException) {
      what = "the server's certificate is for another host";
    }
    return what + " (" + cause.getMessage() + ")";
  }

  private SSLContext context() throws IOException {
    try {
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(KeyStore.getInstance(path.toFile(), password.toCharArray()));
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      throw new IOException("trust store " + path + ": " + e.getMessage());
    }
  }

  /** For messages: never with the password. */
  @Override
  public String toString() {
    return path.toString();
  }
}
