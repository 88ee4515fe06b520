package io.sluice.storage.region.store;

import io.sluice.common.file.DurableFiles;
import io.sluice.storage.region.DurableImage;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestIdentity;
import io.sluice.storage.region.scrub.RepairWindow;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.read.BlockChecksums;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The part of a region that is on disk: its files, and the manifest that lists them. One thread
 * flushes, one merges, any thread reads. Only one writes the manifest at a time, and none after
 * {@link #close}.
 */
final class DurableRegion {
  private final RegionFolder folder;
  private final ManifestIdentity identity;
  private final Manifest manifest;
  private final RangeWriter writer;
  private final OpenImages images;

  /** Never called while {@link #memory}'s own lock is held. */
  private final RegionMemory memory;

  private final FileMerges merges;
  private final FileReplacement replacement;
  private final FilePins pins = new FilePins();

  /** Held while files are merged; taken before {@link #writing}. */
  private final Object merging = new Object();

  /** Held while the manifest is written. */
  private final Object writing = new Object();

  /** Guarded by {@link #merging}. */
  private Consumer<Path> fileRemoved;

  /** Guarded by {@link #writing}, as are its changes of {@link #image}. */
  private boolean closed;

  /**
   * Changes in one step with the files in {@link #memory}. A pipe reads this index and then a view,
   * and would skip a range whose file the view did not have yet.
   */
  private volatile RegionImage image;

  private volatile BooleanSupplier storesOrders = () -> true;

  DurableRegion(
      RegionFolder folder, Manifest.Opened opened, SealedFileWriter writer, RegionMemory memory)
      throws IOException {
    this.folder = folder;
    this.identity = opened.identity();
    this.manifest = opened.manifest();
    this.image = opened.image();
    this.writer = new RangeWriter(folder, writer);
    this.images = new OpenImages(folder);
    this.memory = memory;
    this.merges = new FileMerges(folder, this);
    this.replacement = new FileReplacement(folder, identity);
    replacement.clear();
  }

  /** The region as of its last durable range. */
  RegionImage image() {
    return image;
  }

  ManifestIdentity identity() {
    return identity;
  }

  RegionMemory memory() {
    return memory;
  }

  FileMerges merges() {
    return merges;
  }

  FilePins pins() {
    return pins;
  }

  /** See {@link RegionStore#openImage}. */
  DurableImage openImage() throws IOException {
    // Files are hard-linked while they are pinned: a merge may remove them.
    try (FilePins.Pin pin = pins.pin()) {
      return images.open(identity, image, pin);
    }
  }

  /**
   * @return names of the staged files that are not needed any more; null when there was no range
   */
  List<String> flushNext() throws IOException {
    synchronized (writing) {
      SealedRange range = closed ? null : memory.oldestRange();
      return range == null ? null : flush(range);
    }
  }

  private List<String> flush(SealedRange range) throws IOException {
    List<Change> all = new ArrayList<>(range.changes());
    List<SealedFile> added = new ArrayList<>();
    List<SealedFile> written = writer.write(range);
    written.forEach(file -> all.add(new Change.FileAdded(file)));
    for (Change change : all) {
      if (change instanceof Change.FileAdded file) {
        added.add(file.file());
      }
    }
    RegionImage at = range.image();
    if (added.size() > written.size()) {
      DurableFiles.syncFolder(folder.files());
    }
    all.add(Change.Advanced.to(at));
    // The range's image lists the files of when it was closed; some may have been merged since.
    RegionImage next =
        append(all, at.withFiles(image.files()).withAddedFiles(added), memory.image().orders());
    memory.flushed(range, written, () -> image = next);
    manifest.settle(next);
    createBlockChecksums(added);
    return range.stagedNames();
  }

  private static void createBlockChecksums(List<SealedFile> files) {
    for (SealedFile file : files) {
      BlockChecksums.create(new FileKey(file.path(), file.lengthBytes(), file.crc32c()));
    }
  }

  /** Appends changes, preceded by the pending orders if those have changed. */
  private RegionImage append(List<Change> changes, RegionImage next, FileOrders orders)
      throws IOException {
    boolean stored = !image.orders().equals(FileOrders.NONE) || storesOrders.getAsBoolean();
    RegionImage written = next.withOrders(stored ? orders : FileOrders.NONE);
    List<Change> all = new ArrayList<>(changes);
    if (!written.orders().equals(image.orders())) {
      all.add(0, new Change.OrdersSet(orders));
    }
    manifest.append(all, written);
    return written;
  }

  /** See {@link RegionStore#storeOrdersIf}. */
  void storeOrdersIf(BooleanSupplier supported) {
    storesOrders = supported;
  }

  /** Records that an order has nothing left to do. Repeating it after a crash has no effect. */
  void finished(FileOrders.Order order) {
    synchronized (writing) {
      memory.finished(order);
    }
  }

  void repairManifest() throws IOException {
    synchronized (writing) {
      if (!closed) {
        manifest.repair(image);
      }
    }
  }

  /** See {@link RegionStore#passDurably}. */
  void pass(long term, long index) throws IOException {
    synchronized (writing) {
      if (!closed && index > image.index()) {
        Change.Advanced there = new Change.Advanced(term, index, image.lastDataIndex());
        RegionImage next = image.replay(there);
        manifest.append(List.of(there), next);
        image = next;
      }
    }
  }

  /** See {@link RegionStore#mergeNext}. */
  boolean mergeNext(
      SealedFileMerger merger, Predicate<Path> corrupt, Consumer<Path> removed, Runnable step)
      throws IOException {
    synchronized (merging) {
      fileRemoved = removed;
      return merges.next(merger, corrupt, step);
    }
  }

  /**
   * Replaces corrupt files by those of a peer.
   *
   * @return false when the corrupt files have been merged or removed; nothing has changed
   */
  boolean replace(RepairWindow window, Consumer<Path> removed, Runnable step) throws IOException {
    synchronized (merging) {
      if (!image.files().containsAll(window.ours())) {
        return false;
      }
      fileRemoved = removed;
      List<SealedFile> placed = replacement.place(window);
      step.run();
      List<Long> ends = window.ours().stream().map(SealedFile::end).toList();
      swap(new Change.FilesMerged(ends, placed), Optional.empty(), step);
      return true;
    }
  }

  FileReplacement replacement() {
    return replacement;
  }

  /**
   * Replaces files by merged ones: first in the manifest, then for readers; then the old files are
   * removed.
   *
   * @param finished the order that this completes
   */
  void swap(Change.FilesMerged change, Optional<FileOrders.Order> finished, Runnable step)
      throws IOException {
    List<SealedFile> before;
    synchronized (writing) {
      if (closed) {
        throw new SealedFileMerger.CalledOffException();
      }
      RegionImage at = image;
      before = at.files();
      FileOrders orders = memory.image().orders();
      RegionImage next =
          append(
              List.of(change, Change.Advanced.to(at)),
              at.replay(change),
              finished.map(orders::without).orElse(orders));
      step.run();
      memory.merged(change, () -> image = next);
      finished.ifPresent(memory::finished);
      manifest.settle(next);
    }
    Consumer<Path> removed = fileRemoved;
    for (SealedFile file : before) {
      if (change.ends().contains(file.end())) {
        step.run();
        pins.retire(() -> folder.remove(file.path(), removed));
      }
    }
    createBlockChecksums(change.merged());
  }

  /**
   * Returns when no thread writes any more.
   *
   * @param last run once, when no thread can write
   */
  void close(Runnable last) {
    synchronized (merging) {
      synchronized (writing) {
        if (!closed) {
          closed = true;
          pins.close();
          last.run();
          manifest.settle(image);
        }
      }
    }
  }
}
