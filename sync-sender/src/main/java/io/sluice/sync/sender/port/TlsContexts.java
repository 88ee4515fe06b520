package io.sluice.sync.sender.port;

import io.netty.handler.ssl.SslContext;
import io.sluice.common.config.SettingsException;
import java.util.Optional;

/** The TLS settings for connections to receivers. Thread-safe. */
@FunctionalInterface
public interface TlsContexts {
  /** For nodes that do not connect with TLS. */
  TlsContexts NONE =
      trustStore -> {
        throw new SettingsException("TLS is not configured on this node", null);
      };

  /**
   * Shows this node's certificate, if it has one. May read files.
   *
   * @param trustStore a file with the authorities that are believed; empty: this node's own
   * @throws SettingsException naming the file that cannot be used, and why
   */
  SslContext context(String trustStore) throws SettingsException;

  /** Returns the trust store of the cloud that this node has joined under a name, if it has. */
  default Optional<String> joinedTrustStore(String name) {
    return Optional.empty();
  }
}
