package io.sluice.storage.region.scrub;

import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.FileOrders;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Files of a peer that replace a corrupt file, and our files that they replace. Replicas execute
 * the same merges at their own pace, so several files here may be one file there. So the window
 * grows from the corrupt file's range until no file of either side reaches over its ends; within it
 * both sides hold the points of exactly the same log indexes. Files that both have, byte for byte,
 * stay.
 *
 * <p>Where a peer has applied a deletion that has not been applied here yet, its rows are gone a
 * moment earlier; the deletion is in the log and on its way.
 *
 * @param ours the files to replace, including the corrupt one
 * @param theirs the replacement; empty when all points were deleted meanwhile
 */
public record RepairWindow(List<SealedFile> ours, List<SealedFile> theirs) {
  /**
   * @param corrupt a file of {@code here}
   * @param here as of our last durable range
   * @param there as of the peer's
   * @param alsoCorrupt which of our other files are corrupt too
   * @return empty if the peer is not as far as this replica
   */
  public static Optional<RepairWindow> of(
      SealedFile corrupt, RegionImage here, RegionImage there, Predicate<SealedFile> alsoCorrupt) {
    long start = corrupt.start();
    long end = corrupt.end();
    boolean grown = true;
    while (grown) {
      long startBefore = start;
      long endBefore = end;
      for (RegionImage image : List.of(here, there)) {
        for (SealedFile file : image.files()) {
          if (file.start() < end && file.end() > start) {
            start = Math.min(start, file.start());
            end = Math.max(end, file.end());
          }
        }
      }
      grown = start != startBefore || end != endBefore;
    }
    if (there.index() < end || here.index() < end) {
      return Optional.empty();
    }
    List<SealedFile> ours = within(here, start, end);
    List<SealedFile> theirs = within(there, start, end);
    if (!sameRanges(ours, theirs) && lacksOrders(there.orders(), here.orders(), start, end)) {
      return Optional.empty();
    }
    List<SealedFile> going = new ArrayList<>(ours);
    List<SealedFile> coming = new ArrayList<>(theirs);
    for (SealedFile our : ours) {
      if (!our.equals(corrupt) && !alsoCorrupt.test(our)) {
        boolean both = coming.removeIf(their -> same(our, their));
        going.removeIf(file -> both && file.equals(our));
      }
    }
    return Optional.of(new RepairWindow(List.copyOf(going), List.copyOf(coming)));
  }

  private static boolean sameRanges(List<SealedFile> ours, List<SealedFile> theirs) {
    return ours.size() == theirs.size()
        && IntStream.range(0, ours.size())
            .allMatch(
                i ->
                    ours.get(i).end() == theirs.get(i).end()
                        && ours.get(i).times().equals(theirs.get(i).times()));
  }

  /** The files of a peer that has not executed one of our orders would undo it here for good. */
  private static boolean lacksOrders(FileOrders there, FileOrders here, long start, long end) {
    return there.lastIndex() < here.lastIndex()
        || there.pending().stream()
            .filter(order -> order.what().after() < end && order.what().last() > start)
            .anyMatch(
                order -> order.index() <= here.lastIndex() && !here.pending().contains(order));
  }

  private static List<SealedFile> within(RegionImage image, long start, long end) {
    return image.files().stream()
        .filter(file -> file.start() >= start && file.end() <= end)
        .filter(file -> file.end() > start)
        .toList();
  }

  /** Compares content and log range, but not the paths. */
  private static boolean same(SealedFile one, SealedFile other) {
    return one.start() == other.start()
        && one.end() == other.end()
        && one.lengthBytes() == other.lengthBytes()
        && one.crc32c() == other.crc32c()
        && one.route().equals(other.route());
  }
}
