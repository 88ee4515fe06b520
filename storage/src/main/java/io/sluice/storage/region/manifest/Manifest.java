package io.sluice.storage.region.manifest;

import io.sluice.common.file.DurableFiles;
import io.sluice.storage.region.OtherClusterException;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A region's durable image: a base and the changes appended since, see {@code
 * docs/formats/manifest.md}. Each advance is appended and fsynced; when the appended part has grown
 * past the base, a new file with a new base takes its place. The file is closed between two
 * advances, since most regions are idle. Not thread-safe: one flusher owns it.
 */
public final class Manifest {
  private static final Logger LOG = LoggerFactory.getLogger(Manifest.class);

  /** Below this size of appended records no new base is written. */
  static final long ROLL_FROM_BYTES = 4 << 20;

  private static final String PREFIX = "manifest-";

  private final Path folder;
  private final ManifestIdentity identity;
  private long generation;
  private long baseBytes;
  private long goodBytes;

  /** Set when a write failed, so that the bytes behind the last good record are unknown. */
  private boolean suspect;

  /** Whether the file shows that its last group is durable, see {@link #settle}. */
  private boolean settled;

  private Manifest(Path folder, ManifestIdentity identity, long generation) {
    this.folder = folder;
    this.identity = identity;
    this.generation = generation;
  }

  /** A manifest and its content at the opening. */
  public record Opened(Manifest manifest, ManifestIdentity identity, RegionImage image) {}

  /** Whether {@code folder} has a manifest. */
  public static boolean existsIn(Path folder) throws IOException {
    return !generations(folder).isEmpty();
  }

  /** Returns the manifest that counts in {@code folder}, if there is one. */
  public static Optional<Path> newestIn(Path folder) throws IOException {
    return generations(folder).stream().max(Long::compare).map(newest -> file(folder, newest));
  }

  /**
   * Assigns the region in {@code folder} to another cluster, atomically and durably. The region
   * must not be open.
   */
  public static void changeCluster(Path folder, Path files, UUID clusterId) throws IOException {
    long newest = Collections.max(generations(folder));
    ManifestReader.Contents contents = ManifestReader.read(file(folder, newest), files);
    ManifestIdentity old = contents.identity();
    var identity = new ManifestIdentity(clusterId, old.regionId(), old.database());
    new Manifest(folder, identity, newest).roll(contents.image().forNewSender());
  }

  /** Writes a new region's manifest, durable on return. The folder must exist. */
  public static Opened create(Path folder, ManifestIdentity identity) throws IOException {
    Manifest manifest = new Manifest(folder, identity, 0);
    manifest.roll(RegionImage.EMPTY);
    return new Opened(manifest, identity, RegionImage.EMPTY);
  }

  /**
   * Reads the manifest in {@code folder}.
   *
   * @param files where its sealed files are
   * @throws CorruptManifestException naming file and offset; nothing was changed
   * @throws RegionRefusedException when it is another cluster's or region's
   */
  public static Opened open(Path folder, Path files, UUID clusterId, UUID regionId)
      throws IOException {
    List<Long> generations = generations(folder);
    if (generations.isEmpty()) {
      throw new RegionRefusedException("no manifest in " + folder);
    }
    long newest = generations.get(generations.size() - 1);
    Path file = file(folder, newest);
    ManifestReader.Contents contents = ManifestReader.read(file, files);
    ManifestIdentity found = contents.identity();
    if (!found.clusterId().equals(clusterId) || !found.regionId().equals(regionId)) {
      String text =
          String.format(
              "%s belongs to region %s of cluster %s, not to region %s of cluster %s;"
                  + " use another data folder or bring back the right one",
              file, found.regionId(), found.clusterId(), regionId, clusterId);
      throw found.clusterId().equals(clusterId)
          ? new RegionRefusedException(text)
          : new OtherClusterException(text);
    }
    Manifest manifest = new Manifest(folder, found, newest);
    manifest.reopen(file, contents);
    if (generations.size() > 1) {
      // The name of the newest file may not be on disk yet.
      DurableFiles.syncFolder(folder);
      manifest.removeOthers();
    }
    return new Opened(manifest, found, contents.image());
  }

  private void reopen(Path file, ManifestReader.Contents contents) throws IOException {
    baseBytes = contents.baseBytes();
    goodBytes = contents.goodBytes();
    settled = contents.settled();
    long torn = contents.fileBytes() - goodBytes;
    if (torn == 0 && settled) {
      return;
    }
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      // After a failed fsync, these bytes can be in the page cache without ever being written.
      ByteBuffer unsynced = ByteBuffer.allocate((int) (goodBytes - contents.syncedBytes()));
      while (unsynced.hasRemaining()) {
        channel.read(unsynced, contents.syncedBytes() + unsynced.position());
      }
      DurableFiles.writeAgain(channel, contents.syncedBytes(), unsynced.flip());
      // The torn end stays until now, so that the next opening repeats a rewrite that has failed.
      if (torn > 0) {
        LOG.warn("{}: cut off {} bytes of a record that was never finished", file, torn);
        channel.truncate(goodBytes);
        channel.force(true);
      }
    }
  }

  /**
   * Makes the changes durable.
   *
   * @param changes of one range, an {@code Advanced} last
   * @param image what they make of the manifest's image, for a new base
   * @throws IOException when it is not known to be durable; may be tried again with the same
   */
  public void append(List<Change> changes, RegionImage image) throws IOException {
    if (suspect || goodBytes - baseBytes > Math.max(baseBytes, ROLL_FROM_BYTES)) {
      roll(image);
      return;
    }
    suspect = true;
    goodBytes = write(changes, true);
    settled = false;
    suspect = false;
  }

  /** Makes sure that the manifest has exactly this image, also after an append has failed. */
  public void repair(RegionImage image) throws IOException {
    if (suspect) {
      roll(image);
    }
  }

  /**
   * Appends another Advanced of the same index behind the last group. It shows the next process
   * that the group was fsynced, so that thousands of regions open quickly, also after a kill. It is
   * not fsynced itself, since nothing depends on it.
   *
   * @param image the manifest's content
   */
  public void settle(RegionImage image) {
    if (settled || suspect) {
      return;
    }
    suspect = true;
    try {
      goodBytes = write(List.of(Change.Advanced.to(image)), false);
      settled = true;
      suspect = false;
    } catch (IOException e) {
      LOG.debug("{}: the next opening fsyncs it once more", file(folder, generation), e);
    }
  }

  /** Writes the changes behind the last good record; returns their end. */
  private long write(List<Change> changes, boolean durable) throws IOException {
    try (FileChannel channel =
        FileChannel.open(file(folder, generation), StandardOpenOption.WRITE)) {
      channel.position(goodBytes);
      ManifestFrames frames = new ManifestFrames(channel);
      frames.write(changes);
      if (durable) {
        frames.sync();
      } else {
        frames.drain();
      }
      return channel.position();
    }
  }

  /** Writes {@code image} as the base of a new file, which then takes the old one's place. */
  private void roll(RegionImage image) throws IOException {
    Path fresh = folder.resolve(PREFIX + (generation + 1) + ".new");
    long bytes;
    try (FileChannel channel =
        FileChannel.open(
            fresh,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      ManifestFrames frames = new ManifestFrames(channel);
      frames.writeFileHeader(identity);
      frames.write(ManifestBase.of(image));
      frames.sync();
      bytes = channel.position();
    }
    Files.move(fresh, file(folder, generation + 1), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncFolder(folder);
    generation++;
    baseBytes = bytes;
    goodBytes = bytes;
    settled = true;
    suspect = false;
    if (generation > 1) {
      removeOthers();
    }
  }

  /**
   * Writes a manifest with the content {@code image}, as the only one in {@code folder}; durable on
   * return.
   *
   * @return the file
   */
  public static Path writeBase(Path folder, ManifestIdentity identity, RegionImage image)
      throws IOException {
    Manifest manifest = new Manifest(folder, identity, -1);
    manifest.roll(image);
    return file(folder, manifest.generation);
  }

  /**
   * Makes the manifest in {@code from} the one of {@code folder}: by one rename, durable on return.
   */
  public static void adopt(Path folder, Path from) throws IOException {
    List<Long> arrived = generations(from);
    List<Long> present = generations(folder);
    long next = present.isEmpty() ? 0 : present.get(present.size() - 1) + 1;
    Path file = file(from, arrived.get(arrived.size() - 1));
    Files.move(file, file(folder, next), StandardCopyOption.ATOMIC_MOVE);
    DurableFiles.syncFolder(folder);
  }

  private void removeOthers() throws IOException {
    for (long other : generations(folder)) {
      if (other < generation) {
        Files.deleteIfExists(file(folder, other));
      }
    }
  }

  private static Path file(Path folder, long generation) {
    return folder.resolve(PREFIX + generation);
  }

  /** Generations in {@code folder}, ascending; unfinished ones left out. */
  private static List<Long> generations(Path folder) throws IOException {
    List<Long> found = new ArrayList<>();
    if (!Files.isDirectory(folder)) {
      return found;
    }
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, PREFIX + "*")) {
      for (Path entry : entries) {
        String number = entry.getFileName().toString().substring(PREFIX.length());
        if (!number.isEmpty() && number.chars().allMatch(Character::isDigit)) {
          found.add(Long.parseLong(number));
        }
      }
    }
    found.sort(Comparator.naturalOrder());
    return found;
  }
}
