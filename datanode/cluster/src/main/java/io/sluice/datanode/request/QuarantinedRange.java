package io.sluice.datanode.request;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.UnsentDrop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * A series that a pipe has quarantined, with the times of its unsent points.
 *
 * @param times the first and the last timestamp of these points. Null if there are none, or if the
 *     series had no conflict.
 */
public record QuarantinedRange(QuarantinedSeries series, TimeRange times) {
  /** Replaces the index of the release for files that were removed. */
  private static final long DROPPED = -1;

  /**
   * The entry for files that were removed before the pipe had sent them; it stands for all their
   * series.
   */
  static QuarantinedRange of(UnsentDrop drop, String database) {
    String reason =
        "dropped before it was sent, to make room: %d series, %,d bytes"
            .formatted(drop.series(), drop.bytes());
    SeriesKey all = new SeriesKey(database, "**");
    return new QuarantinedRange(
        new QuarantinedSeries(all, drop.after() + 1, DROPPED, drop.atMs(), reason), drop.times());
  }

  static QuarantinedRange of(Loss loss, String database) {
    return new QuarantinedRange(
        new QuarantinedSeries(
            new SeriesKey(database, "**"),
            loss.after() + 1,
            DROPPED,
            loss.atMs(),
            loss.cause().text()),
        loss.times());
  }

  public boolean dropped() {
    return series.rejoinIndex() == DROPPED;
  }

  /**
   * The entries of quarantined series; reads the first and the last row of each that has a
   * conflict. The others can be too many for that.
   *
   * @param deletedUpTo the pipe applies the deletions up to this log index
   */
  static List<QuarantinedRange> of(
      Collection<QuarantinedSeries> held, long deletedUpTo, RegionView view, RegionReader reader)
      throws StatusException {
    List<QuarantinedRange> parts = new ArrayList<>(held.size());
    for (QuarantinedSeries one : held) {
      TimeRange times =
          one.conflicted()
              ? times(one, one.deletedUpTo(deletedUpTo), view, reader)
              : TimeRange.NONE;
      parts.add(new QuarantinedRange(one, times.empty() ? null : times));
    }
    return parts;
  }

  private static TimeRange times(
      QuarantinedSeries held, long deletedUpTo, RegionView view, RegionReader reader)
      throws StatusException {
    long beforeEnd = held.held() ? ViewPart.EVERYTHING : held.rejoinIndex();
    ViewPart omitted = ViewPart.ofRanges(view, held.sinceIndex(), beforeEnd);
    List<RegionView.Hidden> deletions =
        view.hidden(held.key()).stream().filter(one -> one.atIndex() <= deletedUpTo).toList();
    var points = new PartsView(omitted.files(), omitted.memory(), key -> deletions);
    TimeRange times = TimeRange.NONE;
    for (var part : PartsView.byType(reader, points, held.key(), TimeRange.ALL).entrySet()) {
      Long first = outermost(part.getValue(), held.key(), part.getKey(), false, reader);
      if (first != null) {
        times =
            times.span(
                new TimeRange(
                    first, outermost(part.getValue(), held.key(), part.getKey(), true, reader)));
      }
    }
    return times;
  }

  private static Long outermost(
      PartsView part, SeriesKey key, TSDataType type, boolean last, RegionReader reader)
      throws StatusException {
    ScanRequest request = new ScanRequest(List.of(key), List.of(type), TimeRange.ALL, last, 1);
    try (RowBlocks rows = reader.scan(part, request)) {
      TsBlock block = rows.next();
      return block == null ? null : (Long) block.getTimeByIndex(0);
    }
  }
}
