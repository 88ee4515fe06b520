package io.sluice.it.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.maintenance.store.BackupDirectory;
import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.NodeBackup;
import io.sluice.maintenance.store.StoredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The index of a backup of 2 TB is written, read and searched for unused chunks in a small heap.
 */
@Tag("storage")
class LargeBackupIndexIT {
  private static final int FILES = 20_000;
  private static final int FILE_CHUNKS = 25;
  private static final int CHUNK_BYTES = 4 << 20;

  @TempDir Path folder;

  @Test
  void halfAMillionChunksFitInto64Megabytes() throws Exception {
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Child.class.getName(),
                folder.resolve("backups").toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      int status = process.waitFor();
      assertThat(Files.readString(output))
          .contains("bytes=" + (long) FILES * FILE_CHUNKS * CHUNK_BYTES);
      assertThat(status).isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Runs with the small heap. */
  public static final class Child {
    private static final UUID CLUSTER = new UUID(1, 1);

    private Child() {}

    public static void main(String[] arguments) throws IOException {
      try (BackupDirectory backups = BackupDirectory.forWriting(Path.of(arguments[0]), CLUSTER)) {
        int number = backups.complete(index());
        backups.deleteUnusedChunks();
        System.out.println("bytes=" + backups.index(number).sizeBytes());
      }
    }

    private static BackupIndex index() {
      Random random = new Random(1);
      NavigableMap<String, StoredFile> files = new TreeMap<>();
      for (int file = 0; file < FILES; file++) {
        List<StoredFile.Chunk> chunks =
            random
                .longs(FILE_CHUNKS)
                .mapToObj(hash -> new StoredFile.Chunk(hash, hash, hash, hash, CHUNK_BYTES))
                .toList();
        files.put(
            "dn_data_dirs/regions/%s/regions/%s/files/%020d.tsfile"
                .formatted(CLUSTER, CLUSTER, file),
            new StoredFile(0, chunks));
      }
      var node = new NodeBackup(0, 1, 0, Map.of("dn_data_dirs", "data"), Map.of(), files);
      return new BackupIndex(CLUSTER, List.of(node));
    }
  }
}
