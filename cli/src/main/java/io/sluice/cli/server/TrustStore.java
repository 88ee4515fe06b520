package io.sluice.cli.server;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertPathBuilderException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.UUID;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * The certificates that a server's certificate is verified against.
 *
 * @param path a PEM, PKCS12 or JKS file
 * @param password of a PKCS12 or JKS file
 */
public record TrustStore(Path path, String password) {
  private static final long PEM_BYTES_MAX = 16 << 20;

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
      PemFile pem = pem();
      trust.init(
          pem == null ? KeyStore.getInstance(path.toFile(), password.toCharArray()) : storeOf(pem));
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
      throw new IOException("trust store " + path + ": " + e.getMessage());
    }
  }

  /**
   * Returns a PKCS12 or JKS store with these certificates, which is all that the client library
   * reads. A PEM file is converted to a temporary file that is deleted when the process ends.
   */
  TrustStore asKeyStoreFile() throws IOException {
    PemFile pem = pem();
    if (pem == null) {
      return this;
    }
    TrustStore converted =
        new TrustStore(Files.createTempFile("sluice-trust", ".p12"), UUID.randomUUID().toString());
    converted.path.toFile().deleteOnExit();
    try (OutputStream out = Files.newOutputStream(converted.path)) {
      storeOf(pem).store(out, converted.password.toCharArray());
    } catch (GeneralSecurityException e) {
      throw new IOException(e.getMessage(), e);
    }
    return converted;
  }

  /** Returns null for any other file, so that the JDK reports what is wrong with it. */
  private PemFile pem() throws IOException {
    return Files.isRegularFile(path) && Files.size(path) <= PEM_BYTES_MAX
        ? PemFile.of(Files.readAllBytes(path))
        : null;
  }

  private static KeyStore storeOf(PemFile pem) throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (Certificate certificate : pem.certificates()) {
      store.setCertificateEntry(String.valueOf(store.size()), certificate);
    }
    return store;
  }

  /** For messages: never with the password. */
  @Override
  public String toString() {
    return path.toString();
  }
}
