package io.sluice.sync.sender.config;

import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.Linger;
import io.sluice.common.sync.LinkPolicy;
import java.util.Optional;

/**
 * Settings of a pipe's connections to its sink; they may change while it runs.
 *
 * @param credentials as whom its senders come; null: by the receiver's white list alone
 * @param compression of file content on its way, as far as it makes it smaller
 * @param bytesPerSecondMax on the wire, of all of the pipe's senders here together; 0: no limit
 * @param trustStore of connections with TLS, see {@link
 *     io.sluice.sync.sender.port.TlsContexts#context}; empty: they are plain
 */
public record SinkTerms(
    SinkCredentials credentials,
    Compression compression,
    long bytesPerSecondMax,
    Optional<String> trustStore,
    HeartbeatInterval heartbeatInterval,
    Linger linger,
    LinkPolicy link) {
  public static final SinkTerms NONE = new SinkTerms(null, Compression.NONE, 0);

  /** Without linger. */
  public SinkTerms(
      SinkCredentials credentials,
      Compression compression,
      long bytesPerSecondMax,
      Optional<String> trustStore,
      HeartbeatInterval heartbeatInterval) {
    this(
        credentials,
        compression,
        bytesPerSecondMax,
        trustStore,
        heartbeatInterval,
        Linger.NONE,
        LinkPolicy.DEFAULT);
  }

  /** With the default heartbeat interval. */
  public SinkTerms(
      SinkCredentials credentials,
      Compression compression,
      long bytesPerSecondMax,
      Optional<String> trustStore) {
    this(credentials, compression, bytesPerSecondMax, trustStore, HeartbeatInterval.DEFAULT);
  }

  /** Without TLS. */
  public SinkTerms(SinkCredentials credentials, Compression compression, long bytesPerSecondMax) {
    this(credentials, compression, bytesPerSecondMax, Optional.empty());
  }

  /** Returns the order in which the pipe sends data while it is behind. */
  public BacklogOrder backlogOrder() {
    return link.backlogOrder();
  }

  /** Returns these terms with another policy. */
  public SinkTerms with(LinkPolicy other) {
    return new SinkTerms(
        credentials, compression, bytesPerSecondMax, trustStore, heartbeatInterval, linger, other);
  }
}
