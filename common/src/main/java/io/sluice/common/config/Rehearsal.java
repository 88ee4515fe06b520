package io.sluice.common.config;

import io.sluice.common.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Marks a copy of a cluster that must affect neither the original nor its surroundings (ADR 115).
 * The mark lies among the data, so no configuration file or variable can remove it.
 */
public record Rehearsal(Path configNodeDirectory) {
  /** Precedes what such a copy does not do. */
  private static final String REASON = "this copy is a rehearsal, and ";

  /** Why every part of the node refuses to connect to anything outside the cluster. */
  public static final String NO_CONNECTIONS = REASON + "connects to no other system";

  public static final String NO_BACKUPS = REASON + "writes nothing to backup_target";

  public static final String NO_SENDERS = REASON + "admits no sender";

  private Path file() {
    return configNodeDirectory.resolve("rehearsal");
  }

  /** A directory that cannot be read has no mark, but no node can start in it either. */
  boolean isMarked() {
    return Files.exists(file());
  }

  /** Takes effect at the next start of the node. */
  public void mark() throws IOException {
    DurableFiles.replacePrivately(file(), new byte[0]);
  }
}
