package io.sluice.datanode.verify;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.digest.DigestLimits;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.sync.digest.RowDigest;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.digest.DigestQuery;
import io.sluice.storage.digest.RegionDigests;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.region.RegionView;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Finds points whose values two clusters have swapped (ADR 40). A point is swapped if a value from
 * the receiver has overwritten the value that this cluster sent, and the receiver shows the sent
 * value. Not thread-safe.
 */
public final class SwapSearch {
  private final RegionView view;
  private final Here here;
  private final UUID receiverId;

  /**
   * A swapped point.
   *
   * @param shownHash the hash of the value that is visible here
   */
  public record Swap(SeriesKey series, long timeMs, long shownHash) {}

  /** Provides the connection to the receiver, which most searches do not need. */
  @FunctionalInterface
  public interface Connection {
    /** Returns the open connection, which the search does not close. */
    Receiver open() throws StatusException;
  }

  /** Creates a search in a view that the caller closes afterwards. */
  public SwapSearch(RegionView view, RegionReader reader, UUID receiverId) {
    this.here = query -> RegionDigests.of(view, reader, query);
    this.view = view;
    this.receiverId = receiverId;
  }

  /**
   * Returns a swapped point of these series, if there is one.
   *
   * @param series ordered by key
   * @throws StatusException if either side cannot be read
   */
  public Optional<Swap> find(List<SeriesKey> series, TimeRange span, Connection connection)
      throws StatusException {
    for (DigestPart part : RegionParts.of(series)) {
      if (here.rowsWithout(receiverId, part, span).rows().isEmpty()) {
        continue;
      }
      for (String measurement : part.measurements()) {
        Optional<Swap> swap = find(new SeriesKey(part.device(), measurement), span, connection);
        if (swap.isPresent()) {
          return swap;
        }
      }
    }
    return Optional.empty();
  }

  /** Whether a write or deletion has changed the point here since it was found. */
  public boolean hasChanged(Swap swap) throws StatusException {
    TimeRange time = new TimeRange(swap.timeMs(), swap.timeMs());
    List<RowDigest> shown = here.rows(part(swap.series()), time).rows();
    return !shown.equals(List.of(new RowDigest(swap.timeMs(), swap.shownHash())));
  }

  private Optional<Swap> find(SeriesKey series, TimeRange span, Connection connection)
      throws StatusException {
    DigestPart part = part(series);
    RowCursor sent = new RowCursor(span, times -> here.rowsWithout(receiverId, part, times));
    RowCursor shown = new RowCursor(span, times -> here.rows(part, times));
    while (sent.row() != null) {
      NavigableMap<Long, Overwrite> batch = nextOverwrites(sent, shown);
      if (!batch.isEmpty()) {
        Optional<Swap> swap = swappedAmong(series, batch, connection.open());
        if (swap.isPresent()) {
          return swap;
        }
      }
    }
    return Optional.empty();
  }

  private record Overwrite(long sentHash, long shownHash) {}

  /** Reads a limited number of rows and returns those that show another value than was sent. */
  private static NavigableMap<Long, Overwrite> nextOverwrites(RowCursor sent, RowCursor shown)
      throws StatusException {
    NavigableMap<Long, Overwrite> overwrites = new TreeMap<>();
    for (int rows = 0; rows < DigestLimits.PAGE_ROWS_MAX && sent.row() != null; rows++) {
      RowDigest own = sent.row();
      while (shown.row().time() < own.time()) {
        shown.advance();
      }
      if (shown.row().hash() != own.hash()) {
        overwrites.put(own.time(), new Overwrite(own.hash(), shown.row().hash()));
      }
      sent.advance();
    }
    return overwrites;
  }

  private Optional<Swap> swappedAmong(
      SeriesKey series, NavigableMap<Long, Overwrite> overwrites, Receiver there)
      throws StatusException {
    DigestPart part = part(series);
    TimeRange span = new TimeRange(overwrites.firstKey(), overwrites.lastKey());
    // An ordinary correction at the receiver leaves both ends equal, which one hash shows.
    RangeHash ours = here.digest(DigestQuery.asAsked(part, List.of(span))).digests().get(0).hash();
    RangeHash theirs = there.ranges(List.of(new DigestSpans(part, List.of(span)))).get(0);
    if (ours.counted() && ours.equals(theirs)) {
      return Optional.empty();
    }
    RowCursor remote = new RowCursor(span, times -> there.rows(part, times));
    for (RowDigest row = remote.row(); row != null; row = remote.row()) {
      Overwrite overwrite = overwrites.get(row.time());
      if (overwrite != null && overwrite.sentHash() == row.hash()) {
        return Optional.of(new Swap(series, row.time(), overwrite.shownHash()));
      }
      remote.advance();
    }
    return Optional.empty();
  }

  private DigestPart part(SeriesKey series) {
    return new DigestPart(
        series.device(),
        List.of(series.measurement()),
        view.series(series).map(info -> info.spec().type()).stream().toList());
  }
}
