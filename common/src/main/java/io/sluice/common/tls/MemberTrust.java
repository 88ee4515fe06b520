package io.sluice.common.tls;

import io.sluice.common.credential.ClusterSecret;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Decides whether the other end of an internal connection is a member of the cluster. It checks no
 * host name, because a node may move and is called by its ID. Thread-safe.
 */
public final class MemberTrust extends X509ExtendedTrustManager {
  private final TlsIdentity operators;
  private final boolean needsCertificate;
  private final Supplier<Optional<ClusterSecret>> secret;
  private final BooleanSupplier needsSecret;

  /**
   * Creates the rule.
   *
   * @param operators has the authority of the nodes; null without {@code enable_internal_ssl}
   * @param needsCertificate whether the secret alone is not enough
   * @param needsSecret whether a certificate alone is not enough
   */
  public MemberTrust(
      TlsIdentity operators,
      boolean needsCertificate,
      Supplier<Optional<ClusterSecret>> secret,
      BooleanSupplier needsSecret) {
    this.operators = operators;
    this.needsCertificate = needsCertificate;
    this.secret = secret;
    this.needsSecret = needsSecret;
  }

  /** Returns the certificates that the operator's authority must still confirm. */
  private X509Certificate[] toVerify(X509Certificate[] chain) throws CertificateException {
    boolean proven = secret.get().filter(known -> MemberProof.isValid(chain, known)).isPresent();
    if (proven && !needsCertificate) {
      return new X509Certificate[0];
    }
    if (!proven && (operators == null || needsSecret.getAsBoolean())) {
      throw new CertificateRefusedException(
          "the two nodes do not have the same cluster secret. If they belong to one cluster, run"
              + " sluice secret on a member, and set SLUICE_CLUSTER_SECRET on the other node",
          null);
    }
    X509Certificate[] certified = MemberProof.without(chain);
    if (certified.length == 0) {
      throw new CertificateRefusedException(
          "the other node has no certificate. Set enable_internal_ssl there", null);
    }
    return certified;
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    X509Certificate[] certified = toVerify(chain);
    if (certified.length > 0) {
      operators.trustManager().checkClientTrusted(certified, type);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkClientTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    X509Certificate[] certified = toVerify(chain);
    if (certified.length > 0) {
      operators.trustManager().checkServerTrusted(certified, type);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    checkServerTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }
}
