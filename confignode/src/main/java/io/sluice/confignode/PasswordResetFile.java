package io.sluice.confignode;

import io.sluice.common.credential.SecretBytes;
import io.sluice.common.credential.Verifier;
import io.sluice.common.file.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * The verifier of a new root password that waits in a ConfigNode's directory for the next start.
 * See {@code docs/formats/membership.md}.
 */
final class PasswordResetFile {
  private final StateFile file;

  PasswordResetFile(Path directory) {
    this.file = new StateFile(directory.resolve("password-reset"));
  }

  /** Replaces any earlier request. Durable on return. */
  void write(Verifier verifier) throws IOException {
    String body =
        String.join(
            "\n",
            "salt=" + hex(verifier.salt()),
            "iterations=" + verifier.iterations(),
            "stored_key=" + hex(verifier.storedKey()),
            "server_key=" + hex(verifier.serverKey()),
            "");
    file.write(body);
  }

  /**
   * Returns the waiting verifier, if there is one.
   *
   * @throws IOException if the file is corrupt or has an unknown version
   */
  Optional<Verifier> read() throws IOException {
    return file.read(
        lines -> {
          Map<String, String> fields = StateFile.fields(lines);
          return new Verifier(
              secret(fields.get("salt")),
              Integer.parseInt(fields.get("iterations")),
              secret(fields.get("stored_key")),
              secret(fields.get("server_key")));
        },
        "Run ./sluice reset-password again, or delete the file to keep the current password.");
  }

  /** Durable on return, so that a later start cannot undo a later ALTER USER. */
  void delete() throws IOException {
    file.delete();
  }

  private static String hex(SecretBytes secret) {
    return HexFormat.of().formatHex(secret.toArray());
  }

  private static SecretBytes secret(String hex) {
    return SecretBytes.of(HexFormat.of().parseHex(hex));
  }
}
