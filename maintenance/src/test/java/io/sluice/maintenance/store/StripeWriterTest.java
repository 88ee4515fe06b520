package io.sluice.maintenance.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StripeWriterTest {
  private static final UUID CLUSTER = new UUID(1, 2);

  @TempDir Path folder;
  private final Random random = new Random(1);
  private final Map<Chunk, byte[]> contents = new HashMap<>();

  @Test
  void anyOneChunkOfAChangingBackupCanBeRebuilt() throws IOException {
    try (BackupDirectory backups = BackupDirectory.forWriting(folder, CLUSTER)) {
      NavigableMap<String, StoredFile> files = new TreeMap<>();
      for (int round = 0; round < 5; round++) {
        files.keySet().removeIf(name -> random.nextInt(10) == 0);
        var writer = new StripeWriter(backups.chunks());
        for (int i = 0; i < 20; i++) {
          Chunk chunk = add(backups.chunks(), 1 + random.nextInt(1 << random.nextInt(15)));
          files.put("conf/" + round + "-" + i, new StoredFile(0, List.of(chunk, chunk)));
          // The first backup has no stripes, like one of version 0.5.0.
          if (round > 0) {
            writer.add(chunk, contents.get(chunk), random.nextBoolean());
          }
        }
        BackupIndex plain = indexOf(files);
        int number =
            backups.complete(
                round == 0 ? plain : writer.protect(plain, backups.earlier(), backups.chunks()));
        if (round > 0) {
          assertEachChunkIsRedundant(backups.index(number), backups.chunks());
        }
      }
    }
  }

  private void assertEachChunkIsRedundant(BackupIndex index, ChunkStore store) throws IOException {
    for (Chunk lost : index.chunks().distinct().toList()) {
      List<DamagedBackupException> rebuilt = new ArrayList<>();
      ChunkSource damaged =
          (chunk, name) -> {
            if (chunk.equals(lost)) {
              throw new DamagedBackupException("lost");
            }
            return store.read(chunk, name);
          };
      assertThat(new RedundantChunks(damaged, index.stripes(), rebuilt::add).read(lost, "file"))
          .isEqualTo(store.read(lost, "file"));
      assertThat(rebuilt).hasSize(1);
    }
  }

  @Test
  void unchangedChunksAreNeitherReadNorProtectedAgain() throws IOException {
    try (BackupDirectory backups = BackupDirectory.forWriting(folder, CLUSTER)) {
      NavigableMap<String, StoredFile> files = new TreeMap<>();
      for (int i = 0; i < 2 * StripeWriter.MEMBERS_MAX; i++) {
        files.put("conf/" + i, new StoredFile(0, List.of(add(backups.chunks(), 100))));
      }
      var writer = new StripeWriter(backups.chunks());
      BackupIndex first = writer.protect(indexOf(files), List.of(), backups.chunks());
      files.remove("conf/0");
      List<Chunk> read = new ArrayList<>();

      BackupIndex second =
          new StripeWriter(backups.chunks())
              .protect(
                  indexOf(files),
                  List.of(first),
                  (chunk, name) -> {
                    read.add(chunk);
                    return contents.get(chunk);
                  });

      assertThat(first.stripes()).hasSize(2);
      assertThat(second.stripes()).hasSize(2).contains(first.stripes().get(1));
      assertThat(read).hasSize(StripeWriter.MEMBERS_MAX - 1);
    }
  }

  private Chunk add(ChunkStore store, int bytes) throws IOException {
    byte[] content = new byte[bytes];
    random.nextBytes(content);
    Chunk chunk = store.add(content);
    contents.put(chunk, content);
    return chunk;
  }

  private static BackupIndex indexOf(NavigableMap<String, StoredFile> files) {
    return new BackupIndex(
        CLUSTER, List.of(new NodeBackup(0, 1, 0, Map.of(), Map.of(), new TreeMap<>(files))));
  }
}
