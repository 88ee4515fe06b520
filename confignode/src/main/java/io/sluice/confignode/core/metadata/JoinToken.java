package io.sluice.confignode.core.metadata;

import io.sluice.common.credential.SecretBytes;
import io.sluice.common.sync.NamePattern;

/**
 * Permits boxes to enrol (ADR 79).
 *
 * @param hash SHA-256 of the token's secret
 * @param namePattern the names that boxes may take; {@code *} matches any characters
 * @param replaces whether a box may take over the name of another one
 */
public record JoinToken(
    String id,
    SecretBytes hash,
    String creator,
    long createdAtMs,
    long expiresAtMs,
    int uses,
    int used,
    String namePattern,
    boolean replaces) {
  /** Returns this token after one more box has joined with it. */
  public JoinToken usedAgain() {
    return new JoinToken(
        id, hash, creator, createdAtMs, expiresAtMs, uses, used + 1, namePattern, replaces);
  }

  /** Returns whether a box may take this name. */
  public boolean allows(String name) {
    return new NamePattern(namePattern).matches(name);
  }
}
