package io.sluice.datanode.collector.config;

import io.sluice.common.config.Settings;
import io.sluice.common.file.ByteOrderMarks;
import io.sluice.common.file.FileTrouble;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;

/**
 * How to connect to a server. The texts are empty if they are not set.
 *
 * @param certificate the fingerprint that the server's certificate must have
 */
public record ServerAccess(
    String url, boolean encrypted, String certificate, String user, String passwordFile) {
  private static final int PASSWORD_BYTES_MAX = 4_096;

  /**
   * Returns the first line of the password file, which is relative to the configuration directory.
   */
  public String readPassword(Settings settings) throws IOException {
    if (passwordFile.isEmpty()) {
      return "";
    }
    try (InputStream in = Files.newInputStream(settings.confFile(passwordFile))) {
      return ByteOrderMarks.decode(in.readNBytes(PASSWORD_BYTES_MAX))
          .lines()
          .findFirst()
          .orElse("");
    } catch (IOException | InvalidPathException e) {
      throw new IOException("cannot read the password_file: " + FileTrouble.textOf(e), e);
    }
  }
}
