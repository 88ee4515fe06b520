package io.sluice.confignode.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.file.FileTrouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The start of the latest backup whose writes a cluster has: one that it has made, or the one from
 * which it was restored. The file is among a ConfigNode's data, so a disk image takes it back in
 * time too. It is written before its backup can become complete, so one of any quorum of
 * ConfigNodes has the latest time.
 */
public record Descent(Path systemDirectory) {
  private static final Logger LOG = LoggerFactory.getLogger(Descent.class);
  private static final String VERSION = "version=1\n";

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

  public void write(long startedAtMs) throws IOException {
    DurableFiles.replacePrivately(file(), ChecksummedText.seal(VERSION + startedAtMs + "\n"));
  }

  /** A full disk must not stop the backups, but an outdated time would. */
  public void advanceTo(long startedAtMs) throws IOException {
    try {
      write(Math.max(startedAtMs, read().orElse(startedAtMs)));
    } catch (IOException e) {
      LOG.warn("Cannot write {}: {}", file(), FileTrouble.textOf(e));
      Files.deleteIfExists(file());
    }
  }
}
