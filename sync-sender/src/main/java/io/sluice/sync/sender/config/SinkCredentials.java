package io.sluice.sync.sender.config;

import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.SaltedKey;
import io.sluice.common.credential.SecretBytes;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/**
 * The user as whom a pipe's senders log in to the receiver. Equal when user and key are.
 * Thread-safe; all feeds of a pipe share one, so that the slow key derivation runs once for each
 * salt.
 */
public final class SinkCredentials {
  private final String user;
  private final PasswordKey key;
  private final Optional<SecretBytes> password;
  private SaltedKey latest;

  public SinkCredentials(String user, PasswordKey key) {
    this(user, key, Optional.empty());
  }

  /** Creates credentials that may include the password itself, in UTF-8, which IoTDB needs. */
  public SinkCredentials(String user, PasswordKey key, Optional<SecretBytes> password) {
    this.user = user;
    this.key = key;
    this.password = password;
  }

  /** Returns the password if it is stored, or if it is the given one. The comparison is slow. */
  public Optional<String> password(String wellKnown) {
    return password
        .map(bytes -> new String(bytes.toArray(), StandardCharsets.UTF_8))
        .or(() -> Optional.of(wellKnown).filter(guess -> key.equals(PasswordKey.of(user, guess))));
  }

  public String user() {
    return user;
  }

  /**
   * Slow on purpose, unless it was the last one asked for.
   *
   * @throws IllegalArgumentException when the receiver asks for too little or too much work
   */
  public synchronized SaltedKey under(SecretBytes salt, int iterations) {
    if (latest == null || !latest.isUnder(salt, iterations)) {
      latest = SaltedKey.of(key, salt, iterations);
    }
    return latest;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof SinkCredentials credentials
        && user.equals(credentials.user)
        && key.equals(credentials.key)
        && password.equals(credentials.password);
  }

  @Override
  public int hashCode() {
    return Objects.hash(user, key);
  }

  @Override
  public String toString() {
    return user;
  }
}
