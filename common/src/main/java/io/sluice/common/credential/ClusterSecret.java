package io.sluice.common.credential;

import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.util.HexFormat;

/** The secret that the nodes of one cluster share. See {@code docs/formats/membership.md}. */
public record ClusterSecret(String text) {
  /** Anyone who reaches an internal port can test guesses offline, so a short text is unsafe. */
  private static final int CHARS_MIN = 20;

  private static final int CHARS_MAX = 1_024;
  private static final int RANDOM_BYTES = 24;
  private static final int PASSWORD_BYTES = 12;

  /**
   * Checks the text.
   *
   * @throws IllegalArgumentException with the end of a sentence that begins with its source
   */
  public ClusterSecret {
    if (text.length() < CHARS_MIN
        || text.length() > CHARS_MAX
        || !text.chars().allMatch(c -> c >= ' ' && c <= '~')) {
      throw new IllegalArgumentException(
          "must be one line of %d to %d ASCII characters".formatted(CHARS_MIN, CHARS_MAX));
    }
  }

  /** Draws a new secret. */
  public static ClusterSecret random() {
    byte[] bytes = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(bytes);
    return new ClusterSecret(HexFormat.of().formatHex(bytes));
  }

  /** Returns the value that identifies the owner of a key as a member of the cluster. */
  public byte[] sign(PublicKey key) {
    return derive("member " + HexFormat.of().formatHex(key.getEncoded()));
  }

  /** Returns the password that root has until somebody sets another. */
  public String rootPassword() {
    return HexFormat.of().formatHex(derive("root password"), 0, PASSWORD_BYTES);
  }

  /** Compares in a time that does not depend on where the secrets differ. */
  public boolean matches(ClusterSecret other) {
    return MessageDigest.isEqual(Sha256.utf8(text), Sha256.utf8(other.text));
  }

  private byte[] derive(String purpose) {
    return Sha256.hmac(Sha256.utf8(text), Sha256.utf8(purpose));
  }

  @Override
  public String toString() {
    return "***";
  }
}
