package io.sluice.confignode;

import io.sluice.common.config.Parameters;
import io.sluice.common.config.Settings;
import io.sluice.common.config.SettingsException;
import io.sluice.common.credential.PasswordKey;
import io.sluice.common.credential.Verifier;
import io.sluice.common.file.FileTrouble;
import io.sluice.confignode.core.metadata.User;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;

/**
 * {@code ./sluice reset-password}: requests a new root password in the directory of a stopped
 * ConfigNode. It does not touch the metadata log; {@link PasswordReset} applies the request at the
 * next start. The password is the first line of standard input.
 */
public final class ResetPasswordCommand {
  private static final String RUNNING =
      "belongs to a node that is running. Stop the node with ./sluice stop and repeat this command.";

  private ResetPasswordCommand() {}

  /** Reads the configuration from the same system properties as a node does. */
  public static void main(String[] arguments) {
    try {
      Settings settings = Settings.ofThisProcess();
      String password =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
      request(settings.folder(Parameters.CN_SYSTEM_DIR), password == null ? "" : password);
      System.out.println("The new password of root takes effect when this node starts.");
    } catch (IOException | SettingsException e) {
      System.err.println("sluice: cannot reset the password: " + FileTrouble.textOf(e));
      System.exit(1);
    }
  }

  /**
   * Stores the request.
   *
   * @throws IOException if the password is invalid, the directory is not a ConfigNode's, or the
   *     node is running
   */
  static void request(Path directory, String password) throws IOException {
    if (password.isEmpty() || password.length() > PasswordKey.PASSWORD_CHARS_MAX) {
      throw new IOException(
          "a password must have 1 to " + PasswordKey.PASSWORD_CHARS_MAX + " characters");
    }
    if (!NodeFolder.hasIdentity(directory)) {
      throw new IOException(
          directory
              + " holds no ConfigNode. Pass the --home and --conf of a ConfigNode or a standalone"
              + " node.");
    }
    try (NodeFolder locked = new NodeFolder(directory, RUNNING)) {
      locked
          .passwordReset()
          .write(Verifier.of(PasswordKey.of(User.ROOT, password), new SecureRandom()));
    }
  }
}
