package io.sluice.storage.region.store;

import io.sluice.common.file.DurableFiles;
import io.sluice.storage.region.RegionRefusedException;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestListing;
import io.sluice.storage.tsfile.read.BlockChecksums;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a region's content by a peer's durable image. The image is assembled in {@code
 * arriving/}, from hard links to the region's own files and to those in {@code copied/}. Renamed to
 * {@code incoming/} it is complete, and from then on it counts as the region's content: the next
 * opening puts it in place, and repeats that after a crash.
 *
 * <p>In place means: its files are in {@code files/}, then its manifest is the newest one. Until
 * that last rename the old manifest is the newest, but the region is never opened without
 * completing the sequence. See {@code docs/formats/region-folder.md}.
 */
public final class IncomingImage {
  private static final Logger LOG = LoggerFactory.getLogger(IncomingImage.class);

  /** Keeps a flush from discarding an image that has just replaced an outdated one. */
  private static final Object PUBLISHING = new Object();

  private final RegionFolder folder;
  private final UUID clusterId;
  private final UUID regionId;

  public IncomingImage(Path root, UUID clusterId, UUID regionId) {
    this.folder = new RegionFolder(root);
    this.clusterId = clusterId;
    this.regionId = regionId;
  }

  /** Creates an empty folder to copy a peer's image into. */
  public Path begin() throws IOException {
    DurableFiles.deleteTree(folder.arriving());
    Files.createDirectories(folder.arriving().resolve(RegionFolder.FILES));
    return folder.arriving();
  }

  /** Returns the files in the region's own manifest; none if that cannot be read. */
  public List<SealedFile> localFiles() {
    try {
      Optional<Path> manifest = Manifest.newestIn(folder.root());
      return manifest.isEmpty()
          ? List.of()
          : ManifestListing.read(manifest.get(), folder.files()).files();
    } catch (IOException e) {
      LOG.debug("Region {}: none of its files can be reused", regionId, e);
      return List.of();
    }
  }

  /** Returns where a file of the peer is once it has been copied and checked. */
  public Path copyOf(SealedFile file) {
    return folder
        .copied()
        .resolve("%d-%d-%08x".formatted(file.end(), file.lengthBytes(), file.crc32c()));
  }

  /** Deletes what earlier attempts have copied, except for these files. */
  public void keepCopiesOf(List<SealedFile> files) throws IOException {
    Set<Path> wanted =
        files.stream()
            .map(this::copyOf)
            .flatMap(copy -> Stream.of(copy, BlockChecksums.pathOf(copy)))
            .collect(Collectors.toSet());
    try (DirectoryStream<Path> copies =
        Files.newDirectoryStream(Files.createDirectories(folder.copied()))) {
      for (Path copy : copies) {
        if (!wanted.contains(copy)) {
          Files.delete(copy);
        }
      }
    }
  }

  /**
   * Takes over the arrived record of expired points, before local files are removed on its account.
   */
  public void adoptExpiryMark() throws IOException {
    new ExpiryMark(folder).adopt(folder.arriving());
  }

  /**
   * Returns the log index of the image that waits to be put in place, or {@link
   * RegionImage#NOTHING}.
   */
  public long publishedIndex() throws IOException {
    return Manifest.existsIn(folder.incoming())
        ? read(folder.incoming()).index()
        : RegionImage.NOTHING;
  }

  /**
   * Marks the image in {@link #begin}'s folder as complete. Its files have been checked one by one.
   *
   * @return the image
   * @throws IOException when it is another region's, or a file does not match the manifest
   */
  public RegionImage publish() throws IOException {
    RegionImage image = read(folder.arriving());
    for (SealedFile file : image.files()) {
      if (!Files.isRegularFile(file.path()) || Files.size(file.path()) != file.lengthBytes()) {
        throw new IOException(file.path() + " is not what the peer's manifest says");
      }
    }
    DurableFiles.syncFolder(folder.arriving().resolve(RegionFolder.FILES));
    DurableFiles.syncFolder(folder.arriving());
    synchronized (PUBLISHING) {
      discardIncoming();
      Files.move(folder.arriving(), folder.incoming(), StandardCopyOption.ATOMIC_MOVE);
    }
    DurableFiles.syncFolder(folder.root());
    return image;
  }

  /** Frees the space of abandoned copies, once the region has reached an index through its log. */
  void discardUpTo(long index) throws IOException {
    DurableFiles.deleteTree(folder.arriving());
    DurableFiles.deleteTree(folder.copied());
    if (Files.exists(folder.incoming())) {
      synchronized (PUBLISHING) {
        if (publishedIndex() <= index) {
          discardIncoming();
        }
      }
    }
  }

  /** Reads the manifest in {@link #begin}'s folder. */
  public RegionImage arrived() throws IOException {
    return read(folder.arriving());
  }

  private RegionImage read(Path from) throws IOException {
    return Manifest.open(from, from.resolve(RegionFolder.FILES), clusterId, regionId).image();
  }

  /**
   * Puts a published image in place, unless the region is ahead of it by now. Without an image
   * nothing happens. The region must not be open.
   *
   * @return whether the region has the peer's content now
   */
  public boolean putInPlace() throws IOException {
    return putInPlace(() -> {});
  }

  /**
   * @param step runs between any two changes on disk, for tests to stop at
   */
  boolean putInPlace(Runnable step) throws IOException {
    DurableFiles.deleteTree(folder.arriving());
    Path incoming = folder.incoming();
    boolean placed = false;
    if (Manifest.existsIn(incoming)) {
      placed = place(incoming, step);
      DurableFiles.deleteTree(folder.copied());
    }
    step.run();
    discardIncoming();
    return placed;
  }

  /** The manifest goes first, because it makes the directory count as a complete image. */
  private void discardIncoming() throws IOException {
    Optional<Path> manifest = Manifest.newestIn(folder.incoming());
    if (manifest.isPresent()) {
      Files.delete(manifest.get());
      DurableFiles.syncFolder(folder.incoming());
    }
    DurableFiles.deleteTree(folder.incoming());
  }

  private boolean place(Path incoming, Runnable step) throws IOException {
    RegionImage next = read(incoming);
    RegionImage now = read(folder.root());
    if (next.index() <= now.index()) {
      LOG.info("{} is left aside: the region is at {} by itself", incoming, now.index());
      return false;
    }
    step.run();
    Path from = incoming.resolve(RegionFolder.FILES);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(from)) {
      for (Path file : files) {
        Path target = folder.files().resolve(file.getFileName().toString());
        Files.move(
            file, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        step.run();
      }
    }
    DurableFiles.syncFolder(folder.files());
    requireAll(next);
    step.run();
    new ExpiryMark(folder).adopt(incoming);
    noteInstalled(folder.root(), next.index());
    step.run();
    Manifest.adopt(folder.root(), incoming);
    LOG.info("Region {}: is now as a peer was at log index {}", regionId, next.index());
    return true;
  }

  /** Records that the log may end before {@code index}, see {@link #installedIndex}. */
  public static void noteInstalled(Path root, long index) throws IOException {
    DurableFiles.replace(
        new RegionFolder(root).installed(),
        Long.toString(index).getBytes(StandardCharsets.US_ASCII));
  }

  /**
   * Log index of the last image that was put in place here: as long as the manifest has not come
   * further, the log may end before it. Empty when there was none.
   */
  public static OptionalLong installedIndex(Path root) throws IOException {
    Path file = new RegionFolder(root).installed();
    if (!Files.exists(file)) {
      return OptionalLong.empty();
    }
    String text = Files.readString(file, StandardCharsets.US_ASCII);
    try {
      return OptionalLong.of(Long.parseLong(text.strip()));
    } catch (NumberFormatException e) {
      throw new RegionRefusedException(file + " is damaged; bring it back from a backup", e);
    }
  }

  private void requireAll(RegionImage next) throws IOException {
    for (SealedFile file : next.files()) {
      Path there = folder.files().resolve(file.path().getFileName().toString());
      if (!Files.isRegularFile(there) || Files.size(there) != file.lengthBytes()) {
        throw new RegionRefusedException(
            there + " did not arrive whole; remove this replica and let it be made again");
      }
    }
  }
}
