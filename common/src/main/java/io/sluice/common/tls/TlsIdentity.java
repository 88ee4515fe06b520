package io.sluice.common.tls;

import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslProvider;
import io.sluice.common.config.SettingsException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/**
 * The certificate that a process shows, and the authorities that it believes, as last read.
 * Thread-safe; connections that are open keep what they began with.
 */
public final class TlsIdentity {
  private final StoreFile keys;
  private final StoreFile trust;
  private final X509ExtendedKeyManager keyManager = new CurrentKeyManager(() -> current().own());
  private final X509ExtendedTrustManager trustManager =
      new NamingTrustManager(() -> current().trust());
  private volatile Loaded current;

  private TlsIdentity(StoreFile keys, StoreFile trust, Loaded loaded) {
    this.keys = keys;
    this.trust = trust;
    this.current = loaded;
  }

  /**
   * A certificate that has expired, or is not valid yet, is taken here, though nobody will believe
   * it: a node that starts after a power cut, perhaps with a wrong clock, has more to do than to
   * speak TLS. {@link #expiresAt()} tells.
   *
   * @param keys the store with the private key; null for one that only connects, and shows nothing
   * @param trust the store with the authorities; null for those that the JDK ships
   * @throws SettingsException naming key, file and cause
   */
  public static TlsIdentity load(StoreFile keys, StoreFile trust) throws SettingsException {
    return new TlsIdentity(keys, trust, read(keys, trust));
  }

  /**
   * What takes this one's place when the configuration is read again. A certificate that is not
   * valid now is refused, unless it is the one in use.
   *
   * @param keys see {@link #load}; perhaps another store than before
   * @throws SettingsException naming key, file and cause
   */
  public TlsIdentity renewed(StoreFile keys, StoreFile trust) throws SettingsException {
    Loaded fresh = read(keys, trust);
    OwnKey before = current.own();
    if (keys != null
        && (before == null || !before.certificate().equals(fresh.own().certificate()))) {
      requireValid(keys, fresh.own().certificate());
    }
    return new TlsIdentity(keys, trust, fresh);
  }

  /**
   * Reads the same stores again, for connections that are made from now on.
   *
   * @throws SettingsException as {@link #renewed}; what was read before stays
   */
  public synchronized void reload() throws SettingsException {
    current = renewed(keys, trust).current;
  }

  /**
   * Reads the same stores again if the certificate has expired and another is there by now. Nobody
   * could tell the process to do so: who believes certificates does not talk to it any more. The
   * end of any it came with counts: this end cannot know which of them others need.
   *
   * @return whether there was another
   * @throws SettingsException as {@link #renewed}; what was read before stays
   */
  public synchronized boolean replaceExpired(Instant now) throws SettingsException {
    OwnKey before = current.own();
    if (before == null
        || before.firstEnd().isAfter(now)
        || !new OwnKey(StoreContent.privateKey(keys)).isNewerThan(before)) {
      return false;
    }
    Loaded fresh = renewed(keys, trust).current;
    if (current.channels().listens()) {
      fresh.channels().listening(); // Before it takes the place of what works, if slowly.
    }
    current = fresh;
    return true;
  }

  /**
   * The certificate as it is now, with other authorities.
   *
   * @throws SettingsException naming key, file and cause
   */
  public TlsIdentity trusting(StoreFile authorities) throws SettingsException {
    return new TlsIdentity(keys, authorities, loaded(current.own(), authorities));
  }

  private static void requireValid(StoreFile keys, X509Certificate certificate)
      throws SettingsException {
    try {
      certificate.checkValidity();
    } catch (CertificateException e) {
      throw StoreContent.refused(
          keys,
          e instanceof CertificateExpiredException
              ? "has a certificate that expired at " + certificate.getNotAfter().toInstant()
              : "has a certificate that is not valid before "
                  + certificate.getNotBefore().toInstant(),
          e);
    }
  }

  private static Loaded read(StoreFile keys, StoreFile trust) throws SettingsException {
    return loaded(keys == null ? null : new OwnKey(StoreContent.privateKey(keys)), trust);
  }

  private static Loaded loaded(OwnKey own, StoreFile trust) throws SettingsException {
    KeyStore trusted = trust == null ? null : StoreContent.trusted(trust);
    try {
      X509ExtendedTrustManager authorities = authorities(trusted);
      return new Loaded(own, authorities, new ChannelTls(null, own, authorities));
    } catch (GeneralSecurityException e) {
      throw new SettingsException("TLS cannot be used: " + e.getMessage(), e);
    }
  }

  private static X509ExtendedTrustManager authorities(KeyStore trusted)
      throws GeneralSecurityException {
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(trusted);
    for (TrustManager manager : factory.getTrustManagers()) {
      if (manager instanceof X509ExtendedTrustManager extended) {
        return extended;
      }
    }
    throw new GeneralSecurityException("this JDK has no X.509 trust manager");
  }

  private Loaded current() {
    return current;
  }

  /** Returns the key as last read; null if there is none. */
  OwnKey ownKey() {
    return current.own();
  }

  /**
   * For calling others, whose certificates must name the host that is called. Of the stores as last
   * read: a new one after each reload, so that no old session is resumed. Slow when first called.
   */
  public SslContext connecting() {
    return current.channels().connecting();
  }

  /**
   * For a port whose clients need no certificate, or are told in its own protocol what is wrong
   * with theirs: they may show any, and {@link #clientSubject} looks at it. Nobody can be called
   * with it. Slow when first called.
   */
  public SslContext listening() {
    return current.channels().listening();
  }

  /** What {@link #connecting} and {@link #listening} take from, with a chosen engine. */
  ChannelTls channels(SslProvider provider) {
    return new ChannelTls(provider, current.own(), current.trust());
  }

  /**
   * Who is at the other end of a connection that was made with {@link #listening()}.
   *
   * @return the subject of its certificate; empty when it has shown none
   * @throws CertificateException saying in words why its certificate is not believed
   */
  public Optional<X500Principal> clientSubject(SSLSession session) throws CertificateException {
    Certificate[] shown;
    try {
      shown = session.getPeerCertificates();
    } catch (SSLPeerUnverifiedException e) {
      return Optional.empty();
    }
    X509Certificate[] chain = Arrays.copyOf(shown, shown.length, X509Certificate[].class);
    trustManager.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
    return Optional.of(chain[0].getSubjectX500Principal());
  }

  /** Always shows the certificate last read; for what takes a manager once. */
  public X509ExtendedKeyManager keyManager() {
    return keyManager;
  }

  /**
   * Always believes the authorities last read; for what takes a manager once. Its refusals say in
   * words what they refuse. Host names are compared when the connection's parameters ask for it
   * ({@code setEndpointIdentificationAlgorithm("HTTPS")}).
   */
  public X509ExtendedTrustManager trustManager() {
    return trustManager;
  }

  /**
   * When the certificate shown ends, or one of those that it needs to be believed; null without a
   * key.
   */
  public Instant expiresAt() {
    OwnKey own = current.own();
    return own == null ? null : own.expiresAt();
  }

  /** The parameter or attribute that names the store with the private key; null without one. */
  public String keyStoreName() {
    return keys == null ? null : keys.key();
  }

  /** The distinguished name in the certificate shown, such as CN=edge-1; null without a key. */
  public String subject() {
    OwnKey own = current.own();
    return own == null ? null : own.certificate().getSubjectX500Principal().getName();
  }

  /**
   * Who signed the certificate shown, when the key store has nothing of that authority and it is
   * not believed here either. Most often it is an intermediate one that was left out: then others
   * refuse the certificate, which looks to them as if it came from a stranger.
   *
   * @return the authority's distinguished name; null when there is nothing to say
   */
  public String missingIssuer() {
    Loaded now = current;
    if (now.own() == null || now.own().chain().length > 1) {
      return null;
    }
    X500Principal issuer = now.own().certificate().getIssuerX500Principal();
    boolean known =
        issuer.equals(now.own().certificate().getSubjectX500Principal())
            || Arrays.stream(now.trust().getAcceptedIssuers())
                .anyMatch(each -> each.getSubjectX500Principal().equals(issuer));
    return known ? null : issuer.getName();
  }

  /**
   * @param own null for one that shows no certificate
   */
  private record Loaded(OwnKey own, X509ExtendedTrustManager trust, ChannelTls channels) {}

  /** Returns the highest known authority of the certificate shown, which a peer can trust. */
  public Optional<X509Certificate> authority() {
    Loaded now = current;
    X509Certificate[] chain = now.own().chain();
    X509Certificate top = chain[chain.length - 1];
    if (top.getIssuerX500Principal().equals(top.getSubjectX500Principal())) {
      return Optional.of(top);
    }
    return Arrays.stream(now.trust().getAcceptedIssuers())
        .filter(each -> PeerCertificate.hasSigned(each, top))
        .findFirst()
        .or(() -> chain.length > 1 ? Optional.of(top) : Optional.empty());
  }

  /** Returns the certificate shown. There must be a key. */
  public X509Certificate certificate() {
    return current.own().certificate();
  }

  /** Returns whether connections with this identity carry the {@link BoxHello}. */
  public boolean connectsAsBox() {
    Loaded now = current;
    return BoxHello.isSentBy(now.own(), now.trust());
  }

  /** Returns a manager with the standard checks that trusts only the authorities in a file. */
  public static X509ExtendedTrustManager standardTrustIn(StoreFile file)
      throws GeneralSecurityException, SettingsException {
    return authorities(StoreContent.trusted(file));
  }

  /** Returns a manager like {@link #trustManager()} that trusts only this authority. */
  public static X509ExtendedTrustManager trustManagerOf(X509Certificate authority)
      throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("authority", authority);
    X509ExtendedTrustManager trust = authorities(store);
    return new NamingTrustManager(() -> trust);
  }
}
