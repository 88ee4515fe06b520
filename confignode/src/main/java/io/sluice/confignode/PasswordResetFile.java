package io.sluice.confignode;

import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Properties;

/**
 * The verifier of a new root password that waits in a ConfigNode's directory for the next start.
 * See {@code docs/formats/membership.md}.
 */
final class PasswordResetFile {
  private static final String VERSION = "1";

  private final Path file;

  PasswordResetFile(Path directory) {
    this.file = directory.resolve("password-reset");
  }

  /** Replaces any earlier request. Durable on return. */
  void write(Verifier verifier) throws IOException {
    String body =
        String.join(
            "\n",
            "version=" + VERSION,
            "salt=" + hex(verifier.salt()),
            "iterations=" + verifier.iterations(),
            "stored_key=" + hex(verifier.storedKey()),
            "server_key=" + hex(verifier.serverKey()),
            "");
    DurableFiles.replace(file, ChecksummedText.seal(body));
  }

  /**
   * Returns the waiting verifier, if there is one.
   *
   * @throws IOException if the file is corrupt or has an unknown version
   */
  Optional<Verifier> read() throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String text = Files.readString(file, StandardCharsets.ISO_8859_1);
    Properties fields = new Properties();
    fields.load(new StringReader(ChecksummedText.open(text).orElse("")));
    if (!VERSION.equals(fields.getProperty("version"))) {
      throw new IOException(
          file
              + " is corrupt or has an unknown version. Run ./sluice reset-password again, or"
              + " delete the file to keep the current password.");
    }
    return Optional.of(
        new Verifier(
            secret(fields.getProperty("salt")),
            Integer.parseInt(fields.getProperty("iterations")),
            secret(fields.getProperty("stored_key")),
            secret(fields.getProperty("server_key"))));
  }

  /** Durable on return, so that a later start cannot undo a later ALTER USER. */
  void delete() throws IOException {
    Files.deleteIfExists(file);
    DurableFiles.syncFolder(file.toAbsolutePath().getParent());
  }

  private static String hex(SecretBytes secret) {
    return HexFormat.of().formatHex(secret.toArray());
  }

  private static SecretBytes secret(String hex) {
    return SecretBytes.of(HexFormat.of().parseHex(hex));
  }
}
