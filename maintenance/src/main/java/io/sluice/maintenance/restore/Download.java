package io.sluice.maintenance.restore;

import io.sluice.common.file.DurableFiles;
import io.sluice.maintenance.store.ChunkSource;
import io.sluice.maintenance.store.DamagedBackupException;
import io.sluice.maintenance.store.LocalChunks;
import io.sluice.maintenance.store.PrivateFiles;
import io.sluice.maintenance.store.RedundantChunks;
import io.sluice.maintenance.store.StoredFile.Chunk;
import io.sluice.maintenance.store.Stripe;
import io.sluice.maintenance.store.Transfers;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/**
 * Writes the files of a backup. It keeps every chunk that a file already has, so it continues where
 * an interrupted restore has ended.
 */
final class Download {
  /** An interruption loses the chunks that are in transit, which is this share at most. */
  private static final int IN_TRANSIT_DIVISOR = 40;

  /** Zeros would look like the regular end of a log. */
  private static final byte FILLER = (byte) 0xFF;

  private final ChunkSource store;
  private final List<Stripe> stripes;
  private final Map<String, LocalChunks.Place> files;
  private final int inTransitBytesMax;
  private final Semaphore inTransitBytes;
  private final Queue<Hole> holes = new ConcurrentLinkedQueue<>();

  /** A part of a restored file whose chunk is damaged. */
  record Hole(String name, long offset, Chunk chunk, DamagedBackupException damage) {}

  /** Prepares the download of files, which are given by their names in the backup. */
  Download(ChunkSource store, List<Stripe> stripes, Map<String, LocalChunks.Place> files) {
    this.store = store;
    this.stripes = stripes;
    this.files = files;
    inTransitBytesMax = (int) Math.min(Integer.MAX_VALUE, 1 + totalBytes() / IN_TRANSIT_DIVISOR);
    inTransitBytes = new Semaphore(inTransitBytesMax, /* fair= */ true);
  }

  long totalBytes() {
    return files.values().stream().mapToLong(file -> file.content().lengthBytes()).sum();
  }

  /**
   * Writes and syncs the files.
   *
   * @param rebuilt receives the damage that has cost nothing
   * @return the parts that could be neither read nor rebuilt; they are filled with 0xFF
   */
  List<Hole> run(RestoreProgress progress, Consumer<DamagedBackupException> rebuilt)
      throws IOException {
    Set<Path> directories = new HashSet<>();
    try (var transfers = new Transfers()) {
      for (Map.Entry<String, LocalChunks.Place> file : files.entrySet()) {
        Path directory = file.getValue().path().getParent();
        if (directories.add(directory)) {
          PrivateFiles.createDirectories(directory);
        }
        transfers.start(() -> write(file.getKey(), file.getValue(), progress));
      }
      transfers.await();
    }
    List<Hole> remaining = rebuild(rebuilt);
    for (Path directory : directories) {
      DurableFiles.syncFolder(directory);
    }
    return remaining;
  }

  private void write(String name, LocalChunks.Place file, RestoreProgress progress)
      throws IOException {
    try (FileChannel channel = PrivateFiles.open(file.path())) {
      channel.truncate(file.content().lengthBytes());
      long offset = 0;
      for (Chunk chunk : file.content().chunks()) {
        if (offset + chunk.lengthBytes() <= channel.size()
            && chunk.matches(
                Channels.newInputStream(channel.position(offset))
                    .readNBytes(chunk.lengthBytes()))) {
          progress.skip(chunk.lengthBytes());
        } else {
          fetch(name, offset, chunk, channel);
          progress.add(chunk.lengthBytes());
        }
        offset += chunk.lengthBytes();
      }
      channel.force(true);
    }
  }

  private void fetch(String name, long offset, Chunk chunk, FileChannel channel)
      throws IOException {
    int bytes = Math.min(chunk.lengthBytes(), inTransitBytesMax);
    inTransitBytes.acquireUninterruptibly(bytes);
    try {
      put(store.read(chunk, name), offset, channel);
    } catch (DamagedBackupException e) {
      holes.add(new Hole(name, offset, chunk, e));
      byte[] filled = new byte[chunk.lengthBytes()];
      Arrays.fill(filled, FILLER);
      put(filled, offset, channel);
    } finally {
      inTransitBytes.release(bytes);
    }
  }

  private static void put(byte[] content, long offset, FileChannel channel) throws IOException {
    Channels.newOutputStream(channel.position(offset)).write(content);
  }

  /** Runs last, because the rest of a stripe is then on the disk. */
  private List<Hole> rebuild(Consumer<DamagedBackupException> rebuilt) throws IOException {
    Set<Chunk> needed = new HashSet<>();
    for (Hole hole : holes) {
      Stripe.having(hole.chunk, stripes).forEach(stripe -> needed.addAll(stripe.members()));
    }
    Map<Chunk, LocalChunks.Place> places = new HashMap<>();
    for (LocalChunks.Place file : files.values()) {
      file.content().chunks().stream()
          .filter(needed::contains)
          .forEach(chunk -> places.put(chunk, file));
    }
    var local = new LocalChunks((chunk, name) -> Optional.ofNullable(places.get(chunk)), store);
    List<Hole> remaining = new ArrayList<>();
    for (Hole hole : holes) {
      try (FileChannel channel = PrivateFiles.open(files.get(hole.name).path())) {
        Optional<byte[]> content =
            new RedundantChunks(local, stripes, rebuilt).rebuild(hole.chunk, hole.damage);
        // The damage may have happened in transit.
        put(
            content.isPresent() ? content.get() : store.read(hole.chunk, hole.name),
            hole.offset,
            channel);
        channel.force(true);
      } catch (DamagedBackupException e) {
        remaining.add(hole);
      }
    }
    return remaining;
  }
}
