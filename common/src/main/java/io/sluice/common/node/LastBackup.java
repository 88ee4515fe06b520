package io.sluice.common.node;

import io.sluice.common.config.Settings;
import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * The file in which {@code ./sluice backup} notes when it last copied a home directory. It contains
 * one line with a time in ISO 8601 format. It is not part of a backup.
 */
public final class LastBackup {
  private final Path file;

  /** Refers to the file of the node that has these settings. */
  public LastBackup(Settings settings) {
    this.file = settings.belowHome("last-backup");
  }

  /** Replaces the time. */
  public void write(Instant startedAt) throws IOException {
    DurableFiles.replacePrivately(file, (startedAt + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns when the last backup began, or empty if the file is missing or unreadable. */
  public Optional<Instant> read() {
    try {
      return Optional.of(Instant.parse(Files.readString(file).strip()));
    } catch (IOException | DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
