package io.sluice.datanode.replication.catchup;

import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.core.CopyPlan;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.scrub.RepairWindow;
import io.sluice.storage.region.store.IncomingImage;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.read.BlockChecksums;
import io.sluice.storage.tsfile.read.FileKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the images of regions from a peer, for one replica of a log. Only missing files cross the
 * network, and a later attempt continues with the files that have arrived. Thread-safe.
 */
public final class ImageCopy {
  private static final Logger LOG = LoggerFactory.getLogger(ImageCopy.class);

  private final PeerReplicas peers;
  private final Predicate<Path> corrupt;
  private final Consumer<Path> removed;
  private final LongSupplier keptBytes;
  private final AtomicLong copiedBytes = new AtomicLong();
  private final Set<UUID> claimed = ConcurrentHashMap.newKeySet();
  private volatile String progress;
  private volatile boolean cancelled;

  /**
   * Creates the copies of one log.
   *
   * @param corrupt local files that must not be reused
   * @param removed called for each local file that is deleted to make room
   * @param keptBytes the space that a copy must leave free
   */
  public ImageCopy(
      PeerReplicas peers, Predicate<Path> corrupt, Consumer<Path> removed, LongSupplier keptBytes) {
    this.keptBytes = keptBytes;
    this.peers = peers;
    this.corrupt = corrupt;
    this.removed = removed;
  }

  /** Makes the running copy fail before its next file, and all later ones. */
  public void cancel() {
    cancelled = true;
  }

  /** Returns the bytes of all files that have arrived. */
  public long copiedBytes() {
    return copiedBytes.get();
  }

  /** Describes the copy that is running. */
  public Optional<String> progress() {
    return Optional.ofNullable(progress);
  }

  /** Work on the directory of a region. */
  @FunctionalInterface
  public interface DirectoryWork<T> {
    T run() throws IOException;
  }

  /**
   * Runs work that must not overlap with a copy of the region, such as opening it. Fails if one is
   * running.
   */
  public <T> T exclusively(UUID region, DirectoryWork<T> work) throws IOException {
    if (!claimed.add(region)) {
      throw new IOException("region " + region + " is being copied or opened");
    }
    try {
      return work.run();
    } finally {
      claimed.remove(region);
    }
  }

  /**
   * Copies a peer's image, and publishes it if it contains an index.
   *
   * @return whether the next opening of the region installs it
   */
  public boolean copyPast(
      long index, UUID region, int node, IncomingImage incoming, Optional<RegionStore> open)
      throws IOException {
    return exclusively(
        region,
        () -> {
          boolean contains = assemble(region, node, incoming, open).index() >= index;
          if (contains) {
            incoming.publish();
          }
          return contains;
        });
  }

  /**
   * Assembles the peer's image, so that only {@link IncomingImage#publish} remains.
   *
   * @param open the region's store, if it is open
   */
  public RegionImage assemble(
      UUID region, int node, IncomingImage incoming, Optional<RegionStore> open)
      throws IOException {

    try (PeerReplicas.Image source = peers.openImage(region, node)) {
      Path directory = incoming.begin();
      source.copyMetadata(directory);
      RegionImage image = incoming.arrived();
      CopyPlan plan = CopyPlan.of(incoming.localFiles(), image, this::isIntact);
      incoming.keepCopiesOf(plan.missing());
      for (Map.Entry<SealedFile, SealedFile> same : plan.reused().entrySet()) {
        link(same.getKey(), same.getValue().path());
      }
      List<SealedFile> left =
          plan.missing().stream().filter(file -> !Files.exists(incoming.copyOf(file))).toList();
      if (freeBytes(directory) < 2 * bytesOf(left)
          && open.isPresent()
          && !plan.obsolete().isEmpty()) {
        incoming.adoptExpiryMark();
        open.get().replace(new RepairWindow(plan.obsolete(), List.of()), removed);
      }
      download(region, node, source, left, incoming, directory);
      for (SealedFile file : plan.missing()) {
        link(file, incoming.copyOf(file));
      }
      return image;
    } finally {
      progress = null;
    }
  }

  private static void link(SealedFile file, Path content) throws IOException {
    Files.createLink(file.path(), content);
    BlockChecksums.share(file.path(), content);
  }

  private boolean isIntact(SealedFile file) {
    return !corrupt.test(file.path()) && Files.isRegularFile(file.path());
  }

  private void download(
      UUID region,
      int node,
      PeerReplicas.Image source,
      List<SealedFile> files,
      IncomingImage incoming,
      Path directory)
      throws IOException {
    long totalBytes = bytesOf(files);
    requireSpace(region, directory, totalBytes);
    if (!files.isEmpty()) {
      LOG.info(
          "Region {}: copying {} missing files with {} bytes from DataNode {}",
          region,
          files.size(),
          totalBytes,
          node);
    }
    long doneBytes = 0;
    for (SealedFile file : files) {
      if (cancelled) {
        throw new IOException("the log is closing");
      }
      progress =
          "copying region %s from DataNode %d: %,d of %,d missing bytes; %,d bytes of all regions so far"
              .formatted(region, node, doneBytes, totalBytes, copiedBytes.get());
      Path copy = incoming.copyOf(file);
      Path unfinished = copy.resolveSibling("unfinished");
      source.copy(PeerReplicas.Image.nameOf(file), unfinished);
      Files.move(unfinished, copy, StandardCopyOption.ATOMIC_MOVE);
      BlockChecksums.create(new FileKey(copy, file.lengthBytes(), file.crc32c()));
      doneBytes += file.lengthBytes();
      copiedBytes.addAndGet(file.lengthBytes());
      requireSpace(region, directory, totalBytes - doneBytes);
    }
  }

  private void requireSpace(UUID region, Path directory, long bytes) throws IOException {
    long freeBytes = freeBytes(directory);
    if (freeBytes < bytes) {
      throw new IOException(
          "region %s needs %,d more bytes, but the disk has %,d"
              .formatted(region, bytes, freeBytes));
    }
  }

  private static long bytesOf(List<SealedFile> files) {
    return files.stream().mapToLong(SealedFile::lengthBytes).sum();
  }

  private long freeBytes(Path directory) throws IOException {
    return Math.max(0, Files.getFileStore(directory).getUsableSpace() - keptBytes.getAsLong());
  }
}
