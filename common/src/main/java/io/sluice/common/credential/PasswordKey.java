package io.sluice.common.credential;

/**
 * The form in which a sender stores a password: a PBKDF2 key, salted with the user's name. The key
 * is enough to send as that user, but not to log in as a client; the password can only be found by
 * guessing. The salt is not random, so that the key can be derived before the receiver is known;
 * the {@link Verifier}'s salt is random.
 */
public record PasswordKey(SecretBytes bytes) {
  /** Fixed: the same password must give the same key on every cluster. */
  public static final int ITERATIONS = 60_000;

  /** The longest password that a user may have. */
  public static final int PASSWORD_CHARS_MAX = 256;

  private static final String SALT_PREFIX = "sluice password key, version 1:";

  /** Takes tens of milliseconds, on purpose: that makes guessing expensive. */
  public static PasswordKey of(String user, String password) {
    byte[] salt = Sha256.digest(Sha256.utf8(SALT_PREFIX + user));
    // PBEKeySpec takes an empty password for a missing one.
    char[] text = (password + '\n').toCharArray();
    return new PasswordKey(SecretBytes.of(Sha256.pbkdf2(text, salt, ITERATIONS)));
  }
}
