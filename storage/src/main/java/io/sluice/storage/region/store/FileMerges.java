package io.sluice.storage.region.store;

import io.sluice.common.file.FileTrouble;
import io.sluice.common.sync.Route;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.FileMerge;
import io.sluice.storage.region.core.FileLayout;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Change;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.tsfile.merge.SealedFileMerger;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Executes a region's file orders. Merged files are made durable beside the old ones, then replace
 * them in the manifest by one group of records, then in memory. The old files are removed when
 * their last reader ends. After a crash at any step, files that the manifest does not list are
 * removed at the next opening. One thread at a time.
 */
final class FileMerges {

  private final RegionFolder folder;
  private final DurableRegion disk;

  /** Results that the manifest may list, because the append that was to list them has failed. */
  private final List<SealedFile> doubtful = new ArrayList<>();

  /** Why rewrites have failed, by the index of their order. They must not delay other orders. */
  private final Map<Long, String> failures = new ConcurrentHashMap<>();

  private volatile Stall stall = new Stall(FileOrders.NONE, null);

  /** Orders that are all due but cannot be executed, and the reason. */
  private record Stall(FileOrders orders, String reason) {}

  FileMerges(RegionFolder folder, DurableRegion disk) {
    this.folder = folder;
    this.disk = disk;
  }

  FileLayout layout() {
    return new FileLayout(disk.image(), disk.memory().image());
  }

  /** Returns why no pending order could be executed at the last attempt. */
  Optional<String> stalled() {
    Stall last = stall;
    return Optional.ofNullable(last.reason())
        .filter(reason -> last.orders().equals(disk.memory().image().orders()));
  }

  /**
   * Executes the next merge or removal.
   *
   * @param corrupt files that cannot be read
   * @param step runs between any two changes on disk, for tests to stop at
   * @return false if there was none that could be executed
   */
  boolean next(SealedFileMerger merger, Predicate<Path> corrupt, Runnable step) throws IOException {
    RegionImage applied = disk.memory().image();
    if (disk.memory().closing() || applied.orders().pending().isEmpty()) {
      return false;
    }
    removeDoubtful();
    FileLayout layout = new FileLayout(disk.image(), applied);
    long freeBytes = Files.getFileStore(folder.files()).getUsableSpace();
    List<String> obstacles = new ArrayList<>();
    Optional<FileLayout.Step> next =
        layout.next(
            merge -> {
              Optional<String> obstacle = obstacle(merge, corrupt, freeBytes);
              obstacle.ifPresent(obstacles::add);
              return obstacle.isEmpty();
            });
    if (next.isEmpty()) {
      boolean allDue = applied.orders().pending().stream().allMatch(layout::isDue);
      stall = new Stall(applied.orders(), allDue ? obstacles.get(0) : null);
      return false;
    }
    execute(next.get(), merger, step);
    return true;
  }

  void retryFailed() {
    failures.clear();
  }

  private Optional<String> obstacle(FileMerge merge, Predicate<Path> corrupt, long freeBytes) {
    long neededBytes = merge.neededBytes();
    if (freeBytes < neededBytes) {
      return Optional.of("a merge of its files needs " + neededBytes + " free bytes on the disk");
    }
    return merge.inputs().stream()
        .map(SealedFile::path)
        .filter(corrupt)
        .findFirst()
        .map(path -> "a merge of its files needs the corrupt file " + path)
        .or(() -> Optional.ofNullable(failures.get(merge.index())));
  }

  private void execute(FileLayout.Step next, SealedFileMerger merger, Runnable step)
      throws IOException {
    List<SealedFile> inputs = next.rewrite().map(FileMerge::inputs).orElse(next.removed());
    if (inputs.isEmpty()) {
      disk.finished(next.order());
      return;
    }
    if (next.order().what() instanceof LogEntry.ExpireDevices some) {
      new ExpiryMark(folder)
          .cover(inputs, some.beforeMs(), time -> ExpiredPoints.before(time, some.devices()));
    } else if (next.order().what() instanceof LogEntry.ExpiryOfPoints all) {
      new ExpiryMark(folder).cover(inputs, all.beforeMs(), ExpiredPoints::before);
    } else if (next.order().what() instanceof LogEntry.Expire expire) {
      new ExpiryMark(folder).cover(inputs, expire.beforeMs(), ExpiredPoints::before);
    }
    step.run();
    List<SealedFile> made =
        next.rewrite().isPresent() ? rewrite(next.rewrite().get(), merger) : List.of();
    step.run();
    disk.swap(
        new Change.FilesMerged(inputs.stream().map(SealedFile::end).toList(), made),
        Optional.of(next.order()).filter(order -> next.finishes()),
        step);
    doubtful.clear();
  }

  private List<SealedFile> rewrite(FileMerge merge, SealedFileMerger merger) throws IOException {
    try {
      return make(merge, merger);
    } catch (IOException | RuntimeException | Error e) {
      failures.put(merge.index(), "a merge of its files has failed: " + FileTrouble.textOf(e));
      throw e;
    }
  }

  /** Without this, every failed attempt would keep its space until the next start. */
  private void removeDoubtful() throws IOException {
    if (!doubtful.isEmpty()) {
      disk.repairManifest();
      doubtful.removeAll(disk.image().files());
      for (SealedFile file : doubtful) {
        Files.deleteIfExists(file.path());
      }
      doubtful.clear();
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
              merge.outputOf(input),
              series -> hasRemnants(image, series)));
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
        made.add(listed(merge.outputs().get(i), targets.get(i), facts.get(i).get()));
      }
    }
    doubtful.addAll(made);
    for (SealedFile file : made) {
      Files.setLastModifiedTime(file.path(), oldest(merge, file.route()));
    }
    return made;
  }

  private static boolean hasRemnants(RegionImage image, SeriesKey series) {
    List<RegionView.Hidden> deletions = image.hidden().get(series);
    return deletions != null && RegionView.Hidden.leaveRemnants(deletions);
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
  private static FileTime oldest(FileMerge merge, Route route) throws IOException {
    FileTime oldest = null;
    for (SealedFile input : merge.inputs()) {
      if (input.route().equals(route)) {
        FileTime written = Files.getLastModifiedTime(input.path());
        oldest = oldest == null || written.compareTo(oldest) < 0 ? written : oldest;
      }
    }
    return oldest;
  }
}
