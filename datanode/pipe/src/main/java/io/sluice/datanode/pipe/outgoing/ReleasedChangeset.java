package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.Plan;
import io.sluice.datanode.pipe.plan.PointFilter;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TimeRuns;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.ScanWriter;
import io.sluice.storage.read.ScanWriter.Wanted;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.Resend;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Writes series, as they are at one log index, into one file, which a pipe sends when they are
 * released from quarantine. Rows are read and written in parts, so that a series is never in memory
 * as a whole. Thread-safe.
 */
public final class ReleasedChangeset {

  private final RegionReader reader;
  private final SealedFileWriter writer;

  public ReleasedChangeset(RegionReader reader, SealedFileWriter writer) {
    this.reader = reader;
    this.writer = writer;
  }

  SealedFileWriter writer() {
    return writer;
  }

  /**
   * Writes the points of a step as they are at its index.
   *
   * @param view stays the caller's to close
   * @param target does not exist
   * @return empty, and no file, if there is no such point
   */
  Optional<SealedFileWriter.Facts> write(
      RegionView view, Plan.History history, long index, Path target) throws IOException {
    List<Wanted> wanted = new ArrayList<>();
    PointFilter filter = history.filter();
    if (history.parts().isEmpty()) {
      view.series(PipeSelection.ALL.patterns()).stream()
          .collect(Collectors.groupingBy(SeriesInfo::device))
          .values()
          .forEach(series -> add(series, filter::includes, filter.times(), wanted));
    }
    for (Resend.Part part : history.parts()) {
      add(
          view.series(seriesOf(part)),
          filter::includes,
          part.times().intersect(filter.times()),
          wanted);
    }
    ViewPart before = ViewPart.ofRanges(view, 0, index);
    ViewPart sent = ViewPart.ofRoutes(before, history.routes());
    return ScanWriter.write(writer, request -> reader.scan(sent, request), inOrder(wanted), target);
  }

  /** Returns the times at which a point of other routes than the step's has replaced its point. */
  List<TimeRange> replaced(RegionView view, Plan.History history, long index, SeriesInfo series)
      throws StatusException {
    ViewPart before = ViewPart.ofRanges(view, 0, index);
    TimeRange times = history.filter().times();
    var replaced = new TimeRuns();
    try (var others =
            new SeriesWalk(
                reader, ViewPart.ofRoutes(before, history.routes().negate()), series, times);
        var own =
            new SeriesWalk(reader, ViewPart.ofRoutes(before, history.routes()), series, times);
        var visible = new SeriesWalk(reader, before, series, times)) {
      for (boolean shared = others.next(); shared && own.next(); ) {
        replaced.add(own.time(), !own.value().equals(visible.valueAt(own.time())));
      }
    }
    return replaced.finish();
  }

  /** Writes the present rows of a region that may be led by another node. */
  Optional<SealedFileWriter.Facts> write(
      RegionAccess region, List<Resend.Part> parts, Predicate<SeriesKey> sent, Path target)
      throws IOException, StatusException {
    List<Wanted> wanted = new ArrayList<>();
    for (Resend.Part part : parts) {
      add(region.ask(new SeriesRequest(seriesOf(part))), sent, part.times(), wanted);
    }
    return ScanWriter.write(writer, region::scan, inOrder(wanted), target);
  }

  private static List<PathPattern> seriesOf(Resend.Part part) {
    List<String> nodes = new ArrayList<>(PathPattern.split(part.device()));
    nodes.add("*");
    return List.of(PathPattern.of(nodes));
  }

  private static void add(
      List<SeriesInfo> all, Predicate<SeriesKey> sent, TimeRange times, List<Wanted> wanted) {
    List<SeriesInfo> series = all.stream().filter(info -> sent.test(info.key())).toList();
    if (!series.isEmpty() && !times.empty()) {
      wanted.add(new Wanted(series, times));
    }
  }

  /** Sorts by device and time, as TsFiles require. */
  private static List<Wanted> inOrder(List<Wanted> wanted) {
    List<Wanted> sorted = new ArrayList<>(wanted);
    sorted.sort(
        Comparator.comparing((Wanted one) -> one.series().get(0).device())
            .thenComparing(one -> one.times().first()));
    return apart(sorted);
  }

  /** Joins overlapping parts of one device. */
  private static List<Wanted> apart(List<Wanted> sorted) {
    List<Wanted> apart = new ArrayList<>();
    for (Wanted one : sorted) {
      Wanted last = apart.isEmpty() ? null : apart.get(apart.size() - 1);
      if (last != null
          && last.series().equals(one.series())
          && last.times().overlaps(one.times())) {
        apart.set(apart.size() - 1, new Wanted(last.series(), last.times().span(one.times())));
      } else {
        apart.add(one);
      }
    }
    return apart;
  }
}
