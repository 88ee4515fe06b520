package io.sluice.common.tls;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCertificateException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import io.netty.internal.tcnative.CertificateVerifier;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Makes the handlers that encrypt Netty's channels, with one certificate and the same authorities.
 * The contexts are made when they are first wanted: a node that never speaks TLS loads none of it.
 * Thread-safe.
 */
final class ChannelTls {
  private static final Set<String> PROTOCOLS = Set.of("TLSv1.3", "TLSv1.2");
  private static final Set<Integer> CURVE_BITS = Set.of(256, 384);

  /** The JDK would take the one with 256 bits, which costs a third more. */
  private static final String LIGHTEST_CIPHER_SUITE = "TLS_AES_128_GCM_SHA256";

  private static final ApplicationProtocolConfig AS_BOX =
      new ApplicationProtocolConfig(
          ApplicationProtocolConfig.Protocol.ALPN,
          ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
          ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
          BoxHello.PROTOCOL);

  private final SslProvider provider;
  private final OwnKey own;
  private final X509ExtendedTrustManager authorities;
  private SslContext connecting;
  private SslContext listening;

  /**
   * @param provider null for the {@link #fastest()} that knows the keys
   * @param own null to show no certificate
   */
  ChannelTls(SslProvider provider, OwnKey own, X509ExtendedTrustManager authorities) {
    this.provider = provider;
    this.own = own;
    this.authorities = authorities;
  }

  /**
   * The native engine is twice as fast as the JDK's, and at once so; that one is for platforms for
   * which there is none. Slow when first called.
   */
  static SslProvider fastest() {
    return OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK;
  }

  private SslProvider provider() {
    if (provider != null) {
      return provider;
    }
    return everyEngineKnows() ? fastest() : SslProvider.JDK;
  }

  /** The native engine knows RSA, and curves of 256 and 384 bits; the JDK's knows more. */
  private boolean everyEngineKnows() {
    Stream<X509Certificate> shown = own == null ? Stream.empty() : Stream.of(own.chain());
    return Stream.concat(shown, Stream.of(authorities.getAcceptedIssuers()))
        .map(X509Certificate::getPublicKey)
        .allMatch(
            key ->
                key.getAlgorithm().equals("RSA")
                    || key instanceof ECPublicKey ec
                        && CURVE_BITS.contains(ec.getParams().getOrder().bitLength()));
  }

  synchronized SslContext connecting() {
    if (connecting == null) {
      UnaryOperator<CertificateException> forEngine =
          provider() == SslProvider.JDK ? UnaryOperator.identity() : ChannelTls::rejected;
      connecting =
          built(
              SslContextBuilder.forClient()
                  .keyManager(new CurrentKeyManager(() -> own))
                  .trustManager(new NamingTrustManager(() -> authorities, forEngine))
                  .applicationProtocolConfig(BoxHello.isSentBy(own, authorities) ? AS_BOX : null)
                  .endpointIdentificationAlgorithm("HTTPS"));
    }
    return connecting;
  }

  /** The native engine would speak of an internal error. */
  private static CertificateException rejected(CertificateException why) {
    return new OpenSslCertificateException(
        why.getMessage(), why, CertificateVerifier.X509_V_ERR_CERT_REJECTED);
  }

  synchronized SslContext listening() {
    if (listening == null) {
      listening =
          built(
              SslContextBuilder.forServer(new CurrentKeyManager(() -> own))
                  .trustManager(new AnyClientTrust())
                  .clientAuth(ClientAuth.OPTIONAL));
    }
    return listening;
  }

  /** Whether {@link #listening()} was called. */
  synchronized boolean listens() {
    return listening != null;
  }

  private SslContext built(SslContextBuilder builder) {
    SslProvider chosen = provider();
    try {
      SSLParameters allowed = allowed();
      List<String> cipherSuites =
          Stream.of(allowed.getCipherSuites())
              .sorted(Comparator.comparing(each -> !each.equals(LIGHTEST_CIPHER_SUITE)))
              .toList();
      return builder
          .sslProvider(chosen)
          .protocols(Stream.of(allowed.getProtocols()).filter(PROTOCOLS::contains).toList())
          .ciphers(cipherSuites, SupportedCipherSuiteFilter.INSTANCE)
          .build();
    } catch (SSLException | GeneralSecurityException e) {
      throw new IllegalStateException("TLS cannot be used: " + e.getMessage(), e);
    }
  }

  /** What the JDK's settings allow, such as {@code jdk.tls.disabledAlgorithms}, for any engine. */
  private static SSLParameters allowed() throws GeneralSecurityException {
    SSLContext jdk = SSLContext.getInstance("TLS");
    jdk.init(new KeyManager[0], new TrustManager[0], null);
    return jdk.getDefaultSSLParameters();
  }
}
