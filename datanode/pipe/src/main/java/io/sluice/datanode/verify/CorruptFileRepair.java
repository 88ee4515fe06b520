package io.sluice.datanode.verify;

import io.sluice.common.path.PatternSet;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.Resend;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Restores the data of corrupt files at a pipe's receiver: for the time range of each file, sends
 * the rows that the receiver lacks without it. Calls block, perhaps for hours. Thread-safe.
 */
public final class CorruptFileRepair {
  private static final String UNSELECTED =
      "not restored, because it may contain rows that the pipe no longer sends, from an earlier"
          + " prefix or selection. Send them again, or run REPAIR PIPE ... FORCE to give up"
          + " those that are unreadable";

  private final PipeVerifier verifier;
  private final Receiver.Reaching receivers;
  private final RowsFiles rows;
  private final boolean force;
  private final boolean syncDeletions;

  CorruptFileRepair(
      PipeVerifier verifier,
      Receiver.Reaching receivers,
      RowsFiles rows,
      boolean force,
      boolean syncDeletions) {
    this.syncDeletions = syncDeletions;
    this.force = force;
    this.verifier = verifier;
    this.receivers = receivers;
    this.rows = rows;
  }

  /**
   * The result of repairing a file with one region's rows.
   *
   * @param receiver {@code host:port}
   */
  public record Outcome(CorruptFile file, String receiver, Repaired repaired) {}

  /**
   * Sends one region's rows for each of the receiver's corrupt files that overlaps the compared
   * times. A file is repaired once every region that ever contributed to it has done so.
   *
   * @return empty when the receiver has none
   * @throws StatusException saying why it cannot be done, as with {@link PipeVerifier#verify}
   */
  public List<Outcome> repair(VerifiedPipe pipe, RegionAccess region, String database)
      throws StatusException {
    List<Outcome> outcomes = new ArrayList<>();
    Progress progress = verifier.progress(pipe.feeds());
    try (Receiver receiver =
        receivers.reach(
            pipe.number(), region.id(), database, () -> progress.receivers(region.id()))) {
      for (CorruptFile file : receiver.corrupt().stream().filter(pipe::concerns).toList()) {
        boolean unselected = mayHoldUnselectedRows(receiver, file, pipe, database);
        if (unselected && !force) {
          outcomes.add(new Outcome(file, receiver.named(), Repaired.not(UNSELECTED)));
          continue;
        }
        long firstTimeMs = verifier.firstTimeMs(pipe.scope().startTimeMs(), database);
        TimeRange times =
            file.times()
                .intersect(new TimeRange(firstTimeMs, pipe.scope().selection().times().last()));
        long completeFromMs =
            unselected ? Long.MAX_VALUE : completeFrom(file, pipe, region, database);
        Repaired repaired =
            times.empty()
                ? receiver.repair(file, null, completeFromMs, force)
                : one(receiver, file, completeFromMs, times, pipe, region, database);
        outcomes.add(new Outcome(file, receiver.named(), repaired));
      }
    }
    return outcomes;
  }

  /**
   * Returns the time from which the region still has every point that it may have sent into a file.
   */
  private long completeFrom(
      CorruptFile file, VerifiedPipe pipe, RegionAccess region, String database)
      throws StatusException {
    TimeRange freed =
        FreedTimes.withDeletionsOf(
                syncDeletions ? List.of() : pipe.scope().selection().allPatterns(), region)
            .intersect(file.times())
            .span();
    long unexpired = verifier.completeFromMs(pipe.scope().startTimeMs(), database);
    return freed.empty() ? unexpired : Math.max(unexpired, TimeRange.after(freed.last()).first());
  }

  /** A replacement would lack the rows that only an earlier pipe or selection included. */
  private static boolean mayHoldUnselectedRows(
      Receiver receiver, CorruptFile file, VerifiedPipe pipe, String database)
      throws StatusException {
    if (!pipe.scope().selection().times().contains(file.times())) {
      return true;
    }
    OptionalLong unselected = receiver.unselectedSeries(file, pipe.scope());
    return unselected.isPresent()
        ? unselected.getAsLong() > 0
        : pipe.number() > 1 || wasNarrowed(file, pipe.scope(), database);
  }

  private static boolean wasNarrowed(CorruptFile file, PipeScope scope, String database) {
    PipeSelection current = scope.selection();
    return scope.formerSelections().stream()
        .filter(
            former -> former.overlapsDatabase(database) && former.times().overlaps(file.times()))
        .anyMatch(
            former ->
                !current.times().contains(former.times().intersect(file.times()))
                    || !current.includesSeriesOf(former, database));
  }

  private Repaired one(
      Receiver receiver,
      CorruptFile file,
      long firstTimeMs,
      TimeRange times,
      VerifiedPipe pipe,
      RegionAccess region,
      String database)
      throws StatusException {
    RegionReport report = verifier.within(times, pipe, region, database);
    List<Resend.Part> parts =
        report.differences().stream()
            .filter(RowDifference::repairable)
            .map(PipeVerifier::part)
            .map(part -> new Resend.Part(part.device(), part.times().intersect(times)))
            .distinct()
            .toList();
    PatternSet selected = pipe.scope().selection().series();
    Set<SeriesKey> leftOut = new HashSet<>(report.leftOut());
    Predicate<SeriesKey> sent = key -> selected.matches(key.path()) && !leftOut.contains(key);
    try (RowsFiles.Written written =
        parts.isEmpty() ? null : rows.write(region, parts, sent).orElse(null)) {
      return receiver.repair(
          file, written, leftOut.isEmpty() ? firstTimeMs : Long.MAX_VALUE, force);
    } catch (IOException e) {
      throw new StatusException(
          StatusCode.PIPE_ERROR, "cannot prepare the rows for sending: " + e.getMessage(), e);
    }
  }
}
