package io.sluice.datanode.http.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.http.PasswordAuthenticator.Credentials;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The logins of browsers at this node. Thread-safe.
 *
 * <p>Each request checks the password again, so that changing it ends the login. The password is
 * therefore kept, but encrypted with a random key that only the browser has, in its cookie.
 */
final class LoginStore {
  static final long IDLE_MS_MAX = TimeUnit.HOURS.toMillis(12);

  /** A further login ends the user's least recently used one. */
  static final int LOGINS_PER_USER_MAX = 64;

  private static final int SECRET_BYTES = 32;
  private static final HexFormat HEX = HexFormat.of();

  /** A key encrypts only one message, so the nonce can be constant. */
  private static final GCMParameterSpec NONCE = new GCMParameterSpec(128, new byte[12]);

  private final MonotonicClock clock;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Login> byToken = new HashMap<>();

  /** The two values that a browser must present together. */
  record Secrets(String token, String cookie) {}

  private record Login(String user, String encryptedPassword, long usedAtMs) {}

  LoginStore(MonotonicClock clock) {
    this.clock = clock;
  }

  synchronized Secrets add(Credentials credentials) {
    byToken.values().removeIf(this::expired);
    byToken.entrySet().stream()
        .filter(login -> login.getValue().user().equals(credentials.user()))
        .sorted(Comparator.comparingLong(login -> -login.getValue().usedAtMs()))
        .skip(LOGINS_PER_USER_MAX - 1)
        .map(Map.Entry::getKey)
        .toList()
        .forEach(byToken::remove);
    Secrets secrets = new Secrets(randomSecret(), randomSecret());
    byte[] encrypted =
        crypt(Cipher.ENCRYPT_MODE, secrets.cookie(), credentials.password().getBytes(UTF_8))
            .orElseThrow();
    byToken.put(
        secrets.token(), new Login(credentials.user(), HEX.formatHex(encrypted), clock.nowMs()));
    return secrets;
  }

  /** Returns the credentials of a login and restarts its idle time, if both secrets are right. */
  synchronized Optional<Credentials> find(String token, String cookie) {
    Login login = byToken.get(token);
    if (login == null || expired(login) || !isSecret(cookie)) {
      return Optional.empty();
    }
    Optional<byte[]> password =
        crypt(Cipher.DECRYPT_MODE, cookie, HEX.parseHex(login.encryptedPassword()));
    if (password.isPresent()) {
      byToken.put(token, new Login(login.user(), login.encryptedPassword(), clock.nowMs()));
    }
    return password.map(bytes -> new Credentials(login.user(), new String(bytes, UTF_8)));
  }

  synchronized void remove(String token) {
    byToken.remove(token);
  }

  private boolean expired(Login login) {
    return clock.nowMs() - login.usedAtMs() > IDLE_MS_MAX;
  }

  private String randomSecret() {
    byte[] secret = new byte[SECRET_BYTES];
    random.nextBytes(secret);
    return HEX.formatHex(secret);
  }

  private static boolean isSecret(String text) {
    return text.length() == 2 * SECRET_BYTES && text.chars().allMatch(HexFormat::isHexDigit);
  }

  /** Returns empty if the input was encrypted with another key. */
  private static Optional<byte[]> crypt(int mode, String key, byte[] input) {
    try {
      Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
      cipher.init(mode, new SecretKeySpec(HEX.parseHex(key), "AES"), NONCE);
      return Optional.of(cipher.doFinal(input));
    } catch (AEADBadTagException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("This Java runtime does not support AES-GCM", e);
    }
  }
}
