package io.sluice.maintenance.extract;

import io.sluice.maintenance.store.BackupIndex;
import io.sluice.maintenance.store.BackupSource;
import io.sluice.maintenance.store.ChunkSource;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.RedundantChunks;
import io.sluice.maintenance.store.StoredFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The files of one backup. It rebuilds damaged objects, and counts the bytes that it reads. */
final class OpenBackup implements ChunkSource {
  private static final Logger LOG = LoggerFactory.getLogger(OpenBackup.class);
  private static final Pattern TSFILE =
      Pattern.compile("/regions/([-0-9a-f]{36})/(?:files/(\\d{20})\\.|staging/)[^/]*$");

  private final BackupSource source;
  private final int number;
  private final BackupIndex index;
  private final ChunkSource chunks;
  private final AtomicLong readBytes;

  /** The TsFiles of all replicas. */
  private final Map<Content, Copy> copies = new HashMap<>();

  /** The highest log index at which a file of each region ends. */
  private final Map<UUID, Long> lastEnds = new HashMap<>();

  private record Content(UUID region, long lengthBytes, int crc32c) {}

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
    index.nodes().forEach(node -> node.files().forEach(this::add));
  }

  private void add(String name, StoredFile file) {
    Matcher parts = TSFILE.matcher(name);
    if (parts.find()) {
      UUID region = UUID.fromString(parts.group(1));
      copies.put(
          new Content(region, file.lengthBytes(), file.crc32c()), new Copy(this, name, file));
      lastEnds.merge(
          region, parts.group(2) == null ? 0 : Long.parseLong(parts.group(2)), Math::max);
    }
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

  /**
   * Finds a TsFile of a region by its content, in this backup or else in an earlier one. A file
   * that was corrupt when it was copied has another checksum.
   *
   * @param end the last log index of its range
   */
  Optional<Copy> find(UUID region, long end, long lengthBytes, int crc32c) throws IOException {
    var content = new Content(region, lengthBytes, crc32c);
    List<Integer> numbers = source.numbers();
    OpenBackup backup = this;
    for (int i = numbers.indexOf(number) - 1;
        i >= 0 && backup.hasOnlyOtherFiles(content, end);
        i--) {
      try {
        backup = new OpenBackup(source, numbers.get(i), readBytes);
      } catch (DamagedBackupException e) {
        LOG.warn("Backup {} is skipped: {}", numbers.get(i), e.detail());
      }
    }
    return Optional.ofNullable(backup.copies.get(content));
  }

  /** Returns false also if this backup ends before the file, because the earlier ones do too. */
  private boolean hasOnlyOtherFiles(Content content, long end) {
    return !copies.containsKey(content) && lastEnds.getOrDefault(content.region(), -1L) >= end;
  }
}
