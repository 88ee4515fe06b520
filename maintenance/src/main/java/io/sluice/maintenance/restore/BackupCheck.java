package io.sluice.maintenance.restore;

import io.sluice.common.file.FileTrouble;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.BackupSource;
import io.sluice.maintenance.store.ChunkStore;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import io.sluice.maintenance.store.StoredFile.Chunk;
import io.sluice.maintenance.store.Transfers;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** {@code ./sluice check-backup}: lists backups and verifies their checksums. */
public final class BackupCheck {
  private final ChunkStore chunks;

  /** Whether to skip the checks that need a download. */
  private final boolean quick;

  private final Set<Chunk> intact = ConcurrentHashMap.newKeySet();

  BackupCheck(ChunkStore chunks, boolean quick) {
    this.chunks = chunks;
    this.quick = quick;
  }

  /**
   * Prints a line for each backup.
   *
   * @throws IOException if any of them is damaged
   */
  public static void run(BackupSource source, boolean quick, PrintStream out) throws IOException {
    List<Integer> damaged = new ArrayList<>();
    List<Integer> unread = new ArrayList<>();
    BackupCheck check = new BackupCheck(source.chunks(), quick);
    for (int number : source.numbers()) {
      try {
        out.println("Backup " + number + ": " + check.describe(source.index(number)));
      } catch (IOException e) {
        if (source.wasRemoved(number)) {
          out.println("Backup " + number + ": removed by the retention during the check");
        } else {
          out.println("Backup " + number + ": " + FileTrouble.textOf(e));
          (e instanceof DamagedBackupException ? damaged : unread).add(number);
        }
      }
    }
    if (!damaged.isEmpty()) {
      throw new IOException(
          "The backups %s are damaged. Delete the damaged files, and make a new backup."
              .formatted(damaged));
    } else if (!unread.isEmpty()) {
      throw new IOException("The backups " + unread + " could not be checked.");
    }
  }

  private String describe(BackupIndex index) throws IOException {
    for (NodeBackup node : index.nodes()) {
      verify(node.files());
    }
    return String.format(
        Locale.ROOT,
        "%s, %,d bytes as of %s, of %s",
        quick ? "present" : "intact",
        index.sizeBytes(),
        index.startTime(),
        index.nodes().stream().map(NodeBackup::nodeNames).collect(Collectors.joining(", ")));
  }

  /** Checks every chunk of the files, and fails at the first damaged one. */
  void verify(Map<String, StoredFile> files) throws IOException {
    try (var reads = new Transfers()) {
      for (Map.Entry<String, StoredFile> file : files.entrySet()) {
        for (Chunk chunk : file.getValue().chunks()) {
          if (!intact.contains(chunk)) {
            reads.start(() -> verify(chunk, file.getKey()));
          }
        }
      }
      reads.await();
    }
  }

  private void verify(Chunk chunk, String file) throws IOException {
    if (quick) {
      chunks.require(chunk, file);
    } else {
      chunks.read(chunk, file);
    }
    intact.add(chunk);
  }
}
