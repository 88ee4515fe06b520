package io.sluice.storage.region.defer;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.Route;
import io.sluice.storage.region.SealedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A range of the log that a pipe has passed without sending some series. Their points follow in
 * slices, file by file.
 *
 * @param id the log index of the entry that opened it
 * @param upTo {@link #OPEN} while the gap also takes new rows
 * @param repeatedTo points that were written before this index may have been delivered already
 * @param slices by ascending index. Older ones are thinned out, because only a restored receiver
 *     needs them.
 * @param history whether it has the points that a backfill, a rejoin or a resend at {@code upTo}
 *     asks for. Such a gap takes nothing from other changesets.
 */
public record Gap(
    long id,
    PriorityClass series,
    long after,
    long upTo,
    long repeatedTo,
    List<Slice> slices,
    boolean history) {
  public static final long OPEN = Long.MAX_VALUE;

  private static final int SLICES_MAX = 32;

  public Gap {
    slices = List.copyOf(slices);
  }

  /** Returns whether the changeset from a position up to {@code end} omits this gap's series. */
  public boolean takes(long position, long end) {
    return !history && after <= position && end <= upTo;
  }

  public Optional<Slice> lastSlice() {
    return lastSliceUpTo(Long.MAX_VALUE);
  }

  private Optional<Slice> lastSliceUpTo(long position) {
    for (int i = slices.size() - 1; i >= 0; i--) {
      if (slices.get(i).index() <= position) {
        return Optional.of(slices.get(i));
      }
    }
    return Optional.empty();
  }

  public Optional<Slice> sliceAfter(long position) {
    return slices.stream().filter(slice -> slice.index() > position).findFirst();
  }

  /**
   * Returns whether a receiver at this position has everything. The last slice of a gap is empty.
   */
  public boolean isFinishedAt(long position) {
    return lastSliceUpTo(position).filter(slice -> slice.file().start() >= upTo).isPresent();
  }

  /** Returns the index up to which a receiver at this position has the gap's files. */
  public long doneTo(long position) {
    return lastSliceUpTo(position).map(Slice::doneAfter).orElse(after);
  }

  /** Returns the index up to which this gap leaves a receiver at a position nothing to miss. */
  public long completeTo(long position) {
    return isFinishedAt(position)
        ? position
        : Math.min(position, history ? upTo - 1 : doneTo(position));
  }

  /** Returns whether a receiver at this position lacks points of a file because of this gap. */
  public boolean owes(SealedFile file, long position) {
    return !history
        && !isFinishedAt(position)
        && file.end() > doneTo(position)
        && file.start() < upTo;
  }

  /** Returns whether a receiver at this position needs slices that have been thinned out. */
  public boolean hasForgotten(long position) {
    return sliceAfter(position)
        .filter(slice -> slice.previous() > position && slice.previous() != id)
        .isPresent();
  }

  /**
   * Returns the index before which the points of a slice's file may have been delivered. A merge
   * can join it with a file that is done.
   */
  public long deliveredBefore(Slice slice) {
    return slices.stream()
        .map(Slice::file)
        .filter(
            file -> file.route().equals(slice.file().route()) && file.end() < slice.file().end())
        .mapToLong(Slice.FileRange::end)
        .reduce(Math.max(after, repeatedTo), Math::max);
  }

  /** Returns the index that the next slice must name as its predecessor. */
  public long lastIndex() {
    return lastSlice().map(Slice::index).orElse(id);
  }

  Gap with(Slice slice) {
    List<Slice> kept = new ArrayList<>(slices);
    if (kept.size() >= SLICES_MAX) {
      for (int i = 0; i < SLICES_MAX / 4; i++) {
        kept.remove(i);
      }
    }
    kept.add(slice);
    return new Gap(id, series, after, upTo, repeatedTo, kept, history);
  }

  /**
   * Divides this gap into the series of a pattern and the others. Both continue where it stands.
   */
  List<Gap> divided(long index, PathPattern pattern) {
    // Only the bulk is certain to contain the pattern's series. Others may have been sent already.
    long repeated = Math.max(repeatedTo, series.isBulk() ? doneTo(OPEN) : upTo);
    List<Slice> begun = lastSlice().map(last -> last.emptySuccessor(index)).stream().toList();
    return List.of(
        new Gap(index, series.matching(pattern), after, upTo, repeated, begun, history),
        new Gap(id, series.without(pattern), after, upTo, repeatedTo, slices, history));
  }

  Gap endingAt(long index) {
    return new Gap(id, series, after, index, repeatedTo, slices, history);
  }

  Gap repeatedUpTo(long index) {
    return new Gap(id, series, after, upTo, Math.max(repeatedTo, index), slices, history);
  }

  /** Keeps only the last slice of a finished gap. */
  Gap summarized() {
    return new Gap(id, series, after, upTo, repeatedTo, lastSlice().stream().toList(), history);
  }

  /**
   * Takes back the slices after a position, of which a receiver may have those up to {@code
   * deliveredTo}.
   */
  Gap rewound(long position, long deliveredTo) {
    List<Slice> kept = new ArrayList<>();
    long repeated = repeatedTo;
    long before = id;
    for (Slice slice : slices) {
      if (slice.index() <= position) {
        kept.add(slice);
      } else if (slice.index() <= deliveredTo
          || (slice.previous() != before && before < deliveredTo)) {
        repeated = Math.max(repeated, slice.file().end());
      }
      before = slice.index();
    }
    return new Gap(id, series, after, upTo, repeated, kept, history);
  }

  /** Returns one finished gap for all series that covers this finished gap and another. */
  Gap joinedWith(Gap other) {
    long end = Math.max(upTo, other.upTo);
    long last = Math.max(lastIndex(), other.lastIndex());
    var slice =
        new Slice(
            last,
            last - 1,
            end,
            new Slice.FileRange(end, end, Route.HERE),
            Slice.Place.FIRST,
            Optional.empty());
    return new Gap(
        Math.min(id, other.id),
        PriorityClass.ALL,
        Math.min(after, other.after),
        end,
        end,
        List.of(slice),
        false);
  }
}
