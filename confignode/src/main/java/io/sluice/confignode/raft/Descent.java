package io.sluice.confignode.raft;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.file.StateFile;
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

  private StateFile file() {
    return new StateFile(systemDirectory.resolve("backup-descent"));
  }

  /** Returns epoch milliseconds, or nothing if the file is missing or damaged. */
  public Optional<Long> read() throws IOException {
    return file().readIfIntact(lines -> Long.valueOf(lines.get(0)));
  }

  public void write(long startedAtMs) throws IOException {
    file().writePrivately(startedAtMs + "\n");
  }

  /** A full disk must not stop the backups, but an outdated time would. */
  public void advanceTo(long startedAtMs) throws IOException {
    try {
      write(Math.max(startedAtMs, read().orElse(startedAtMs)));
    } catch (IOException e) {
      LOG.warn("Cannot write {}: {}", file().path(), FileTrouble.textOf(e));
      Files.deleteIfExists(file().path());
    }
  }
}
