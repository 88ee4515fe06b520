package io.sluice.datanode.verify;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.datanode.catalog.Expiry;
import io.sluice.datanode.request.DeletedSeriesRequest;
import io.sluice.datanode.request.DigestRequest;
import io.sluice.datanode.request.QuarantineRequest;
import io.sluice.datanode.request.QuarantinedRange;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.Resend;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.Quarantine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Compares regions with the receiver of a pipe. Calls block, perhaps for hours. Thread-safe. */
public final class PipeVerifier {
  /**
   * Approximate limit of differences found per region; beyond it, only hashes of large cuts are
   * compared.
   */
  static final int DIFFERENCES_MAX = 1_000;

  /** Approximate limit of single rows requested from the receiver per region: 3 MB. */
  private static final long ROWS_ASKED_MAX = 200_000;

  /** Differences are confirmed at this interval, while they can still be told from new writes. */
  private static final long CONFIRM_EVERY_MS = 600_000;

  /** How often a difference is read again while its rows keep changing here. */
  private static final int CONFIRMATIONS_MAX = 3;

  private static final List<PathPattern> ALL = List.of(PathPattern.parse("root.**"));

  private final Receiver.Reaching receivers;
  private final RowsFiles rows;
  private final Expiry expiry;
  private final Supplier<ClusterFeatures> features;
  private final BooleanSupplier freesDelivered;
  private final MonotonicClock clock;

  /**
   * @param rows writes the files that are sent to replace corrupt ones
   * @param expiry expired points are not compared
   * @param freesDelivered whether the cluster may free points that no TTL hides
   */
  public PipeVerifier(
      Receiver.Reaching receivers,
      RowsFiles rows,
      Expiry expiry,
      Supplier<ClusterFeatures> features,
      BooleanSupplier freesDelivered,
      MonotonicClock clock) {
    this.freesDelivered = freesDelivered;
    this.features = features;
    this.receivers = receivers;
    this.rows = rows;
    this.expiry = expiry;
    this.clock = clock;
  }

  /**
   * Compares one region's series, as far as the pipe sends them, with the receiver.
   *
   * @throws StatusException if the pipe is behind, the receiver cannot be reached or cannot
   *     compare, or the region cannot be read
   */
  public RegionReport verify(VerifiedPipe pipe, RegionAccess region, String database)
      throws StatusException {
    return compare(
        pipe.times(),
        pipe,
        region,
        database,
        () -> freesDelivered.getAsBoolean() ? FreedTimes.cutoffsOf(region) : ExpiredPoints.NONE);
  }

  /**
   * The times before which rows are not compared because the sender has freed some. They can
   * advance during a comparison.
   */
  private interface FreedCutoffs {
    ExpiredPoints now() throws StatusException;
  }

  Progress progress(Progress.Feeds feeds) {
    return new Progress(feeds, clock);
  }

  /**
   * Repairs corrupt files of receivers.
   *
   * @param force whether to give up the unreadable rows of a file that the pipe cannot send
   */
  public CorruptFileRepair corruptFileRepair(boolean force, boolean syncDeletions) {
    return new CorruptFileRepair(this, receivers, rows, force, syncDeletions);
  }

  /** The earliest time at which rows of some device are sent and have not expired. */
  long firstTimeMs(long startTimeMs, String database) {
    return Math.max(startTimeMs, expiry.firstShownTime(expiry.ttl(database).longestMs()));
  }

  /** The earliest time from which rows are sent and have not expired for any device. */
  long completeFromMs(long startTimeMs, String database) {
    return Math.max(startTimeMs, expiry.firstShownTime(expiry.ttl(database).shortestMs()));
  }

  /** Like {@link #verify}, for a time range of which the sender may have freed a part. */
  RegionReport within(TimeRange times, VerifiedPipe pipe, RegionAccess region, String database)
      throws StatusException {
    return compare(times, pipe, region, database, () -> ExpiredPoints.NONE);
  }

  private RegionReport compare(
      TimeRange times, VerifiedPipe pipe, RegionAccess region, String database, FreedCutoffs freed)
      throws StatusException {
    receivers.requireUnrestricted(pipe.number());
    Progress progress = progress(pipe.feeds());
    progress.awaitShipped(region);
    if (pipe.scope().revision() > 0) {
      // The pipe may have logged its backfill during the first wait.
      progress.awaitShipped(region);
    }
    PatternSet patterns = pipe.scope().selection().series();
    Predicate<SeriesKey> selected = key -> patterns.matches(key.path());
    List<SeriesKey> leftOut =
        leftOut(pipe.number(), region, progress).stream().filter(selected).toList();
    Set<SeriesKey> without = new HashSet<>(leftOut);
    List<SeriesInfo> series =
        region.ask(new SeriesRequest(ALL)).stream()
            .filter(one -> selected.test(one.key()) && !without.contains(one.key()))
            .toList();
    List<DigestPart> parts = new ArrayList<>(RegionParts.withTypes(series));
    // Deleted series get separate parts, so that their points at the receiver count as extra rows.
    parts.addAll(
        RegionParts.of(region.ask(new DeletedSeriesRequest()).stream().filter(selected).toList()));
    List<RowDifference> differences = new ArrayList<>();
    Set<String> inherited = new HashSet<>();
    int unsettled = 0;
    long rows = 0;
    int compared = 0;
    try (Receiver receiver =
        receivers.reach(
            pipe.number(), region.id(), database, () -> progress.receivers(region.id()))) {
      ReceiverCutoffs cutoffs = new ReceiverCutoffs(receiver);
      while (compared < parts.size()) {
        long confirmAtMs = clock.nowMs() + CONFIRM_EVERY_MS;
        long firstTimeMs =
            Math.max(times.first(), firstTimeMs(pipe.scope().startTimeMs(), database));
        if (firstTimeMs > times.last()) {
          break; // everything has expired
        }
        cutoffs.refresh();
        ExpiredPoints freedBefore = freed.now();
        RegionComparison comparison =
            new RegionComparison(
                query -> region.ask(new DigestRequest(query)),
                receiver,
                DIFFERENCES_MAX - differences.size(),
                ROWS_ASKED_MAX);
        while (compared < parts.size() && clock.nowMs() < confirmAtMs) {
          DigestPart part = parts.get(compared++);
          long firstShownTime =
              Math.max(
                  expiry.firstShownTime(database, part.device()),
                  freedBefore.ofDevice(part.device()));
          TimeRange left =
              cutoffs.unexpired(
                  part.device(),
                  new TimeRange(Math.max(firstTimeMs, firstShownTime), times.last()));
          if (!left.empty()) {
            comparison.compareOwn(part, left, pipe.inheritedBefore());
          }
          pipe.task()
              .report(
                  "%,d of %,d parts of %s compared, %,d rows"
                      .formatted(compared, parts.size(), database, rows + comparison.rows()));
        }
        comparison.finish();
        rows += comparison.rows();
        inherited.addAll(comparison.inherited());
        Outcome outcome =
            confirm(comparison.found(), region, database, receiver, cutoffs, freed, progress);
        differences.addAll(outcome.confirmed());
        unsettled += outcome.unsettled().size();
      }
      return new RegionReport(
          differences,
          series.stream().map(SeriesInfo::device).distinct().count(),
          rows,
          receiver.exchangedBytes(),
          receiver.named(),
          leftOut,
          differences.stream().allMatch(RowDifference::exact),
          (int) receiver.corrupt().stream().filter(pipe::concerns).count(),
          unsettled,
          completeFromMs(Long.MIN_VALUE, database),
          !expiry.ttl(database).uniform(),
          cutoffs.report(),
          inherited.size(),
          limits(times, pipe, region));
    }
  }

  private RegionReport.Limits limits(TimeRange times, VerifiedPipe pipe, RegionAccess region)
      throws StatusException {
    var lost =
        new TimeSet(
            region.ask(new QuarantineRequest(pipe.number())).stream()
                .filter(QuarantinedRange::dropped)
                .map(QuarantinedRange::times)
                .toList());
    TimeSet freed =
        features.get().supports(Feature.DELETION_EFFECTS) ? FreedTimes.of(region) : TimeSet.EMPTY;
    return new RegionReport.Limits(
        times, freed.intersect(times), lost.intersect(times), pipe.inheritedBefore());
  }

  private record Outcome(List<RowDifference> confirmed, List<RowDifference> unsettled) {}

  private Outcome confirm(
      List<RowDifference> found,
      RegionAccess region,
      String database,
      Receiver receiver,
      ReceiverCutoffs cutoffs,
      FreedCutoffs freed,
      Progress progress)
      throws StatusException {
    List<RowDifference> confirmed = new ArrayList<>();
    List<RowDifference> open = found;
    for (int round = 0; round < CONFIRMATIONS_MAX && !open.isEmpty(); round++) {
      // The receiver may have removed the files of rows that expired during the comparison.
      cutoffs.refresh();
      ExpiredPoints freedBefore = freed.now();
      Confirmation confirmation =
          Confirmation.of(
              RowDifference.narrowed(
                  cutoffs.unexpired(open),
                  (device, times) ->
                      times.intersect(new TimeRange(freedBefore.ofDevice(device), Long.MAX_VALUE))),
              query -> region.ask(new DigestRequest(query)),
              receiver);
      progress.awaitShipped(region);
      confirmed.addAll(confirmation.confirmed(device -> expiry.firstShownTime(database, device)));
      open = confirmation.unsettled();
    }
    return new Outcome(confirmed, open);
  }

  /**
   * Compares, then makes the pipe resend the rows that are missing or different at the receiver,
   * and returns once they have arrived. Rows that only the receiver has stay there.
   *
   * @return the differences found before the repair
   * @throws StatusException as {@link #verify}; also if the region's log does not accept the resend
   */
  public RegionReport repair(VerifiedPipe pipe, RegionAccess region, String database)
      throws StatusException {
    // An explicit range also reaches the late rows that the sender still has before its cutoff.
    RegionReport report =
        pipe.isNarrowed()
            ? within(pipe.times(), pipe, region, database)
            : verify(pipe, region, database);
    List<Resend.Part> parts =
        report.differences().stream()
            .filter(RowDifference::repairable)
            .limit(Quarantine.RESEND_PARTS_MAX)
            .map(PipeVerifier::part)
            .distinct()
            .toList();
    if (!parts.isEmpty()) {
      ApplyResult result = region.propose(new LogEntry.SendAgain(pipe.number(), parts)).join();
      if (!(result instanceof ApplyResult.Applied)) {
        throw new StatusException(
            StatusCode.PIPE_ERROR, "cannot resend the rows that differ: " + result);
      }
      progress(pipe.feeds()).awaitShipped(region);
    }
    return report;
  }

  static Resend.Part part(RowDifference difference) {
    TimeRange times = difference.span();
    return new Resend.Part(difference.part().device(), times);
  }

  /**
   * Series that are quarantined or about to rejoin: the receiver does not have all their rows yet.
   */
  private static List<SeriesKey> leftOut(long pipeNumber, RegionAccess region, Progress progress)
      throws StatusException {
    Optional<Progress.Feed> feed = progress.of(region.id());
    long position = feed.map(Progress.Feed::position).orElse(0L);
    return region.ask(new QuarantineRequest(pipeNumber)).stream()
        .map(QuarantinedRange::series)
        .filter(held -> held.held() || held.rejoinIndex() > position)
        .map(held -> held.key())
        .toList();
  }
}
