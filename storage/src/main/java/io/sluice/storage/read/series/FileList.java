package io.sluice.storage.read.series;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.SealedFile;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * The files of a view, with their order in time. The successive lists of a region have ascending
 * versions, and tell since which version they have each file. Immutable.
 */
final class FileList {
  static final FileList EMPTY = new FileList(List.of(), 0, new long[0]);

  private final List<SealedFile> files;
  private final long version;
  private final long[] addedIn;
  private final TimeRange times;
  private final Map<ScanOrder, int[]> orders = new ConcurrentHashMap<>();

  private FileList(List<SealedFile> files, long version, long[] addedIn) {
    this.files = files;
    this.version = version;
    this.addedIn = addedIn;
    this.times = files.stream().map(SealedFile::times).reduce(TimeRange.NONE, TimeRange::span);
  }

  /** Returns the successor of this list for files by ascending end. */
  FileList followedBy(List<SealedFile> next, long nextVersion) {
    long[] added = new long[next.size()];
    int own = 0;
    for (int i = 0; i < added.length; i++) {
      while (own < files.size() && files.get(own).end() < next.get(i).end()) {
        own++;
      }
      added[i] =
          own < files.size() && files.get(own).equals(next.get(i)) ? addedIn[own] : nextVersion;
    }
    return new FileList(next, nextVersion, added);
  }

  List<SealedFile> files() {
    return files;
  }

  long version() {
    return version;
  }

  /** Returns whether every list since that version has had the file at a position. */
  boolean wasIn(long earlierVersion, int position) {
    return addedIn[position] <= earlierVersion;
  }

  /** Returns the number of files that end at or before a log index. */
  int countUpTo(long end) {
    int from = 0;
    int to = files.size();
    while (from < to) {
      int middle = (from + to) >>> 1;
      if (files.get(middle).end() <= end) {
        from = middle + 1;
      } else {
        to = middle;
      }
    }
    return from;
  }

  /**
   * Returns the positions of the files that overlap a range, by their first key. The array is
   * shared.
   */
  int[] within(TimeRange range, ScanOrder order) {
    int[] all = orders.computeIfAbsent(order, this::sorted);
    return range.contains(times) ? all : overlapping(all, range);
  }

  int[] overlapping(int[] positions, TimeRange range) {
    return Arrays.stream(positions)
        .filter(position -> files.get(position).times().overlaps(range))
        .toArray();
  }

  private int[] sorted(ScanOrder order) {
    return IntStream.range(0, files.size())
        .filter(position -> files.get(position).path() != null)
        .boxed()
        .sorted(Comparator.comparingLong(position -> order.firstKey(files.get(position).times())))
        .mapToInt(Integer::intValue)
        .toArray();
  }
}
