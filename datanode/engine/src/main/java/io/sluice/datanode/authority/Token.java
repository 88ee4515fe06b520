package io.sluice.datanode.authority;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A join token as the operator sees it: {@code sluice1.ID.SECRET.PIN}.
 *
 * @param pin the first 160 bits of the SHA-256 of the authority's public key
 */
public record Token(String id, String secret, String pin) {
  private static final Pattern TEXT =
      Pattern.compile("sluice1\\.([0-9a-f]{8})\\.([0-9a-f]{32})\\.([0-9a-f]{40})");
  private static final int PIN_CHARS = 40;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** Draws a token for a server whose certificate comes from the given authority. */
  public static Token draw(PublicKey authority) {
    return new Token(randomHex(4), randomHex(16), pinOf(authority));
  }

  /** Returns the token with this text, or nothing if the text is malformed. */
  public static Optional<Token> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(new Token(parts.group(1), parts.group(2), parts.group(3)))
        : Optional.empty();
  }

  /** Returns random bytes for a secret, in hexadecimal. */
  public static String randomHex(int bytes) {
    byte[] drawn = new byte[bytes];
    RANDOM.nextBytes(drawn);
    return HexFormat.of().formatHex(drawn);
  }

  /** Returns the SHA-256 of a public key, in hexadecimal. */
  public static String fingerprint(PublicKey key) {
    return HexFormat.of().formatHex(sha256(key.getEncoded()));
  }

  private static String pinOf(PublicKey authority) {
    return fingerprint(authority).substring(0, PIN_CHARS);
  }

  /** Returns whether this token was made for the authority with this key. */
  public boolean pins(PublicKey authority) {
    return pin.equals(pinOf(authority));
  }

  /** Returns what the cloud stores of the secret. */
  public byte[] hash() {
    return sha256(secret.getBytes(UTF_8));
  }

  /** Returns the whole token, including its secret. */
  public String text() {
    return String.join(".", "sluice1", id, secret, pin);
  }

  @Override
  public String toString() {
    return "token " + id;
  }

  private static byte[] sha256(byte[] bytes) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(bytes);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java has no SHA-256", e);
    }
  }
}
