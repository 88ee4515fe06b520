package io.sluice.s3;

import io.sluice.common.config.SettingsException;
import io.sluice.common.tls.StoreFile;
import io.sluice.common.tls.TlsIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import software.amazon.awssdk.http.urlconnection.UrlConnectionFactory;

/**
 * Opens the connections to a store. The SDK's own factory ignores {@code AWS_CA_BUNDLE}, and cannot
 * log in to a proxy for HTTPS. Without the variables, Java's system properties apply.
 */
record StoreConnections(Optional<StoreProxy> proxy, Optional<SSLSocketFactory> trust)
    implements UrlConnectionFactory {
  private static final String BUNDLE = "AWS_CA_BUNDLE";
  private static final int CONNECT_TIMEOUT_MS = 10_000;
  private static final int READ_TIMEOUT_MS = 30_000;

  static StoreConnections of(Variables variables, URI store) throws IOException {
    Optional<String> bundle =
        variables.first(BUNDLE).filter(file -> store.getScheme().equals("https"));
    return new StoreConnections(
        StoreProxy.of(variables, store),
        bundle.isPresent() ? Optional.of(trusting(Path.of(bundle.get()))) : Optional.empty());
  }

  private static SSLSocketFactory trusting(Path bundle) throws IOException {
    try {
      TrustManager trust = TlsIdentity.standardTrustIn(StoreFile.of(BUNDLE, bundle, ""));
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, new TrustManager[] {trust}, null);
      return context.getSocketFactory();
    } catch (GeneralSecurityException | SettingsException e) {
      throw new IOException(
          e.getMessage() + ". It must be a PEM file with lines BEGIN CERTIFICATE.", e);
    }
  }

  @Override
  public HttpURLConnection createConnection(URI address) {
    Optional<StoreProxy> via = proxy.filter(candidate -> candidate.serves(address));
    HttpURLConnection connection;
    try {
      connection =
          (HttpURLConnection)
              (via.isPresent()
                  ? address.toURL().openConnection(via.get().proxy())
                  : address.toURL().openConnection());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    via.flatMap(StoreProxy::login).ifPresent(connection::setAuthenticator);
    if (connection instanceof HttpsURLConnection secure) {
      trust.ifPresent(secure::setSSLSocketFactory);
    }
    connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
    connection.setReadTimeout(READ_TIMEOUT_MS);
    return connection;
  }
}
