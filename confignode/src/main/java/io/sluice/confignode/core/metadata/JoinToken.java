package io.sluice.confignode.core.metadata;

import io.sluice.common.credential.SecretBytes;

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
    String[] parts = namePattern.split("\\*", -1);
    if (parts.length == 1) {
      return name.equals(namePattern);
    }
    if (!name.startsWith(parts[0])) {
      return false;
    }
    int from = parts[0].length();
    for (int i = 1; i < parts.length - 1; i++) {
      int found = name.indexOf(parts[i], from);
      if (found < 0) {
        return false;
      }
      from = found + parts[i].length();
    }
    return name.substring(from).endsWith(parts[parts.length - 1]);
  }
}
