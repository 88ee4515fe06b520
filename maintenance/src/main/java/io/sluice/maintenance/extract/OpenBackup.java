package io.sluice.maintenance.extract;

import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.BackupSource;
import io.sluice.maintenance.store.ChunkSource;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.RedundantChunks;
import io.sluice.maintenance.store.StoredFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of one backup. It rebuilds damaged objects, and counts the bytes that it reads. */
final class OpenBackup implements ChunkSource {
  private static final Logger LOG = LoggerFactory.getLogger(OpenBackup.class);
  private static final Pattern SEALED_NAME = Pattern.compile("/files/(\\d{20})\\.[^/]*tsfile$");

  private final BackupSource source;
  private final int number;
  private final BackupIndex index;
  private final ChunkSource chunks;
  private final AtomicLong readBytes;

  /** A file with its name in the backup. */
  record Copy(OpenBackup backup, String name, StoredFile content) {
    void extractTo(Path target) throws IOException {
      backup.extract(content, name, target);
    }
  }

  OpenBackup(BackupSource source, int number) throws IOException {
    this(source, number, new AtomicLong());
  }

  private OpenBackup(BackupSource source, int number, AtomicLong readBytes) throws IOException {
    this.source = source;
    this.number = number;
    this.readBytes = readBytes;
    this.index = source.index(number);
    this.chunks =
        new RedundantChunks(
            (chunk, name) -> {
              readBytes.addAndGet(chunk.lengthBytes());
              return source.chunks().read(chunk, name);
            },
            source.stripesOf(number, index),
            damage -> LOG.warn("{} It was rebuilt from redundant data.", damage.detail()));
  }

  int number() {
    return number;
  }

  BackupIndex index() {
    return index;
  }

  long readBytes() {
    return readBytes.get();
  }

  @Override
  public byte[] read(StoredFile.Chunk chunk, String name) throws IOException {
    try {
      return chunks.read(chunk, name);
    } catch (DamagedBackupException e) {
      if (source.wasRemoved(number)) {
        throw new IOException(
            "The retention has removed backup "
                + number
                + " in the meantime. Choose one that is kept for longer.",
            e);
      }
      throw e;
    }
  }

  /** Returns the files of all replicas of a region, by their names. */
  private Stream<Map.Entry<String, StoredFile>> filesOf(UUID region) {
    String directory = "/" + region + "/";
    return index.nodes().stream()
        .flatMap(node -> node.files().entrySet().stream())
        .filter(file -> file.getKey().contains(directory));
  }

  /**
   * Finds a TsFile of a region by its content, in this backup or else in an earlier one. A file
   * that was corrupt when it was copied has another checksum.
   *
   * @param end the last log index of its range
   */
  Optional<Copy> find(UUID region, long end, long lengthBytes, int crc32c) throws IOException {
    Optional<Copy> copy = findHere(region, lengthBytes, crc32c);
    List<Integer> numbers = source.numbers();
    OpenBackup backup = this;
    for (int i = numbers.indexOf(number) - 1;
        i >= 0 && copy.isEmpty() && backup.reaches(region, end);
        i--) {
      try {
        backup = new OpenBackup(source, numbers.get(i), readBytes);
        copy = backup.findHere(region, lengthBytes, crc32c);
      } catch (DamagedBackupException e) {
        LOG.warn("Backup {} is skipped: {}", numbers.get(i), e.detail());
      }
    }
    return copy;
  }

  private Optional<Copy> findHere(UUID region, long lengthBytes, int crc32c) {
    return filesOf(region)
        .filter(
            file ->
                file.getValue().crc32c() == crc32c && file.getValue().lengthBytes() == lengthBytes)
        .map(file -> new Copy(this, file.getKey(), file.getValue()))
        .findFirst();
  }

  /** If a backup ends before a file, the earlier ones do too. */
  private boolean reaches(UUID region, long end) {
    return filesOf(region)
        .map(file -> SEALED_NAME.matcher(file.getKey()))
        .anyMatch(name -> name.find() && Long.parseLong(name.group(1)) >= end);
  }
}
