package io.sluice.datanode.pipe.plan;

import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.sync.sender.port.Wanted;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when a pipe sends the state at its start time (ADR 129). It does so in a resend whose
 * parts name no device. Each part has the timestamp before a start time.
 */
public final class StartRules {
  private static final String NO_DEVICE = "root";

  private final Outlook outlook;
  private final Optional<Resend> last;
  private final List<Long> times;

  /**
   * Creates the rules for a pipe's position.
   *
   * @param now a start time after this timestamp has no state yet
   */
  public StartRules(RegionFacts facts, long position, Wanted wanted, long now) {
    this.outlook = new Outlook(facts, position, wanted);
    this.last = steps(outlook).reduce((earlier, later) -> later);
    TimeRange selected = wanted.scope().selection().times();
    // The state at a former start time must remain true if the selection has come to include it.
    this.times =
        Stream.concat(
                last.stream().flatMap(step -> timesOf(step).stream()).filter(selected::contains),
                Stream.of(selected.first())
                    .filter(start -> Long.MIN_VALUE < start && start <= now)
                    .map(start -> start - 1))
            .sorted()
            .toList();
  }

  /** Returns whether a pipe has ever had a start time. */
  public static boolean concern(PipeScope scope) {
    return Stream.concat(Stream.of(scope.selection()), scope.formerSelections().stream())
        .anyMatch(selection -> selection.times().first() > Long.MIN_VALUE);
  }

  private static Stream<Resend> steps(Outlook outlook) {
    return outlook.image.quarantine().resends(outlook.wanted.pipeNumber()).stream()
        .filter(
            resend ->
                !resend.parts().isEmpty() && resend.parts().get(0).device().equals(NO_DEVICE));
  }

  private static List<Long> timesOf(Resend step) {
    return step.parts().stream().map(part -> part.times().first()).toList();
  }

  /**
   * Returns whether the receiver may lack the current state. The pipe first catches up, because no
   * file can be freed while a step waits.
   *
   * @param hasFurtherSeries whether more series hold their values than at the last step
   */
  public boolean isDue(boolean hasFurtherSeries) {
    long pipe = outlook.wanted.pipeNumber();
    if (times.isEmpty()
        || outlook.filesAfter(outlook.position).findAny().isPresent()
        || outlook.image.quarantine().stepIndexes(pipe).higher(outlook.position) != null) {
      return false;
    }
    if (last.isEmpty() || !timesOf(last.get()).containsAll(times)) {
      return true;
    }
    long index = last.get().index();
    return outlook.selections.alteredAt() > index
        || outlook.quarantined.hasReleaseAfter(index)
        || earlierFiles(outlook, times).anyMatch(file -> hasFurtherSeries || file.end() > index);
  }

  private static Stream<SealedFile> earlierFiles(Outlook outlook, List<Long> times) {
    return outlook.facts.parts().files().stream()
        .filter(file -> !file.route().passes(outlook.wanted.receiver()))
        .filter(file -> times.stream().anyMatch(time -> file.times().first() <= time));
  }

  /** Returns the entry that makes the pipe send the state. */
  public LogEntry step() {
    return new LogEntry.SendAgain(
        outlook.wanted.pipeNumber(),
        times.stream().map(time -> new Resend.Part(NO_DEVICE, new TimeRange(time, time))).toList());
  }

  /**
   * Returns whether the next rows may change the state, which {@link #isDue} sees only in a file.
   */
  public boolean mustSeal() {
    if (times.isEmpty() || outlook.facts.rows().isEmpty()) {
      return false;
    }
    long latest = times.get(times.size() - 1);
    PointFilter selected = outlook.selections.filterAt(Long.MAX_VALUE);
    return outlook.facts.rows().get().columns().stream()
        .filter(
            column ->
                Arrays.stream(column.times(), 0, column.count()).anyMatch(time -> time <= latest))
        .anyMatch(column -> selected.includes(SeriesInfo.of(column.series()).key()));
  }

  /**
   * Plans the step at an index, if it sends a state. It takes the longest route of the earlier
   * points, so that a state cannot circle in a ring of pipes.
   */
  static Optional<Plan> at(Outlook outlook, long index) {
    return steps(outlook)
        .filter(step -> step.index() == index)
        .findFirst()
        .map(
            step -> {
              PointFilter selected = outlook.selected(index);
              List<Long> times =
                  timesOf(step).stream()
                      .filter(
                          time ->
                              selected.times().contains(time + 1)
                                  || selected.times().contains(time))
                      .toList();
              Route route =
                  earlierFiles(outlook, times)
                      .map(SealedFile::route)
                      .max(Comparator.comparingInt(one -> one.clusters().size()))
                      .orElse(Route.HERE);
              var state = new Plan.State(selected::includes, times);
              return new Plan.Send(
                  outlook.position, index, outlook.image.lastDeletion(), route, state, 0);
            });
  }

  /** Extends the points that a deletion removes at the receiver by the state that it has got. */
  static PointFilter withState(Outlook outlook, PointFilter filter) {
    TimeRange times = filter.times();
    boolean sent = steps(outlook).anyMatch(step -> timesOf(step).contains(times.first() - 1));
    return sent && !times.empty()
        ? new PointFilter(new TimeRange(times.first() - 1, times.last()), filter.series())
        : filter;
  }
}
