package io.sluice.datanode.statement.pipe;

import io.sluice.common.config.HostPort;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.FeedDetails;
import io.sluice.common.rpc.PipeDetail;
import io.sluice.common.rpc.PipeDetailsResp;
import io.sluice.common.rpc.PipeHealth;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeProblem;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.task.TaskProgress;
import io.sluice.datanode.verify.CorruptFileRepair;
import io.sluice.datanode.verify.PipeVerifier;
import io.sluice.datanode.verify.Progress;
import io.sluice.datanode.verify.ReceiverExpiry;
import io.sluice.datanode.verify.RegionReport;
import io.sluice.datanode.verify.RowDifference;
import io.sluice.datanode.verify.VerifiedPipe;
import io.sluice.storage.point.SeriesKey;
import java.time.ZoneId;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.tsfile.enums.TSDataType;

/**
 * Executes VERIFY PIPE and REPAIR PIPE, region by region. The answer has a row for each difference,
 * and one for each region with the amount of compared data. Thread-safe.
 */
public final class PipeVerification {
  /** Limit of names in a note; further ones are counted. */
  private static final int NAMES_MAX = 5;

  private static final long CONNECT_MS_MAX = 30_000;
  private static final long POLL_MS = 200;

  private static final String NOTHING_COMPARED =
      "nothing compared: the pipe selects no database, so the receiver was not contacted";

  private final PipeRegions regions;
  private final PipeVerifier verifier;

  public PipeVerification(PipeRegions regions, PipeVerifier verifier) {
    this.regions = regions;
    this.verifier = verifier;
  }

  public StatementResult.Rows verify(String name, TimeRange times, ZoneId zone, TaskProgress task)
      throws StatusException {
    return table(
        name,
        regions.timeBase(zone),
        task,
        (pipe, region, database) -> verifier.verify(pipe.within(times), region, database),
        difference -> "");
  }

  /**
   * If the receiver has corrupt files, only those are repaired, and nothing else is sent again. The
   * repaired files keep their place in the order of writing, so that later writes and deletions by
   * the receiver's own clients stay valid.
   */
  public StatementResult.Rows repair(
      String name, boolean force, TimeRange times, ZoneId zone, TaskProgress task)
      throws StatusException {
    PipeDetailsResp pipe = running(name);
    ResultTable corrupt = table();
    for (PipeDetail detail : regions(pipe)) {
      for (CorruptFileRepair.Outcome outcome :
          on(pipe, detail, task, corruptFileRepair(pipe, force, TimeRange.ALL))) {
        corrupt.row(corruptRow(detail, outcome, regions.timeBase(zone)));
      }
    }
    if (!corrupt.empty()) {
      return corrupt.result();
    }
    return table(
        name,
        regions.timeBase(zone),
        task,
        (all, region, database) -> verifier.repair(all.within(times), region, database),
        PipeVerification::repaired);
  }

  /** Waits a while for all feeds to connect, so that their positions are those of the receiver. */
  void awaitConnected(String name) throws StatusException {
    Backoff backoff = Backoff.within(MonotonicClock.SYSTEM, CONNECT_MS_MAX, POLL_MS);
    do {
      backoff.pause(e -> new StatusException(StatusCode.PIPE_ERROR, "This node is closing.", e));
    } while (!backoff.expired()
        && running(name).getDetails().stream()
            .anyMatch(detail -> detail.isSetFeed() && !detail.getFeed().isConnected()));
  }

  /**
   * Runs VERIFY PIPE for a receiver's request.
   *
   * @param repair whether to first repair the receiver's corrupt files or, if it has none, to send
   *     what differs
   */
  ComparisonSummary compare(String name, boolean repair, TimeRange times, TaskProgress task)
      throws StatusException {
    // Only the last region's answer for a file is final.
    Map<CorruptFile, Repaired> corrupt = new LinkedHashMap<>();
    if (repair) {
      reports(name, task, corruptFileRepair(running(name), false, times))
          .values()
          .forEach(outcomes -> outcomes.forEach(one -> corrupt.put(one.file(), one.repaired())));
    }
    List<RegionReport> repaired =
        repair && corrupt.isEmpty()
            ? List.copyOf(reports(name, task, ownRows(name, times, verifier::repair)).values())
            : List.of();
    return new ComparisonSummary(
        List.copyOf(corrupt.values()),
        repaired,
        List.copyOf(reports(name, task, ownRows(name, times, verifier::verify)).values()),
        regions.precision());
  }

  /**
   * Omits the history of a replaced box. If the pipe sends deletions, an old extra row may be one
   * that it has failed to delete.
   */
  private Work<RegionReport> ownRows(String name, TimeRange times, Work<RegionReport> work)
      throws StatusException {
    PipeInfo info = running(name).getPipe();
    long inheritedBefore =
        info.isSyncDeletions() ? Long.MIN_VALUE : regions.precision().fromMs(info.getCreatedAtMs());
    return (pipe, region, database) ->
        work.on(pipe.within(times).inheriting(inheritedBefore), region, database);
  }

  private Work<List<CorruptFileRepair.Outcome>> corruptFileRepair(
      PipeDetailsResp details, boolean force, TimeRange times) {
    CorruptFileRepair files =
        verifier.corruptFileRepair(force, details.getPipe().isSyncDeletions());
    return (pipe, region, database) -> files.repair(pipe.within(times), region, database);
  }

  private static Object[] corruptRow(
      PipeDetail detail, CorruptFileRepair.Outcome outcome, TimeBase base) {
    CorruptFile file = outcome.file();
    return new Object[] {
      detail.getRegion(),
      null,
      base.shown(file.times().first()),
      base.shown(file.times().last()),
      null,
      null,
      null,
      "corrupt file of %,d bytes at %s: %s"
          .formatted(file.lengthBytes(), outcome.receiver(), outcome.repaired().text())
    };
  }

  /** The work on one region. */
  private interface Work<T> {
    T on(VerifiedPipe pipe, RegionAccess region, String database) throws StatusException;
  }

  private StatementResult.Rows table(
      String name,
      TimeBase base,
      TaskProgress task,
      Work<RegionReport> work,
      Function<RowDifference, String> outcome)
      throws StatusException {
    Map<PipeDetail, RegionReport> reports = reports(name, task, work);
    ResultTable table = table();
    if (reports.isEmpty()) {
      table.row(null, null, null, null, null, null, null, NOTHING_COMPARED);
    }
    reports.forEach(
        (detail, report) -> {
          for (RowDifference difference : report.differences()) {
            table.row(row(detail, difference, outcome.apply(difference), base));
          }
          table.row(detail.getRegion(), null, null, null, null, null, null, summary(report, base));
        });
    return table.result();
  }

  private <T> Map<PipeDetail, T> reports(String name, TaskProgress task, Work<T> work)
      throws StatusException {
    PipeDetailsResp pipe = running(name);
    Collection<PipeDetail> regions = regions(pipe);
    if (regions.isEmpty()) {
      requireAccepted(pipe);
    }
    Map<PipeDetail, T> reports = new LinkedHashMap<>();
    for (PipeDetail detail : regions) {
      String before = "%d of %d regions done; ".formatted(reports.size(), regions.size());
      reports.put(detail, on(pipe, detail, now -> task.report(before + now), work));
    }
    task.report("%d of %d regions done".formatted(reports.size(), regions.size()));
    return reports;
  }

  /** Without a region, only the heartbeats show that the receiver refuses the pipe. */
  private static void requireAccepted(PipeDetailsResp pipe) throws StatusException {
    for (PipeProblem problem : pipe.isSetProblems() ? pipe.getProblems() : List.<PipeProblem>of()) {
      if (problem.getHealth() == PipeHealth.ERROR) {
        throw new StatusException(
            StatusCode.PIPE_ERROR,
            "Cannot verify pipe %s. %s".formatted(pipe.getPipe().getName(), problem.getCause()));
      }
    }
  }

  /** One entry for each region, since two nodes may report it while its leader changes. */
  private static Collection<PipeDetail> regions(PipeDetailsResp pipe) {
    Map<Integer, PipeDetail> regions = new TreeMap<>();
    pipe.getDetails().forEach(detail -> regions.putIfAbsent(detail.getRegion(), detail));
    return regions.values();
  }

  private PipeDetailsResp running(String name) throws StatusException {
    PipeDetailsResp pipe = regions.pipe(name);
    if (pipe.getPipe().getStatus() != PipeStatus.RUNNING) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "Cannot verify pipe %s because its status is %s. Run START PIPE first."
              .formatted(name, pipe.getPipe().getStatus()));
    }
    return pipe;
  }

  private <T> T on(PipeDetailsResp answer, PipeDetail detail, TaskProgress task, Work<T> work)
      throws StatusException {
    PipeInfo pipe = answer.getPipe();
    try {
      return work.on(
          new VerifiedPipe(
              pipe.getNumber(), PipeScopeConverter.of(pipe), region -> feed(pipe, region), task),
          regions.access(detail),
          detail.getDatabase());
    } catch (StatusException e) {
      throw new StatusException(
          e.code(),
          "Region %d of %s cannot be compared: %s"
              .formatted(detail.getRegion(), detail.getDatabase(), e.getMessage()),
          e);
    }
  }

  private Optional<Progress.Feed> feed(PipeInfo pipe, UUID region) throws StatusException {
    PipeDetailsResp now = regions.pipe(pipe.getName());
    if (!Objects.equals(now.getPipe().getScope(), pipe.getScope())) {
      throw new StatusException(
          StatusCode.PIPE_ERROR, "the pipe's selection has changed. Run the statement again.");
    }
    return now.getDetails().stream()
        .filter(PipeDetail::isSetFeed)
        .map(PipeDetail::getFeed)
        .filter(feed -> feed.getRegion().equals(region.toString()))
        .map(PipeVerification::feed)
        .max(Comparator.comparingLong(Progress.Feed::position));
  }

  private static Progress.Feed feed(FeedDetails feed) {
    return new Progress.Feed(
        feed.getPosition(),
        new HostPort(feed.getReceiver().getHost(), feed.getReceiver().getPort()),
        feed.getHealth() == PipeHealth.NORMAL ? "" : feed.getCause(),
        feed.getBytesPerSecond());
  }

  private static ResultTable table() {
    return new ResultTable()
        .columns(TSDataType.INT32, "Region")
        .text("Device", "From", "To")
        .columns(TSDataType.INT64, "Missing", "Changed", "Extra")
        .text("Note");
  }

  private static String repaired(RowDifference difference) {
    String extra = difference.extra() > 0 ? "extra rows stay at the receiver" : "";
    if (!difference.repairable()) {
      return extra;
    }
    return extra.isEmpty() ? "sent again" : "sent again; " + extra;
  }

  private static Object[] row(
      PipeDetail detail, RowDifference difference, String outcome, TimeBase base) {
    String coarse = difference.exact() ? "" : "at least; not compared row by row";
    String note =
        outcome.isEmpty() || coarse.isEmpty() ? outcome + coarse : outcome + "; " + coarse;
    return new Object[] {
      detail.getRegion(),
      difference.part().device(),
      base.shown(difference.span().first()),
      difference.span().last() == Long.MAX_VALUE ? null : base.shown(difference.span().last()),
      difference.missing(),
      difference.changed(),
      difference.extra(),
      note.isEmpty() ? null : note
    };
  }

  static String summary(RegionReport report, TimeBase base) {
    StringBuilder text = new StringBuilder();
    int differences = report.differences().size();
    String verdict = differences == 0 ? "incomplete" : differences + " difference(s)";
    text.append(report.equal() ? "equal" : verdict)
        .append(
            ": %,d rows of %,d devices compared with %s, %,d bytes exchanged"
                .formatted(
                    report.rows(), report.devices(), report.receiver(), report.exchangedBytes()));
    if (report.differences().stream().anyMatch(difference -> difference.extra() > 0)) {
      text.append("; ").append(ComparisonSummary.EXTRA_ROWS);
    }
    if (!report.leftOut().isEmpty()) {
      text.append("; held back and not compared: ").append(names(report.leftOut()));
    }
    if (report.corruptFiles() > 0) {
      text.append("; the receiver has ")
          .append(report.corruptFiles())
          .append(
              " corrupt file(s), whose rows count as missing: REPAIR PIPE brings them back if this node still has them");
    }
    if (report.unsettled() > 0) {
      text.append("; ")
          .append(report.unsettled())
          .append(" run(s) of rows kept changing and were not compared: run VERIFY PIPE again");
    }
    if (report.firstShownTime() != Long.MIN_VALUE) {
      text.append("; rows before ")
          .append(base.shown(report.firstShownTime()))
          .append(" have expired here and were not compared")
          .append(report.ttlVaries() ? ", except on devices with a longer TTL" : "");
    }
    text.append(receiverExpiry(report, base));
    TimeSet others =
        report
            .uncompared()
            .minus(
                TimeSet.of(
                    TimeRange.before(
                        Math.max(
                            report.firstShownTime(), report.receiverExpiry().firstShownTime()))));
    text.append(ComparisonSummary.caveats(others, report.limits().lost(), base::shown));
    if (!report.exact()) {
      text.append("; so much differs that not all of it was compared row by row");
    }
    return text.toString();
  }

  private static String receiverExpiry(RegionReport report, TimeBase base) {
    ReceiverExpiry expiry = report.receiverExpiry();
    if (!expiry.known() && report.differences().stream().anyMatch(RowDifference::repairable)) {
      return "; missing rows may have expired at the receiver, which is older than version 0.4.0"
          + " and does not report its TTL";
    }
    if (expiry.firstShownTime() == Long.MIN_VALUE) {
      return "";
    }
    return "; rows before %s have expired at the receiver and were not compared%s"
        .formatted(
            base.shown(expiry.firstShownTime()),
            expiry.varies() ? ", except on devices with a longer TTL there" : "");
  }

  private static String names(List<SeriesKey> keys) {
    String first =
        keys.stream().limit(NAMES_MAX).map(SeriesKey::path).collect(Collectors.joining(", "));
    int more = keys.size() - NAMES_MAX;
    return more > 0 ? first + " and " + more + " more" : first;
  }
}
