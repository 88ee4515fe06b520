package io.sluice.maintenance.repository;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import io.sluice.maintenance.repository.core.BackupCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The start of the latest backup whose writes a cluster has: one that it has made, or the one from
 * which it was restored. The file is among a ConfigNode's data, so a disk image takes it back in
 * time too. It is written before its backup can become complete.
 */
public record Descent(Path systemDirectory) {
  private static final Logger LOG = LoggerFactory.getLogger(Descent.class);
  private static final String VERSION = "version=1\n";

  /** The first node of a backup can start this much later than its leader, or have another time. */
  private static final long START_DIFFERENCE_MS_MAX = Duration.ofDays(1).toMillis();

  /** The last backup that the cluster's metadata names; the number is 0 if there is none. */
  public record Recorded(int number, long startedAtMs) {}

  private Path file() {
    return systemDirectory.resolve("backup-descent");
  }

  /** Returns epoch milliseconds, or nothing if the file is missing or damaged. */
  public Optional<Long> read() throws IOException {
    if (Files.notExists(file())) {
      return Optional.empty();
    }
    return ChecksummedText.open(new String(Files.readAllBytes(file()), UTF_8))
        .filter(text -> text.startsWith(VERSION))
        .map(text -> Long.valueOf(text.substring(VERSION.length()).strip()));
  }

  /** Like {@link #read()}, but a ConfigNode that was omitted from a backup descends from it too. */
  Optional<Long> read(Recorded last, BackupCatalog catalog) throws IOException {
    long recordedMs =
        catalog.backups().stream()
            .filter(backup -> backup.number() == last.number)
            .mapToLong(BackupCatalog.Entry::startedAtMs)
            .filter(ms -> Math.abs(ms - last.startedAtMs) < START_DIFFERENCE_MS_MAX)
            .findFirst()
            .orElse(Long.MIN_VALUE);
    return read().map(ms -> Math.max(ms, recordedMs));
  }

  public void write(long startedAtMs) throws IOException {
    DurableFiles.replacePrivately(file(), ChecksummedText.seal(VERSION + startedAtMs + "\n"));
  }

  /** A full disk must not stop the backups, but an outdated time would. */
  void advanceTo(long startedAtMs) throws IOException {
    try {
      write(Math.max(startedAtMs, read().orElse(startedAtMs)));
    } catch (IOException e) {
      LOG.warn("Cannot write {}: {}", file(), FileTrouble.textOf(e));
      Files.deleteIfExists(file());
    }
  }
}
