package io.sluice.storage.read.series;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.read.ChunkSpan;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.PageScan;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;

/**
 * The memtables and files that may hold points for one request, oldest range first. A file may be
 * newer than a memtable that is still being flushed.
 */
public final class ScanSources {
  /** Looking into this many parts is cheaper than finding out which of them have the device. */
  private static final int FEW_PARTS = 16;

  private final RegionView view;
  private final SealedFileReader reader;
  private final List<Part> all = new ArrayList<>();

  /** The parts of the device that was asked for last, or null. */
  private DeviceParts last;

  private record DeviceParts(String device, List<Part> parts) {}

  /**
   * A memtable or a file.
   *
   * @param end of its range: deletions after it hide its points
   * @param times a range that contains all its points
   * @param memory null for a file
   * @param file null for a memtable
   */
  record Part(long end, Route route, TimeRange times, RegionView.Memory memory, FileKey file) {}

  public ScanSources(RegionView view, SealedFileReader reader, TimeRange times) {
    this.view = view;
    this.reader = reader;
    for (SealedFile file : view.files()) {
      if (file.path() != null && file.times().overlaps(times)) {
        var key = new FileKey(file.path(), file.lengthBytes(), file.crc32c());
        all.add(new Part(file.end(), file.route(), file.times(), null, key));
      }
    }
    for (RegionView.Memory memory : view.memory()) {
      all.add(new Part(memory.end(), memory.route(), TimeRange.ALL, memory, null));
    }
    // A stable sort: of two parts with the same end, the memtable stays behind the file.
    all.sort(Comparator.comparingLong(Part::end));
  }

  /** Returns all parts, by ascending rank. */
  List<Part> parts() {
    return all;
  }

  /** Returns the parts that may have the device, by ascending rank. */
  private List<Part> parts(String device) {
    if (all.size() <= FEW_PARTS) {
      return all;
    }
    if (last == null || !last.device().equals(device)) {
      last = new DeviceParts(device, all.stream().filter(mayHold(device)).toList());
    }
    return last.parts();
  }

  /** Returns a test that fails only for parts that lack the device. It reads nothing. */
  Predicate<Part> mayHold(String device) {
    if (all.size() <= FEW_PARTS) {
      return part -> true;
    }
    Predicate<FileKey> inFile = reader.mayHold(device);
    return part -> part.file() == null ? part.memory().holds(device) : inFile.test(part.file());
  }

  /** A series' points of all parts within {@code times}, merged. */
  public MergedSeries merged(SeriesKey series, TSDataType type, TimeRange times, ScanOrder order) {
    return merged(series, type, times, order, Integer.MAX_VALUE);
  }

  /** The same for a caller that uses only some points at a time. */
  public MergedSeries merged(
      SeriesKey series, TSDataType type, TimeRange times, ScanOrder order, int pointsWanted) {
    return new MergedSeries(type, sources(series, type, times, order), pointsWanted);
  }

  /**
   * Merges in ascending order for {@link MergedSeries#nextStatistics}. All indexes are read first,
   * because the time range of a file can begin before that of the series. The points of a run are
   * valid until the next call.
   *
   * @param querySeries the number of series that share the cache of pages in this query
   */
  public MergedSeries indexed(SeriesKey series, TSDataType type, TimeRange times, int querySeries)
      throws StatusException {
    List<SeriesSource> withPoints = new ArrayList<>();
    PageScan scan = reader.scan(querySeries);
    for (SeriesSource source : sources(series, type, times, ScanOrder.ASCENDING)) {
      if (source.refine()) {
        source.readThrough(scan);
        withPoints.add(source);
      }
    }

    return new MergedSeries(type, withPoints, Integer.MAX_VALUE);
  }

  private List<SeriesSource> sources(
      SeriesKey series, TSDataType type, TimeRange times, ScanOrder order) {
    List<Part> parts = parts(series.device());
    var sources = new OfSeries(series, type, times, order, DeletedRanges.NONE.butOnly(times));
    List<SeriesSource> visible = new ArrayList<>();
    for (int rank = 0; rank < parts.size(); rank++) {
      sources.in(parts.get(rank), rank).ifPresent(visible::add);
    }
    return visible;
  }

  /** Creates the sources of one series. */
  final class OfSeries {
    private final SeriesKey series;
    private final TSDataType type;
    private final TimeRange times;
    private final ScanOrder order;
    private final DeletedRanges outside;
    private final List<RegionView.Hidden> deletions;

    /**
     * Accepts the chunks that can belong to the series as it is now. A deletion that an old version
     * stored with a limited range can leave chunks of an earlier series with another type.
     */
    private final Predicate<ChunkSpan> current;

    /**
     * @param outside all times except {@code times}
     */
    OfSeries(
        SeriesKey series,
        TSDataType type,
        TimeRange times,
        ScanOrder order,
        DeletedRanges outside) {
      this.series = series;
      this.type = type;
      this.times = times;
      this.order = order;
      this.outside = outside;
      this.deletions = view.hidden(series);
      boolean remnants = !deletions.isEmpty() && RegionView.Hidden.leaveRemnants(deletions);
      this.current = chunk -> !remnants || chunk.type() == type;
    }

    /** Returns the source for a part, or nothing if all its times are hidden. */
    Optional<SeriesSource> in(Part part, int rank) {
      DeletedRanges hidden = deletions.isEmpty() ? outside : hiddenIn(part);
      if (hidden.cover(part.times())) {
        return Optional.empty();
      }
      long bound = order.firstKey(part.times().intersect(times));
      return Optional.of(
          part.file() == null
              ? new MemorySource(rank, bound, part.memory(), series, type, hidden, order)
              : new FileSource(
                  rank, bound, reader, part.file(), series, type, hidden, current, order));
    }

    private DeletedRanges hiddenIn(Part part) {
      List<TimeRange> ranges =
          deletions.stream()
              .filter(deletion -> deletion.hides(part.end(), part.route()))
              .map(RegionView.Hidden::range)
              .toList();
      return ranges.isEmpty() ? outside : DeletedRanges.of(ranges).butOnly(times);
    }
  }
}
