package io.sluice.storage.region.compact;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.FreeablePoints;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Chooses the delivered points that a region frees to make room (ADR 103). Performs no I/O.
 *
 * <p>An <em>offer</em> names a delivered file and a <em>cutoff</em>, which follows that file's last
 * freeable point. Accepting it removes the freeable points before the cutoff from that file and
 * from all older ones. Usually this is one whole file. A file that has other points too is
 * rewritten.
 *
 * <p>The invariant is that no overwritten value reappears. It holds because whether a point is
 * freeable depends only on its series and its timestamp, and because files with overlapping times
 * are changed in log order. When a point goes, each value that it had replaced is therefore already
 * gone.
 */
public final class FreeingPlan {
  /** A file is not rewritten for its own sake to gain less than this fraction of it. */
  private static final double GAIN_MIN = 0.125;

  private final FreeablePoints points;
  private final Function<SealedFile, List<SeriesKey>> seriesOf;
  private final List<Part> parts = new ArrayList<>();

  /**
   * An amount of space that the region can free.
   *
   * @param last the end of the file
   */
  public record Offer(long last, long cutoff, long bytes) {}

  /** A file, or the inputs of a pending merge, which no order may separate. */
  private record Part(long after, SealedFile file, FreeableShare share) {}

  /**
   * Creates the plan of a region.
   *
   * @param planned the files as {@code FileLayout.planned} describes them
   * @param deliveredTo the files up to this log index are delivered
   * @param points must not include the largest timestamp
   */
  public FreeingPlan(
      List<SealedFile> files,
      List<SealedFile> planned,
      long deliveredTo,
      FreeablePoints points,
      Function<SealedFile, FreeableShare> shares,
      Function<SealedFile, List<SeriesKey>> seriesOf) {
    this.seriesOf = seriesOf;
    this.points = points;
    NavigableMap<Long, SealedFile> byEnd = new TreeMap<>();
    files.forEach(file -> byEnd.put(file.end(), file));
    long after = RegionImage.NOTHING;
    for (SealedFile file : planned) {
      if (file.end() <= deliveredTo) {
        parts.add(
            new Part(
                after,
                file,
                byEnd.subMap(after, false, file.end(), true).values().stream()
                    .map(shares)
                    .reduce(FreeableShare::and)
                    .orElseThrow()));
      }
      after = file.end();
    }
  }

  /** Returns the offers in log order. */
  public List<Offer> offers() {
    return parts.stream()
        .filter(
            part ->
                !part.share.times().empty()
                    && part.share.bytes() >= GAIN_MIN * (double) part.file.lengthBytes())
        .map(part -> new Offer(part.file.end(), part.share.times().last() + 1, part.share.bytes()))
        .toList();
  }

  /**
   * Returns the next order of an accepted offer, or nothing if it is fulfilled or needs a rewrite
   * that is impossible now.
   */
  public Optional<LogEntry.ExpiryOfPoints> next(Offer offer, long freeBytes) {
    TimeRange staying = TimeRange.NONE;
    for (Part part : parts) {
      if (part.after < offer.last && part.share.times().first() < offer.cutoff) {
        Optional<LogEntry.ExpiryOfPoints> order = order(part, offer.cutoff, freeBytes);
        if (order.isPresent() && !staying.overlaps(part.share.times())) {
          return order;
        }
        staying = staying.span(part.share.times());
      }
    }
    return Optional.empty();
  }

  private Optional<LogEntry.ExpiryOfPoints> order(Part part, long cutoff, long freeBytes) {
    boolean allDue = part.share.times().last() < cutoff;
    if (allDue && part.share.whole()) {
      return Optional.of(new LogEntry.ExpirePoints(part.after, part.file.end(), cutoff));
    }
    long keptBytes = part.file.lengthBytes() - (allDue ? part.share.bytes() : 0);
    if (part.file.path() == null || FileMerge.neededFor(keptBytes) > freeBytes) {
      return Optional.empty();
    }
    FreeablePoints due = points.within(TimeRange.before(cutoff));
    return Optional.of(
        new LogEntry.FreePoints(
            part.file.end(),
            keptBytes,
            due.kept().isEmpty() ? due : due.in(seriesOf.apply(part.file))));
  }
}
