package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.rows.RowSizes;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.Omissions;
import io.sluice.datanode.pipe.plan.Plan;
import io.sluice.datanode.pipe.plan.Planner;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.defer.Gap;
import io.sluice.storage.region.defer.Slice;
import io.sluice.storage.region.memtable.TimeOrder;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.sync.sender.port.ReadyRange;
import java.io.IOException;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** Reads the slices of a region's gaps (ADR 75). Thread-safe. */
final class SliceReader {
  /** A series costs a changeset about as much as this many points. */
  private static final int SERIES_POINTS = 4;

  /** A text counts as one point for this many bytes. */
  private static final int TEXT_BYTES_PER_POINT = 4;

  /** A link that is given larger slices is fast enough for any values. */
  private static final int MEASURED_POINTS_MAX = 16_000;

  private static final int MEASURED_POINTS_MIN = 64;

  private final LocalRegion region;
  private final TsFileCutter cutter;
  private final RegionReader reader;

  /** The series of the file that was read last, because a file has many slices. */
  private volatile Listing listing;

  private record Listing(SealedFile file, List<SeriesInfo> series) {}

  /** The content of a slice. */
  record Points(List<SeriesPoints> columns, ReadyRange.Written written) {}

  /**
   * One file of a slice; or only its unsent rows, if the pipe has streamed the others and still
   * holds them.
   */
  private record Part(SealedFile file, Optional<RegionView.Memory> rest) {
    RegionView view(List<RegionView.Hidden> deletions) {
      return new PartsView(
          rest.isPresent() ? List.of() : List.of(file), rest.stream().toList(), key -> deletions);
    }

    long start() {
      return rest.map(RegionView.Memory::start).orElse(file.start());
    }
  }

  SliceReader(LocalRegion region, TsFileCutter cutter, RegionReader reader) {
    this.region = region;
    this.cutter = cutter;
    this.reader = reader;
  }

  /**
   * Returns the slice with an end that gives it at most the planned points, and not many more bytes
   * than that.
   */
  Slice cut(RegionView view, Plan.CutSlice plan, MemoryRows.Holder holder)
      throws IOException, StatusException {
    long points = plan.points();
    while (true) {
      Slice slice = cut(view, plan, holder, points);
      if (points <= MEASURED_POINTS_MIN || points > MEASURED_POINTS_MAX) {
        return slice;
      }
      long bytes =
          RowSizes.withNames(
              read(view, new Plan.Sliced(plan.gap(), slice, plan.omissions(), 0), holder)
                  .columns());
      if (2 * bytes <= 3L * plan.points()) {
        return slice;
      }
      points = Math.max(1, points * plan.points() / bytes);
    }
  }

  private Slice cut(RegionView view, Plan.CutSlice plan, MemoryRows.Holder holder, long size)
      throws IOException, StatusException {
    List<Part> parts = parts(view, plan.gap(), plan.slice(), holder);
    if (parts.isEmpty()) {
      return plan.slice();
    }
    Part part = parts.get(parts.size() - 1);
    long left = size;
    for (SeriesInfo series : seriesOf(part.file())) {
      TimeRange times = timesOf(series, plan.slice(), plan.omissions());
      if (times.empty()) {
        continue;
      }
      try (var points =
          new SeriesWalk(reader, part.view(plan.omissions().deletions(series)), series, times)) {
        for (int cost = SERIES_POINTS; points.next(); cost = 0) {
          long textBytes = points.value() instanceof Binary text ? text.getLength() : 0;
          boolean alone = Planner.travelsAlone(textBytes, plan.points());
          if (left <= 0 || (alone && left < size)) {
            return plan.slice().endingAt(Optional.of(new Slice.Place(series.key(), points.time())));
          }
          left = alone ? 0 : left - cost - 1 - textBytes / TEXT_BYTES_PER_POINT;
        }
      }
    }
    return plan.slice();
  }

  /** Reads the points of a slice that no later write has replaced. */
  Points read(RegionView view, Plan.Sliced content, MemoryRows.Holder holder)
      throws IOException, StatusException {
    List<Part> parts = parts(view, content.gap(), content.slice(), holder);
    Map<SeriesKey, SeriesPoints> columns = new LinkedHashMap<>();
    for (Part part : parts) {
      List<SealedFile> laterFiles =
          view.files().stream()
              .filter(
                  file ->
                      file.end() > part.file().end() && file.times().overlaps(part.file().times()))
              .toList();
      List<RegionView.Memory> laterRows =
          view.memory().stream().filter(memory -> memory.end() > part.file().end()).toList();
      for (SeriesInfo series : seriesOf(part.file())) {
        TimeRange times = timesOf(series, content.slice(), content.omissions());
        if (!times.empty()) {
          List<RegionView.Hidden> deletions = content.omissions().deletions(series);
          unreplaced(
                  part.view(deletions),
                  new PartsView(laterFiles, laterRows, key -> deletions),
                  series,
                  times)
              .ifPresent(column -> columns.merge(series.key(), column, SliceReader::join));
        }
      }
    }
    return new Points(
        columns.values().stream().map(column -> withChangedType(column, content)).toList(),
        content.written(
            parts.stream().mapToLong(Part::start).reduce(content.slice().file().end(), Math::min),
            parts.stream()
                .mapToLong(part -> part.file().end())
                .reduce(content.slice().file().end(), Math::max)));
  }

  /** A type change that has overtaken the slice may have found no series at the receiver. */
  private static SeriesPoints withChangedType(SeriesPoints column, Plan.Sliced content) {
    SeriesInfo stored = SeriesInfo.of(column.series());
    SeriesSpec spec = content.specOf(stored);
    PointBatch converted = ExactConversion.points(PointBatch.of(column), spec.type(), misfit -> {});
    // A value that was deleted before the change need not fit.
    return converted.count() < column.count()
        ? column
        : converted
            .as(new SeriesInfo(stored.device(), stored.aligned(), spec).stored())
            .orElseThrow();
  }

  /** A slice has several files if it was cut from a merged file that this replica does not have. */
  private static SeriesPoints join(SeriesPoints earlier, SeriesPoints later) {
    TSDataType type = later.series().type();
    return earlier.series().type() == type || ExactConversion.widens(earlier.series().type(), type)
        ? TimeOrder.sorted(
                ExactConversion.widen(PointBatch.of(earlier), type), PointBatch.of(later))
            .as(later.series())
            .orElseThrow()
        : later;
  }

  private Optional<SeriesPoints> unreplaced(
      RegionView part, RegionView later, SeriesInfo series, TimeRange times)
      throws StatusException {
    LongStream.Builder timestamps = LongStream.builder();
    List<Object> values = new ArrayList<>();
    try (var points = new SeriesWalk(reader, part, series, times);
        var replaced = new StoredTimes(reader, later, series, times)) {
      while (points.next()) {
        if (!replaced.contains(points.time())) {
          timestamps.add(points.time());
          values.add(points.value());
        }
      }
    }
    Object array = PointBatch.newValues(series.spec().type(), values.size());
    for (int i = 0; i < values.size(); i++) {
      Array.set(array, i, values.get(i));
    }
    return new PointBatch(series.spec().type(), timestamps.build().toArray(), array, values.size())
        .as(series.stored());
  }

  private List<Part> parts(RegionView view, Gap gap, Slice slice, MemoryRows.Holder holder) {
    return slice.file().in(view.files()).stream()
        .map(
            file ->
                new Part(
                    file,
                    file.start() < gap.after()
                        ? region.memoryRows().heldAfter(holder, gap.after(), file)
                        : Optional.empty()))
        .toList();
  }

  private static TimeRange timesOf(SeriesInfo series, Slice slice, Omissions omissions) {
    TimeRange times = slice.timesOf(series.key()).intersect(omissions.filter().times());
    return times.empty() || omissions.filter().includes(series.key()) ? times : TimeRange.NONE;
  }

  private List<SeriesInfo> seriesOf(SealedFile file) throws IOException {
    Listing known = listing;
    if (known == null || !known.file().equals(file)) {
      known =
          new Listing(
              file,
              cutter.series(file.path()).stream()
                  .sorted(Comparator.comparing(SeriesInfo::key))
                  .toList());
      listing = known;
    }
    return known.series();
  }
}
