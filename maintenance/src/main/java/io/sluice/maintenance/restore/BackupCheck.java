package io.sluice.maintenance.restore;

import io.sluice.common.file.FileTrouble;
import io.sluice.maintenance.store.BackupDirectory;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.ChunkStore;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** {@code ./sluice check-backup}: lists the backups in a directory and verifies their checksums. */
public final class BackupCheck {
  private final ChunkStore chunks;
  private final Set<Chunk> intact = new HashSet<>();

  BackupCheck(ChunkStore chunks) {
    this.chunks = chunks;
  }

  /**
   * Prints a line for each backup.
   *
   * @throws IOException if any of them is damaged
   */
  public static void run(Path directory, PrintStream out) throws IOException {
    List<Integer> damaged = new ArrayList<>();
    try (BackupDirectory source = BackupDirectory.forReading(directory)) {
      BackupCheck check = new BackupCheck(source.chunks());
      for (int number : source.numbers()) {
        try {
          out.println("Backup " + number + ": " + check.describe(source.index(number)));
        } catch (IOException e) {
          out.println("Backup " + number + ": " + FileTrouble.textOf(e));
          damaged.add(number);
        }
      }
    }
    if (!damaged.isEmpty()) {
      throw new IOException(
          "The backups %s are damaged. Delete the damaged files, and make a new backup."
              .formatted(damaged));
    }
  }

  private String describe(BackupIndex index) throws IOException {
    for (NodeBackup node : index.nodes()) {
      verify(node.files());
    }
    return String.format(
        Locale.ROOT,
        "intact, %,d bytes as of %s, of %s",
        index.sizeBytes(),
        index.startTime(),
        index.nodes().stream().map(NodeBackup::nodeNames).collect(Collectors.joining(", ")));
  }

  /** Reads every chunk of the files once, and fails at the first damaged one. */
  void verify(Map<String, StoredFile> files) throws IOException {
    for (Map.Entry<String, StoredFile> file : files.entrySet()) {
      for (Chunk chunk : file.getValue().chunks()) {
        if (!intact.contains(chunk)) {
          chunks.read(chunk, file.getKey());
          intact.add(chunk);
        }
      }
    }
  }
}
