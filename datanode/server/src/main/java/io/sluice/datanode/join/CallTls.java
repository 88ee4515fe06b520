package io.sluice.datanode.join;

import io.sluice.common.config.HostPort;
import io.sluice.common.tls.BoxHello;
import io.sluice.common.tls.TlsIdentity;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * How one call of a box is encrypted.
 *
 * @param key null to present no certificate
 * @param asBox whether to ask for the certificate of the built-in authority
 */
record CallTls(KeyManager key, TrustManager trust, boolean asBox) {
  /**
   * Accepts any server. For the one call that sends nothing, and whose answer the token's pin
   * verifies.
   */
  static CallTls unverified() {
    return new CallTls(null, new AnyServer(), true);
  }

  static CallTls of(TlsIdentity box) {
    return new CallTls(box.keyManager(), box.trustManager(), box.connectsAsBox());
  }

  /** Trusts only one of a cloud's authorities. */
  static CallTls trusting(X509Certificate authority, CloudFacts cloud, KeyManager key)
      throws IOException {
    try {
      return new CallTls(
          key,
          TlsIdentity.trustManagerOf(authority),
          cloud.builtIn().equals(Optional.of(authority)));
    } catch (GeneralSecurityException e) {
      throw unusable(e);
    }
  }

  Socket encrypt(Socket tcp, HostPort cloud) throws IOException {
    SSLContext context;
    try {
      context = SSLContext.getInstance("TLS");
      context.init(
          key == null ? new KeyManager[0] : new KeyManager[] {key},
          new TrustManager[] {trust},
          null);
    } catch (GeneralSecurityException e) {
      throw unusable(e);
    }
    var socket =
        (SSLSocket) context.getSocketFactory().createSocket(tcp, cloud.host(), cloud.port(), true);
    SSLParameters parameters = socket.getSSLParameters();
    if (!(trust instanceof AnyServer)) {
      parameters.setEndpointIdentificationAlgorithm("HTTPS");
    }
    if (asBox) {
      parameters.setApplicationProtocols(new String[] {BoxHello.PROTOCOL});
    }
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  private static IOException unusable(GeneralSecurityException cause) {
    return new IOException("TLS cannot be used: " + cause.getMessage(), cause);
  }

  private static final class AnyServer implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("an edge accepts no connections");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
