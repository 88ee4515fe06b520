package io.sluice.maintenance.repository;

import io.sluice.common.file.DurableFiles;
import io.sluice.maintenance.repository.core.ObjectName;
import io.sluice.maintenance.store.PrivateFiles;
import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and authenticates objects with AES-256-GCM, and hides the hashes of chunks. Thread-safe.
 */
public final class BackupKey {
  private static final String PREFIX = "sluice-backup-key-";
  private static final Pattern TEXT = Pattern.compile(PREFIX + "(\\p{XDigit}{64})");
  private static final int FILE_BYTES_MAX = 4_096;
  private static final int ID_BYTES = 8;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BYTES = 16;
  private static final int HEADER_BYTES = ID_BYTES + NONCE_BYTES;
  private static final SecureRandom RANDOM = new SecureRandom();

  /** By how much an object is longer than its content. */
  static final int OVERHEAD_BYTES = HEADER_BYTES + TAG_BYTES;

  private final byte[] secret;
  private final Mac mac;
  private final byte[] id;

  private BackupKey(byte[] secret) {
    this.secret = secret;
    try {
      mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(secret, "HmacSHA256"));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java platform has HmacSHA256", e);
    }
    id = Arrays.copyOf(derive("id"), ID_BYTES);
  }

  public static BackupKey generate() {
    return new BackupKey(randomBytes(32));
  }

  /** Reads a key file, which may have passed through an editor or a password manager. */
  public static BackupKey read(Path file) throws IOException {
    if (TEXT.matcher(file.toString()).find()) {
      throw new IOException("Put the key into a file, and give the name of that file.");
    } else if (Files.notExists(file)) {
      throw new IOException(
          "The key file %s does not exist. Copy the key of the existing backups there, or run sluice backup --init for a new target."
              .formatted(file));
    }
    try (InputStream in = Files.newInputStream(file)) {
      // Byte-order marks, line breaks and the zeros of UTF-16 are not printable in ASCII.
      Matcher key =
          TEXT.matcher(
              new String(in.readNBytes(FILE_BYTES_MAX), StandardCharsets.ISO_8859_1)
                  .replaceAll("\\P{Graph}", ""));
      if (!key.find()) {
        throw new IOException(
            "%s does not contain a backup key, which is %s followed by 64 hexadecimal digits."
                .formatted(file, PREFIX));
      }
      return new BackupKey(HexFormat.of().parseHex(key.group(1)));
    }
  }

  /** Writes a key file that only its owner can read. */
  public void write(Path file) throws IOException {
    PrivateFiles.createDirectories(file.getParent());
    DurableFiles.replacePrivately(
        file,
        (PREFIX + HexFormat.of().formatHex(secret) + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns the name of a chunk, without a run and a length. */
  ObjectName nameOf(Chunk chunk) {
    ByteBuffer hash = ByteBuffer.wrap(derive("chunk " + chunk.hash()));
    return new ObjectName(ObjectName.Kind.CHUNK, hash.getLong(), hash.getLong(), 0, 0);
  }

  /** Returns an object that can be decrypted only under the same name. */
  byte[] encrypt(String name, byte[] content) {
    byte[] object =
        ByteBuffer.allocate(content.length + OVERHEAD_BYTES)
            .put(id)
            .put(randomBytes(NONCE_BYTES))
            .array();
    try {
      cipher(Cipher.ENCRYPT_MODE, name, object)
          .doFinal(content, 0, content.length, object, HEADER_BYTES);
      return object;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java platform has AES-GCM", e);
    }
  }

  /**
   * Returns the content of an object, or nothing if it was altered, renamed or encrypted with
   * another key.
   */
  Optional<byte[]> decrypt(String name, byte[] object) {
    if (!hasEncrypted(object)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          cipher(Cipher.DECRYPT_MODE, name, object)
              .doFinal(object, HEADER_BYTES, object.length - HEADER_BYTES));
    } catch (AEADBadTagException e) {
      return Optional.empty();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("Every Java platform has AES-GCM", e);
    }
  }

  /** Returns whether the header of an object names this key. */
  boolean hasEncrypted(byte[] object) {
    return object.length >= OVERHEAD_BYTES && Arrays.equals(object, 0, ID_BYTES, id, 0, ID_BYTES);
  }

  /** Each name has its own key, so that no amount of data reaches the limits of GCM. */
  private Cipher cipher(int mode, String name, byte[] object) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(derive("object " + name), "AES"),
        new GCMParameterSpec(TAG_BYTES * Byte.SIZE, object, ID_BYTES, NONCE_BYTES));
    return cipher;
  }

  private synchronized byte[] derive(String purpose) {
    return mac.doFinal(purpose.getBytes(StandardCharsets.UTF_8));
  }

  private static byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    RANDOM.nextBytes(bytes);
    return bytes;
  }
}
