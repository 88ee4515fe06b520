package io.sluice.storage.change;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.NoRows;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tsfile.read.common.block.TsBlock;

/** Answers one {@link ChangedTimes.Query} from a view of a region. Not thread-safe. */
public final class ChangeScan {
  // The series of a query share these limits, which bound the time and the size of an answer.
  private static final int POINTS_MAX = 20_000_000;
  private static final int RANGES_MAX = 100_000;

  private final RegionView view;
  private final RegionImage image;
  private final RegionReader reader;
  private final ChangedTimes.Query query;

  /** The index of the query's position, or that of {@link ChangedTimes#START}. */
  private final long afterIndex;

  /** Creates a scan; {@code image} must not be older than {@code view}. */
  public ChangeScan(
      RegionView view, RegionImage image, RegionReader reader, ChangedTimes.Query query) {
    this.view = view;
    this.image = image;
    this.reader = reader;
    this.query = query;
    long index = query.after().index();
    boolean inLog =
        index <= view.appliedIndex() && image.epochs().numberAt(index) == query.after().epoch();
    this.afterIndex = inLog ? index : ChangedTimes.START.index();
  }

  /** Reads the changes; {@code expiredBefore} is passed on. */
  public ChangedTimes read(long expiredBefore) throws StatusException {
    var newer =
        new PartsView(
            view.files().stream().filter(file -> file.end() > afterIndex).toList(),
            view.memory().stream()
                .filter(part -> part.end() > afterIndex)
                .<RegionView.Memory>map(part -> new Newer(part, afterIndex))
                .toList(),
            view::hidden);
    var recent =
        new PartsView(
            view.files().stream().filter(file -> file.times().last() >= query.allFromMs()).toList(),
            view.memory(),
            view::hidden);
    List<ChangedTimes.OfSeries> all = new ArrayList<>();
    for (ChangedTimes.Scan scan : query.scans()) {
      Optional<SeriesInfo> series = view.series(scan.series());
      all.add(
          series.isEmpty()
              ? ChangedTimes.OfSeries.MISSING
              : changesOf(
                  series.get(), new TimeRange(scan.fromMs(), query.lastMs()), newer, recent));
    }
    long index = view.appliedIndex();
    return new ChangedTimes(
        new LogPosition(index, image.epochs().numberAt(index)), expiredBefore, all);
  }

  private ChangedTimes.OfSeries changesOf(
      SeriesInfo series, TimeRange times, RegionView newer, RegionView recent)
      throws StatusException {
    int shares = query.scans().size();
    var written =
        new WrittenRanges(query.gapMs(), 1 + RANGES_MAX / shares, 1 + POINTS_MAX / shares);
    written.add(
        rows(
            newer,
            series,
            times.intersect(new TimeRange(Long.MIN_VALUE, query.allFromMs() - 1)),
            0));
    if (!written.isFull()) {
      written.add(
          rows(
              recent,
              series,
              times.intersect(new TimeRange(query.allFromMs(), Long.MAX_VALUE)),
              0));
    }
    DeviceSchema device = image.schema().get(series.device());
    boolean local = device != null && device.origins().stream().allMatch(DeviceSchema.HERE::equals);
    return new ChangedTimes.OfSeries(
        written.finish(), corrections(series.key()), gone(series), local, written.resumeMs());
  }

  private RowBlocks rows(RegionView parts, SeriesInfo series, TimeRange times, long limit)
      throws StatusException {
    return times.empty()
        ? NoRows.INSTANCE
        : reader.scan(
            parts,
            new ScanRequest(
                List.of(series.key()), List.of(series.spec().type()), times, false, limit));
  }

  /** A deletion with a lower time limit corrects the series. One without cleans up old rows. */
  private static boolean isCleanup(RegionView.Hidden deletion) {
    return deletion.range().first() == Long.MIN_VALUE;
  }

  private List<TimeRange> corrections(SeriesKey series) {
    if (afterIndex == ChangedTimes.START.index()) {
      return List.of();
    }
    return view.hidden(series).stream()
        .filter(deletion -> deletion.atIndex() > afterIndex && !isCleanup(deletion))
        .map(RegionView.Hidden::range)
        .toList();
  }

  private List<TimeRange> gone(SeriesInfo series) throws StatusException {
    List<TimeRange> gone = new ArrayList<>();
    image.unsentDrops().forEach(drop -> gone.add(drop.times()));
    for (RegionView.Hidden deletion : view.hidden(series.key())) {
      if (isCleanup(deletion)) {
        gone.add(
            deletion.range().equals(TimeRange.ALL) ? beforeFirstWindow(series) : deletion.range());
      }
    }
    return gone.stream().filter(range -> !range.empty()).distinct().toList();
  }

  /** After all points were deleted, the windows that have new points count as whole again. */
  private TimeRange beforeFirstWindow(SeriesInfo series) throws StatusException {
    try (RowBlocks first =
        rows(new PartsView(view.files(), view.memory(), view::hidden), series, TimeRange.ALL, 1)) {
      TsBlock block = first.next();
      if (block == null) {
        return TimeRange.ALL;
      }
      long firstMs = Math.max(block.getTimeByIndex(0), Long.MIN_VALUE + query.windowMs());
      return new TimeRange(Long.MIN_VALUE, firstMs - query.windowMs());
    }
  }

  /** The points of a memtable that were written after an index. */
  private record Newer(RegionView.Memory whole, long index) implements RegionView.Memory {
    @Override
    public long end() {
      return whole.end();
    }

    @Override
    public Route route() {
      return whole.route();
    }

    @Override
    public long rows() {
      return whole.rows();
    }

    @Override
    public boolean holds(String device) {
      return whole.holds(device);
    }

    @Override
    public PointBatch points(SeriesKey key) {
      return whole.pointsAfter(key, index);
    }
  }
}
