package io.sluice.common.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/** Finds the certificate whose private key the other end of a connection has proved to own. */
public final class PeerCertificate {
  private PeerCertificate() {}

  /** Returns the certificate, trusted or not. The session is null for a plain connection. */
  public static Optional<X509Certificate> of(SSLSession tls) {
    try {
      return tls != null && tls.getPeerCertificates()[0] instanceof X509Certificate certificate
          ? Optional.of(certificate)
          : Optional.empty();
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty();
    }
  }

  /** Returns whether {@code authority} has signed a certificate, which may have expired. */
  public static boolean hasSigned(X509Certificate authority, X509Certificate issued) {
    if (!issued.getIssuerX500Principal().equals(authority.getSubjectX500Principal())) {
      return false;
    }
    try {
      issued.verify(authority.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
