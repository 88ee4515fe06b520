package io.sluice.storage.region.store;

import io.sluice.common.path.PathPattern;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.ExpiryPlan;
import io.sluice.storage.region.compact.FileMerge;
import io.sluice.storage.region.compact.MergeOrders;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Executes a region's file orders. Merged files are made durable beside the old ones, then replace
 * them in the manifest by one group of records, then in memory. The old files are removed when
 * their last reader ends. After a crash at any step, files that the manifest does not list are
 * removed at the next opening. One thread at a time.
 */
final class FileMerges {
  /**
   * The disk must have this many times the space that a merge needs, since new rows are more
   * important.
   */
  private static final int FREE_TIMES_MIN = 2;

  private final RegionFolder folder;
  private final DurableRegion disk;
  private final MergeOrders orders = new MergeOrders();

  FileMerges(RegionFolder folder, DurableRegion disk) {
    this.folder = folder;
    this.disk = disk;
    // The manifest may hold drops whose orders were lost in a crash.
    disk.image()
        .unsentDrops()
        .forEach(drop -> orders.add(disk.image().index(), new LogEntry.DropUnsent(drop)));
  }

  MergeOrders orders() {
    return orders;
  }

  /** Whether all ranges of the next order are durable. */
  boolean due(RegionImage durable) {
    MergeOrders.Order order = orders.first();
    return order != null && order.what().last() <= durable.index();
  }

  /**
   * Executes the next merge or removal.
   *
   * @param step runs between any two changes on disk, for tests to stop at
   * @return false when there was nothing
   */
  boolean next(SealedFileMerger merger, Runnable step) throws IOException {
    RegionImage durable = disk.image();
    if (disk.memory().closing() || !due(durable)) {
      return false;
    }
    MergeOrders.Order order = orders.first();
    if (order.what() instanceof LogEntry.Expire expire) {
      List<SealedFile> expired = ExpiryPlan.expired(durable, expire);
      new ExpiryMark(folder).cover(expired);
      remove(expired, step);
      orders.done(order);
      return true;
    }
    if (order.what() instanceof LogEntry.DropUnsent unsent) {
      List<SealedFile> files = durable.files();
      remove(files.stream().filter(unsent.drop()::removes).toList(), step);
      orders.done(order);
      return true;
    }
    FileMerge merge =
        order.what() instanceof LogEntry.ExpireDevices expire
            ? withoutDevices(order.index(), expire, durable)
            : FileMerge.of(order.index(), (LogEntry.Compact) order.what(), durable);
    if (merge == null) {
      orders.done(order);
      return true;
    }
    step.run();
    List<SealedFile> made;
    try {
      requireRoom(merge);
      made = make(merge, merger);
    } catch (SealedFileMerger.NoRoomException e) {
      // An order that frees space may wait behind this one; a later order covers the same ranges.
      orders.done(order);
      throw e;
    }
    step.run();
    List<Long> ends = merge.inputs().stream().map(SealedFile::end).toList();
    disk.swap(new Change.FilesMerged(ends, made), step);
    return true;
  }

  /**
   * Returns the rewrite of the oldest file that still holds one of the devices, or null. An older
   * file goes first, or its overwritten values would reappear if the TTL were raised.
   */
  private FileMerge withoutDevices(long index, LogEntry.ExpireDevices order, RegionImage durable)
      throws IOException {
    Set<String> devices =
        order.devices().stream().map(PathPattern::toString).collect(Collectors.toSet());
    for (SealedFile file : ExpiryPlan.expired(durable, order.files())) {
      boolean rewritten = file.path().equals(folder.merged(file.end(), index));
      // If a file cannot be read, the merge finds out why.
      if (!rewritten
          && FileDevices.of(file).map(held -> !Collections.disjoint(held, devices)).orElse(true)) {
        new ExpiryMark(folder).cover(List.of(file));
        return FileMerge.without(index, file, devices);
      }
    }
    return null;
  }

  /** Removes files by the same steps as a merge without a result. */
  private void remove(List<SealedFile> files, Runnable step) throws IOException {
    if (!files.isEmpty()) {
      step.run();
      List<Long> ends = files.stream().map(SealedFile::end).toList();
      disk.swap(new Change.FilesMerged(ends, List.of()), step);
    }
  }

  /** Old and merged files exist together for a while, which must not fill the disk. */
  private void requireRoom(FileMerge merge) throws IOException {
    long bytes = merge.inputs().stream().mapToLong(SealedFile::lengthBytes).sum();
    if (Files.getFileStore(folder.files()).getUsableSpace() < FREE_TIMES_MIN * bytes) {
      throw new SealedFileMerger.NoRoomException(bytes);
    }
  }

  private List<SealedFile> make(FileMerge merge, SealedFileMerger merger) throws IOException {
    RegionImage image = disk.memory().image();
    List<SealedFileMerger.Input> inputs = new ArrayList<>();
    for (SealedFile input : merge.inputs()) {
      inputs.add(
          new SealedFileMerger.Input(
              new FileKey(input.path(), input.lengthBytes(), input.crc32c()),
              series -> merge.hidden(image, input, series),
              merge.outputOf(input)));
    }
    List<Path> targets = new ArrayList<>();
    for (FileMerge.Output output : merge.outputs()) {
      targets.add(folder.merged(output.end(), merge.index()));
    }
    List<Optional<SealedFileWriter.Facts>> facts =
        merger.merge(inputs, targets, image::series, () -> !disk.memory().closing());
    List<SealedFile> made = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      if (facts.get(i).isPresent()) {
        SealedFile file = listed(merge.outputs().get(i), targets.get(i), facts.get(i).get());
        Files.setLastModifiedTime(file.path(), oldest(merge, i));
        made.add(file);
      }
    }
    return made;
  }

  private static SealedFile listed(
      FileMerge.Output output, Path path, SealedFileWriter.Facts facts) {
    return new SealedFile(
        output.start(),
        output.end(),
        path,
        facts.lengthBytes(),
        facts.crc32c(),
        facts.times(),
        output.route());
  }

  /**
   * The merged file gets the oldest time of its inputs, since pipes compute their delay from it.
   */
  private static FileTime oldest(FileMerge merge, int output) throws IOException {
    FileTime oldest = null;
    for (SealedFile input : merge.inputs()) {
      if (input.route().equals(merge.outputs().get(output).route())) {
        FileTime written = Files.getLastModifiedTime(input.path());
        oldest = oldest == null || written.compareTo(oldest) < 0 ? written : oldest;
      }
    }
    return oldest;
  }
}
