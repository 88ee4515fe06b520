package io.sluice.common.metrics;

import io.sluice.common.authority.Issuer;
import io.sluice.common.net.HostNetwork;
import io.sluice.common.rpc.AuthorityInfo;
import io.sluice.common.time.WallClock;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * The certificate of a metrics port. The built-in authority issues it when the first client asks
 * for TLS, and it is kept only in memory. Thread-safe.
 */
final class MetricsCertificate {
  private final String host;
  private final WallClock clock;
  private volatile Supplier<Optional<AuthorityInfo>> authority = Optional::empty;

  /** Null before the first certificate, like {@link #sockets}. */
  private AuthorityInfo issuedBy;

  private SSLSocketFactory sockets;
  private Instant renewAt = Instant.MIN;

  MetricsCertificate(String host, WallClock clock) {
    this.host = host;
    this.clock = clock;
  }

  void issueBy(Supplier<Optional<AuthorityInfo>> source) {
    authority = source;
  }

  /**
   * Returns the factory of sockets that present a valid certificate.
   *
   * @throws IOException if the cluster has no authority, or this node does not know it yet
   */
  synchronized SSLSocketFactory sockets() throws IOException {
    AuthorityInfo current =
        authority.get().orElseThrow(() -> new IOException("the node knows no authority"));
    Instant now = Instant.ofEpochMilli(clock.nowMs());
    if (!current.equals(issuedBy) || !now.isBefore(renewAt)) {
      sockets = issue(current, now).getSocketFactory();
      issuedBy = current;
      renewAt = now.plus(Issuer.SERVER_VALIDITY.dividedBy(2));
    }
    return sockets;
  }

  private SSLContext issue(AuthorityInfo stored, Instant now) throws IOException {
    Set<String> hosts = new LinkedHashSet<>(stored.getHosts());
    hosts.addAll(List.of(host, "localhost"));
    hosts.addAll(HostNetwork.names());
    Issuer issuer = Issuer.of(stored);
    KeyPair key = Issuer.newKey();
    X509Certificate[] chain = {issuer.server(key.getPublic(), hosts, now), issuer.certificate()};
    try {
      char[] password = "in memory".toCharArray();
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry("key", key.getPrivate(), password, chain);
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, password);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), new TrustManager[0], null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("cannot use the certificate: " + e.getMessage(), e);
    }
  }
}
