package io.sluice.storage.region.defer;

import io.sluice.storage.region.SealedFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Everything that one pipe has passed in a region's log and sends later. No change ever uncovers a
 * range that a gap has taken, so the pipe's position may be anywhere.
 *
 * @param gaps oldest first. Finished ones stay, because a restored receiver may need them again.
 * @param boundary the log index of the last entry that opened or ended a gap; 0 for none
 */
public record Deferrals(List<Gap> gaps, List<Sequel> sequels, long boundary) {
  public static final Deferrals NONE = new Deferrals(List.of(), List.of(), 0);

  /**
   * With more unfinished gaps, the newest one grows instead, and so repeats the rows in between.
   */
  static final int UNFINISHED_MAX = 64;

  private static final int FINISHED_MAX = 16;

  public Deferrals {
    gaps = List.copyOf(gaps);
    sequels = List.copyOf(sequels);
  }

  /** Returns the index up to which a receiver at this position lacks nothing. */
  public long completeTo(long position) {
    long complete = position;
    for (Gap gap : gaps) {
      complete = Math.min(complete, gap.completeTo(position));
    }
    for (Sequel sequel : sequels) {
      complete = sequel.index() <= position ? complete : Math.min(complete, sequel.stepIndex() - 1);
    }
    return complete;
  }

  /** Returns the index up to which the gaps that have further slices to log have logged all. */
  private static long loggedTo(List<Gap> all) {
    return all.stream()
        .filter(gap -> !gap.series().isProgress() && !gap.isFinishedAt(Long.MAX_VALUE))
        .mapToLong(gap -> gap.doneTo(Long.MAX_VALUE))
        .reduce(Long.MAX_VALUE, Math::min);
  }

  /** Returns whether a pipe at this position has yet to send points of a file. */
  public boolean owes(SealedFile file, long position) {
    return file.end() > position || gaps.stream().anyMatch(gap -> gap.owes(file, position));
  }

  /**
   * Returns whether a pipe at this position has yet to read a file for a history that it has
   * passed.
   */
  public boolean owesHistory(SealedFile file, long position) {
    return gaps.stream()
            .anyMatch(
                gap -> gap.history() && !gap.isFinishedAt(position) && file.start() < gap.upTo())
        || sequels.stream()
            .anyMatch(sequel -> sequel.index() > position && file.start() < sequel.stepIndex());
  }

  /** Returns the index of the first slice after a position, or Long.MAX_VALUE. */
  public long sliceIndexAfter(long position) {
    return gaps.stream()
        .flatMap(gap -> gap.sliceAfter(position).stream())
        .mapToLong(Slice::index)
        .reduce(Long.MAX_VALUE, Math::min);
  }

  /**
   * Returns the index at which a changeset of rows from this position must end: before the next
   * slice, and at the start of the next gap. A gap takes nothing from a changeset that begins
   * before it, so its rows would be sent twice.
   */
  public long rowsEndAfter(long position) {
    return gaps.stream()
        .mapToLong(Gap::after)
        .filter(start -> start > position)
        .reduce(sliceIndexAfter(position) - 1, Math::min);
  }

  /** Returns the newest gap that a new one from this position should extend, if there is one. */
  public Optional<Gap> extendedFrom(long position) {
    boolean crowded = isCrowded(gaps);
    return gaps.stream()
        .filter(gap -> !gap.history() && (crowded || gap.upTo() > position))
        .reduce((older, newer) -> newer);
  }

  private static boolean isCrowded(List<Gap> all) {
    return all.stream().filter(gap -> !gap.history() && !gap.isFinishedAt(Long.MAX_VALUE)).count()
        >= UNFINISHED_MAX;
  }

  /** Returns the gap that has the points of a backfill, a rejoin or a resend, if there is one. */
  public Optional<Gap> historyOf(long stepIndex) {
    return gaps.stream().filter(gap -> gap.history() && gap.upTo() == stepIndex).findFirst();
  }

  /**
   * Returns the index up to which a receiver at this position has the newest rows. Passing a gap
   * delivers none.
   *
   * @param streamedTo the end of the last changeset with points that was not a slice
   * @param withBulk whether the rows that an open gap takes count too
   */
  public long liveTo(long position, long streamedTo, boolean withBulk) {
    return gaps.stream()
        .filter(
            gap ->
                !gap.history()
                    && streamedTo < gap.upTo()
                    && (withBulk || gap.upTo() != Gap.OPEN)
                    && gap.series().times().last() == Long.MAX_VALUE)
        .mapToLong(
            gap -> Math.max(gap.upTo() == Gap.OPEN ? 0 : streamedTo, gap.completeTo(position)))
        .reduce(position, Math::min);
  }

  /** Returns the gap that takes the new rows of the bulk, if there is one. */
  public Optional<Gap> openGap() {
    return gaps.stream().filter(gap -> gap.upTo() == Gap.OPEN).findFirst();
  }

  /**
   * Returns the indexes across which files should not be merged, because points would be sent
   * twice.
   */
  public LongStream mergeBounds(long position) {
    return gaps.stream()
        .filter(gap -> !gap.isFinishedAt(position))
        .flatMapToLong(
            gap -> LongStream.of(gap.doneTo(position), gap.doneTo(Long.MAX_VALUE), gap.upTo()));
  }

  /**
   * Applies a change.
   *
   * @param isStep whether the pipe still has a backfill, rejoin or resend at a log index
   */
  public Deferrals with(long index, Deferral change, LongPredicate isStep) {
    if (change instanceof Deferral.Defer defer) {
      return new Deferrals(deferred(index, defer), sequels, defer.seals() ? index : boundary);
    } else if (change instanceof Deferral.AddSlice add) {
      return new Deferrals(
          mapped(gaps, gap -> continues(gap, add) ? gap.with(add.slice().at(index)) : gap),
          sequels,
          boundary);
    } else if (change instanceof Deferral.DeferHistory history) {
      return new Deferrals(withHistory(index, history.stepIndex(), isStep), sequels, boundary);
    } else if (change instanceof Deferral.Divide divide) {
      return new Deferrals(divided(index, divide), sequels, boundary);
    } else if (change instanceof Deferral.SetSequel set) {
      List<Sequel> kept = new ArrayList<>(sequels);
      kept.removeIf(
          one ->
              !isStep.test(one.stepIndex())
                  || (one.stepIndex() == set.stepIndex() && one.route().equals(set.route())));
      kept.add(
          new Sequel(set.stepIndex(), set.route(), set.postponed() ? Sequel.POSTPONED : index));
      return new Deferrals(gaps, kept, boundary);
    }
    return new Deferrals(
        mapped(gaps, gap -> gap.endingAt(Math.min(gap.upTo(), index))), sequels, index);
  }

  private List<Gap> withHistory(long index, long stepIndex, LongPredicate isStep) {
    List<Gap> all = new ArrayList<>(gaps);
    all.removeIf(gap -> gap.history() && !isStep.test(gap.upTo()));
    if (historyOf(stepIndex).isEmpty()) {
      all.add(new Gap(index, PriorityClass.ALL, 0, stepIndex, 0, List.of(), true));
    }
    return all;
  }

  private List<Gap> divided(long index, Deferral.Divide divide) {
    List<Gap> all = new ArrayList<>();
    for (Gap gap : gaps) {
      boolean named =
          gap.id() == divide.gapId()
              && gap.series().equals(divide.series())
              && gap.upTo() != Gap.OPEN;
      all.addAll(named ? gap.divided(index, divide.pattern()) : List.of(gap));
    }
    return all;
  }

  private static boolean continues(Gap gap, Deferral.AddSlice add) {
    return gap.id() == add.gapId()
        && gap.series().equals(add.series())
        && gap.lastIndex() == add.slice().previous();
  }

  private List<Gap> deferred(long index, Deferral.Defer defer) {
    List<Gap> all = mapped(gaps, gap -> gap.rewound(defer.position(), defer.deliveredTo()));
    List<Gap> histories = all.stream().filter(Gap::history).toList();
    all.removeIf(Gap::history);
    for (PriorityClass series : defer.classes()) {
      // Gaps of different partitions can have the same points.
      Predicate<Gap> overlaps =
          gap ->
              gap.upTo() > defer.position()
                  && gap.series().isProgress() == series.isProgress()
                  && !gap.series().partition().contains(series);
      long repeatedTo = all.stream().anyMatch(overlaps) ? index : defer.deliveredTo();
      all.replaceAll(gap -> overlaps.test(gap) ? gap.repeatedUpTo(index) : gap);
      boolean open = series.isProgress() || (series.isBulk() && defer.keepsBulkOpen());
      long upTo = open ? Gap.OPEN : index;
      long after =
          series.isProgress() ? Math.min(defer.position(), loggedTo(all)) : defer.position();
      cover(all, new Gap(index, series, after, upTo, repeatedTo, List.of(), false));
    }
    return Stream.concat(withFewFinished(all, defer.appliedTo()).stream(), histories.stream())
        .toList();
  }

  /**
   * Adds a gap, or extends the one of its class that reaches it. It replaces the gaps inside it.
   */
  private static void cover(List<Gap> all, Gap wanted) {
    all.removeIf(
        gap ->
            gap.series().equals(wanted.series())
                && gap.after() >= wanted.after()
                && gap.slices().isEmpty());
    boolean crowded = isCrowded(all);
    for (int i = all.size() - 1; i >= 0; i--) {
      Gap gap = all.get(i);
      boolean reaches = wanted.after() <= gap.upTo();
      if (gap.series().equals(wanted.series())
          && gap.after() <= wanted.after()
          && (reaches || crowded)) {
        boolean repeats = !reaches || wanted.repeatedTo() > gap.upTo();
        all.set(i, gap.endingAt(wanted.upTo()).repeatedUpTo(repeats ? wanted.repeatedTo() : 0));
        return;
      }
    }
    all.add(wanted);
  }

  /**
   * Summarizes the gaps that the receiver has finished. If it lacked the last slices of a
   * summarized gap, the pipe would have to send the whole gap again.
   */
  private static List<Gap> withFewFinished(List<Gap> all, long appliedTo) {
    List<Gap> finished = new ArrayList<>();
    List<Gap> unfinished = new ArrayList<>();
    for (Gap gap : all) {
      if (gap.isFinishedAt(appliedTo)) {
        finished.add(gap.summarized());
      } else {
        unfinished.add(gap);
      }
    }
    while (finished.size() > FINISHED_MAX) {
      Gap oldest = finished.remove(0);
      finished.set(0, oldest.joinedWith(finished.get(0)));
    }
    finished.addAll(unfinished);
    return finished;
  }

  private static List<Gap> mapped(List<Gap> gaps, UnaryOperator<Gap> change) {
    return gaps.stream().map(change).collect(Collectors.toCollection(ArrayList::new));
  }
}
