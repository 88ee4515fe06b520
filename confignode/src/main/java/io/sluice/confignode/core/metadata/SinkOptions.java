package io.sluice.confignode.core.metadata;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.SecretBytes;
import io.sluice.common.sync.Compression;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.Linger;
import io.sluice.common.sync.LinkAttributes;
import java.util.Optional;

/**
 * How pipes deal with their sink; may be changed while they run.
 *
 * @param login as whom senders come there; empty: by the receiver's white list alone
 * @param bytesPerSecondMax of one pipe's senders on one DataNode together; 0: no limit
 * @param trustStore by which receivers are believed that are called with TLS: a file of the
 *     DataNodes, or empty for their own; none: without TLS
 */
public record SinkOptions(
    Optional<Login> login,
    long bytesPerSecondMax,
    Compression compression,
    Optional<String> trustStore,
    HeartbeatInterval heartbeatInterval,
    Linger linger,
    LinkAttributes link) {
  public static final SinkOptions NONE = new SinkOptions(Optional.empty(), 0, Compression.NONE);

  /** With the default heartbeat interval and without linger. */
  public SinkOptions(
      Optional<Login> login,
      long bytesPerSecondMax,
      Compression compression,
      Optional<String> trustStore) {
    this(
        login,
        bytesPerSecondMax,
        compression,
        trustStore,
        HeartbeatInterval.DEFAULT,
        Linger.NONE,
        LinkAttributes.NONE);
  }

  /** Without TLS. */
  public SinkOptions(Optional<Login> login, long bytesPerSecondMax, Compression compression) {
    this(login, bytesPerSecondMax, compression, Optional.empty());
  }

  /**
   * A user of the receiver's cluster, and what proofs of the password are made with.
   *
   * @param password in UTF-8; stored only for IoTDB, which accepts no proof
   */
  public record Login(String user, PasswordKey key, Optional<SecretBytes> password) {
    /** Without the password itself. */
    public Login(String user, PasswordKey key) {
      this(user, key, Optional.empty());
    }
  }

  /** Returns the password if it is stored. */
  public Optional<SecretBytes> password() {
    return login.flatMap(Login::password);
  }

  /**
   * A wish for other options; what is empty stays as it is.
   *
   * @param login an empty one inside takes the login away
   * @param trustStore an empty one inside: without TLS
   */
  public record Change(
      Optional<Optional<Login>> login,
      Optional<Long> bytesPerSecondMax,
      Optional<Compression> compression,
      Optional<Optional<String>> trustStore,
      Optional<HeartbeatInterval> heartbeatInterval,
      Optional<Linger> linger,
      LinkAttributes link) {
    public static final Change NONE =
        new Change(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            LinkAttributes.NONE);
  }

  public SinkOptions with(Change change) {
    return new SinkOptions(
        change.login().orElse(login),
        change.bytesPerSecondMax().orElse(bytesPerSecondMax),
        change.compression().orElse(compression),
        change.trustStore().orElse(trustStore),
        change.heartbeatInterval().orElse(heartbeatInterval),
        change.linger().orElse(linger),
        link.with(change.link()));
  }

  /** Returns these options with other link attributes. */
  public SinkOptions withLink(LinkAttributes other) {
    return new SinkOptions(
        login, bytesPerSecondMax, compression, trustStore, heartbeatInterval, linger, other);
  }
}
