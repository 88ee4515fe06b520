package io.sluice.storage.read.series;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.read.ChunkSpan;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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
   * @param memory null for a file
   * @param file null for a memtable
   */
  private record Part(long end, RegionView.Memory memory, SealedFile file) {
    boolean hiddenBy(RegionView.Hidden deletion) {
      return deletion.hides(end, file == null ? memory.route() : file.route());
    }

    FileKey fileKey() {
      return new FileKey(file.path(), file.lengthBytes(), file.crc32c());
    }
  }

  public ScanSources(RegionView view, SealedFileReader reader, TimeRange times) {
    this.view = view;
    this.reader = reader;
    for (SealedFile file : view.files()) {
      if (file.path() != null && file.times().overlaps(times)) {
        all.add(new Part(file.end(), null, file));
      }
    }
    for (RegionView.Memory memory : view.memory()) {
      all.add(new Part(memory.end(), memory, null));
    }
    // A stable sort: of two parts with the same end, the memtable stays behind the file.
    all.sort(Comparator.comparingLong(Part::end));
  }

  /** Returns the parts that may have the device, by ascending rank. */
  private List<Part> parts(String device) {
    if (all.size() <= FEW_PARTS) {
      return all;
    }
    if (last == null || !last.device().equals(device)) {
      Predicate<FileKey> inFile = reader.mayHold(device);
      Predicate<Part> mayHold =
          part -> part.file() == null ? part.memory().holds(device) : inFile.test(part.fileKey());
      last = new DeviceParts(device, all.stream().filter(mayHold).toList());
    }
    return last.parts();
  }

  /** For each of the parts, the times to leave out: deleted ones, and those outside the request. */
  private List<DeletedRanges> hidden(List<Part> parts, SeriesKey series, TimeRange times) {
    List<RegionView.Hidden> deletions = view.hidden(series);
    List<DeletedRanges> hidden = new ArrayList<>(parts.size());
    DeletedRanges none = DeletedRanges.NONE.butOnly(times);
    for (Part part : parts) {
      if (deletions.stream().noneMatch(part::hiddenBy)) {
        hidden.add(none);
        continue;
      }
      List<TimeRange> ranges =
          deletions.stream().filter(part::hiddenBy).map(RegionView.Hidden::range).toList();
      hidden.add(DeletedRanges.of(ranges).butOnly(times));
    }
    return hidden;
  }

  /**
   * Accepts the chunks that can belong to the series as it is now. A deletion that an old version
   * stored with a limited range can leave chunks of an earlier series with another type.
   */
  private Predicate<ChunkSpan> current(SeriesKey series, TSDataType type) {
    boolean remnants = RegionView.Hidden.leaveRemnants(view.hidden(series));
    return chunk -> !remnants || chunk.type() == type;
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
   * because the time range of a file can begin before that of the series.
   */
  MergedSeries indexed(SeriesKey series, TSDataType type, TimeRange times) throws StatusException {
    List<SeriesSource> withPoints = new ArrayList<>();
    for (SeriesSource source : sources(series, type, times, ScanOrder.ASCENDING)) {
      if (source.refine()) {
        withPoints.add(source);
      }
    }
    return new MergedSeries(type, withPoints, Integer.MAX_VALUE);
  }

  private List<SeriesSource> sources(
      SeriesKey series, TSDataType type, TimeRange times, ScanOrder order) {
    List<Part> parts = parts(series.device());
    List<DeletedRanges> hidden = hidden(parts, series, times);
    Predicate<ChunkSpan> current = current(series, type);
    List<SeriesSource> sources = new ArrayList<>();
    for (int rank = 0; rank < parts.size(); rank++) {
      Part part = parts.get(rank);
      DeletedRanges out = hidden.get(rank);
      if (part.memory() != null) {
        sources.add(
            new MemorySource(rank, order.firstKey(times), part.memory(), series, type, out, order));
      } else if (!out.cover(part.file().times())) {
        long bound = order.firstKey(part.file().times().intersect(times));
        sources.add(
            new FileSource(rank, bound, reader, part.fileKey(), series, type, out, current, order));
      }
    }
    return sources;
  }
}
