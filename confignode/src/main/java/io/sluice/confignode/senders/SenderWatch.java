package io.sluice.confignode.senders;

import io.sluice.common.path.PathPattern;
import io.sluice.common.pipe.FindingConverter;
import io.sluice.common.problem.Durations;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderState;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.manage.Directive;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderHistory;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.core.problem.Arrivals;
import io.sluice.confignode.core.problem.BacklogTrend;
import io.sluice.confignode.core.problem.CollectorHours;
import io.sluice.confignode.core.problem.ContactTime;
import io.sluice.confignode.core.problem.DeviceProblems;
import io.sluice.confignode.core.problem.DeviceRoster;
import io.sluice.confignode.core.problem.Expectations;
import io.sluice.confignode.core.problem.Survey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Derives the problems of one row of the table from its contacts. Not thread-safe. */
final class SenderWatch {
  private static final String EVERYTHING = "root.**";
  private static final Set<ProblemCode> PAUSES =
      Set.of(
          ProblemCode.SCHEDULED_PAUSE,
          ProblemCode.PAUSED,
          ProblemCode.BUDGET_USED,
          ProblemCode.UNCONFIRMED_COPY);

  private final String sender;
  private final BacklogTrend trend = new BacklogTrend();
  private final DeviceRoster roster;
  private final DeviceProblems devices;
  private final CollectorHours collectors;
  private Arrivals arrivals = new Arrivals();
  private ContactTime time = ContactTime.NONE;

  /** False after a heartbeat without a report of devices, as from a sender that was rolled back. */
  private boolean reportsDevices = true;

  private List<Finding> findings = List.of();
  private ContactTime.Phase phase = ContactTime.Phase.EXCUSED;
  private int summarySeconds;

  /** Null before the first survey. */
  private String selection;

  /** Null while the restored flow already accounts for them. */
  private Summaries expected = new Summaries(EVERYTHING, 0);

  /** A pipe with a selection may send nothing but the results of continuous queries. */
  private record Summaries(String selection, int seconds) {
    boolean areSelected() {
      return seconds > 0 && !selection.equals(EVERYTHING);
    }
  }

  /** Takes the key of the row. */
  SenderWatch(String sender) {
    this.sender = sender;
    this.roster = new DeviceRoster(sender);
    this.devices = new DeviceProblems(roster);
    this.collectors = new CollectorHours(roster);
  }

  /** Follows {@link #contact}; {@code database} is null if it is not known. */
  void pointsArrived(String database, long epochMs, long limitMsMin) {
    arrivals.arrived(database, epochMs, limitMsMin);
  }

  void restore(ProblemMemo.Flow stored, long lastDataMs) {
    // The time of a stopped database is not stored.
    arrivals.restore(stored, stored.stopped() && !stored.database().isEmpty() ? 0 : lastDataMs);
    if (stored.database().isEmpty()) {
      trend.restore(stored.stalled());
      expected = null;
    }
  }

  /** Expects what a replaced cluster, or an earlier pipe of the same cluster, has delivered. */
  void succeed(SenderWatch predecessor, boolean sameCluster, long epochMs, long limitMsMin) {
    ProblemMemo.Devices known = predecessor.roster.memo();
    if (known.devices() > 0 && sameCluster) {
      roster.restore(known);
    } else if (known.devices() > 0) {
      roster.takeOver(known, epochMs);
    } else if (!sameCluster) {
      predecessor.arrivals.memos(sender, false, limitMsMin).stream()
          .map(
              flow ->
                  new ProblemMemo.Flow(sender, flow.database(), flow.usualPauseMs(), false, false))
          .forEach(flow -> restore(flow, epochMs));
    }
  }

  DeviceRoster roster() {
    return roster;
  }

  List<DeviceProblems.Row> deviceRows(Expectations latest, boolean heard, long epochMs) {
    return devices.rows(latest, heard && reportsDevices, epochMs);
  }

  /** Runs RETIRE DEVICE, and returns whether it has concerned this sender. */
  boolean retire(List<PathPattern> patterns, PathPrefix prefix) {
    if (roster.retire(patterns, prefix)) {
      arrivals = new Arrivals();
      return true;
    }
    return arrivals.retire(patterns);
  }

  private boolean listsDevices() {
    return reportsDevices && roster.memo().devices() > 0;
  }

  /** While the devices of a sender are watched, the arrivals add only the fate of its summaries. */
  private boolean needsArrivals() {
    return !listsDevices() || expected == null || expected.areSelected();
  }

  /** Takes the latest heartbeat of each of the sender's DataNodes, which the row summarizes. */
  void heartbeats(List<SenderContact> heartbeats, Sender row, long lagMsMax) {
    boolean behind = row.state() == Sender.State.BEHIND;
    Sender.Backlog backlog = row.activity().backlog();
    boolean late = behind && backlog != null && backlog.seconds() * 1_000 > lagMsMax;
    findings =
        Finding.distinct(heartbeats.stream().flatMap(heartbeat -> findingsOf(heartbeat).stream()));
    summarySeconds = heartbeats.stream().mapToInt(SenderContact::getSummarySeconds).max().orElse(0);
    reportsDevices = heartbeats.stream().anyMatch(SenderContact::isSetDevices);
    if (findings.stream().anyMatch(finding -> PAUSES.contains(finding.code()))) {
      phase = ContactTime.Phase.EXCUSED;
    } else if (late || (behind && routine().findAny().isPresent())) {
      phase = ContactTime.Phase.LAGGING;
    } else if (backlog != null || phase != ContactTime.Phase.LAGGING) {
      // A sender that has restarted does not know its backlog at first.
      phase = ContactTime.Phase.CURRENT;
    }
  }

  /** Senders before 0.5.0 have only a text. */
  private static List<Finding> findingsOf(SenderContact heartbeat) {
    if (heartbeat.isSetFindings()
        || heartbeat.getCause().isEmpty()
        || heartbeat.getState() == SenderState.REFUSED) {
      return FindingConverter.fromWire(heartbeat.getFindings());
    }
    return ReleasedCauses.parse(heartbeat.getCause());
  }

  private Stream<Finding> routine() {
    return findings.stream().filter(finding -> finding.code().isRoutine());
  }

  void contact(Sender row, ClockReading at, long gapMsMax) {
    boolean sends = row.status() == Pipe.Status.RUNNING && !row.state().isOutage();
    time = time.next(sends ? phase : ContactTime.Phase.EXCUSED, at.monotonicMs(), gapMsMax);
    trend.contact(time, row.activity().backlog());
    boolean due = needsArrivals() && (!listsDevices() || roster.memo().quiet() == 0);
    arrivals.contact(time, due, at.epochMs());
  }

  /**
   * Adds the row's problems.
   *
   * @param current whether the latest heartbeats still describe the sender
   * @param databaseOf returns the database that has a path of this cluster
   */
  void survey(
      Survey survey,
      Subject edge,
      Sender row,
      SenderHistory history,
      boolean current,
      Expectations latest,
      Function<String, Optional<String>> databaseOf) {
    if (row.status() == Pipe.Status.DROP) {
      survey.add(edge, new Finding(ProblemCode.PIPE_STOPPED, row.cause()));
      return;
    }
    followSelection(history);
    long limitMs = time.atLeastTwoContacts(latest.limitMsMin());
    if (listsDevices()) {
      devices.survey(survey, edge, latest, databaseOf);
    }
    if (roster.isFull()) {
      survey.add(
          edge,
          new Finding(ProblemCode.WATCH_LIMIT, "the receiver has no room for further devices"));
    }
    if (needsArrivals()) {
      // A device that stops is reported with the next heartbeat, and explains the arrivals.
      arrivals.survey(survey, edge, latest, limitMs + (listsDevices() ? 2 * time.gapMsMax() : 0));
    }
    trend.judge(limitMs);
    addProblems(survey, edge, row);
    if (current) {
      addFindings(survey, edge, row.activity(), latest);
    } else {
      survey.unknown(
          edge, ProblemCode.Origin.PIPE, ProblemCode.Origin.NODE, ProblemCode.Origin.CLUSTER);
    }
  }

  /** Returns what the next leader needs. */
  List<ProblemMemo> memos(long limitMsMin) {
    List<ProblemMemo> memos =
        new ArrayList<>(arrivals.memos(sender, trend.isStalled(), limitMsMin));
    if (!roster.memo().nodes().isEmpty() || roster.memo().devices() > 0) {
      memos.add(roster.memo());
    }
    return memos;
  }

  private void followSelection(SenderHistory history) {
    var summaries =
        new Summaries(
            history
                .status()
                .map(status -> status.settings().get(Directive.Setting.SELECTION))
                .orElse(EVERYTHING),
            summarySeconds);
    if (selection != null && !selection.equals(summaries.selection())) {
      arrivals.forgetDatabases();
    }
    selection = summaries.selection();
    // A sender that has just started does not know its continuous queries yet.
    if (summarySeconds > 0) {
      if (expected != null && !summaries.equals(expected) && summaries.areSelected()) {
        arrivals.expect(summarySeconds * 1_000L);
      }
      expected = summaries;
    } else if (expected == null && phase != ContactTime.Phase.EXCUSED) {
      expected = summaries;
    }
  }

  private void addProblems(Survey survey, Subject edge, Sender row) {
    if (row.status() == Pipe.Status.STOP) {
      survey.add(
          edge,
          new Finding(
              ProblemCode.PIPE_STOPPED,
              "the pipe %s is stopped at the sender".formatted(row.profile().pipe())));
      survey.unknown(edge, ProblemCode.Origin.PIPE);
    }
    Sender.Activity activity = row.activity();
    if (row.state() == Sender.State.SILENT) {
      survey.add(edge, new Finding(ProblemCode.SILENT, row.cause()), activity.lastContactMs());
    } else if (row.state() == Sender.State.REFUSED) {
      survey.add(edge, new Finding(ProblemCode.REFUSED, row.cause()));
    }
    if (trend.isStalled()) {
      long lagMs = activity.backlog() == null ? 0 : activity.backlog().seconds() * 1_000;
      String cause =
          routine()
              .filter(finding -> finding.code() != ProblemCode.BACKLOG)
              .findFirst()
              .map(finding -> ": " + finding.text())
              .orElse("");
      survey.add(
          edge,
          new Finding(
              ProblemCode.BACKLOG,
              "the pipe is %s behind and was not catching up%s"
                  .formatted(Durations.roughly(lagMs), cause)),
          survey.epochMs() - lagMs);
    }
  }

  private void addFindings(
      Survey survey, Subject edge, Sender.Activity activity, Expectations latest) {
    // At a new edge, even the first run of a query may find no rows to summarize.
    boolean awaitsSummaries =
        activity.lastDataMs() == 0
            && survey.epochMs() - activity.firstContactMs() < 2_000L * summarySeconds;
    for (Finding finding : findings) {
      if (collectors.excuse(finding.code(), latest, survey.epochMs())) {
        survey.addIfStanding(edge, finding);
      } else if (isTakenOver(finding.code())
          && !(awaitsSummaries && finding.code() == ProblemCode.SELECTION)) {
        survey.add(edge, finding);
      }
    }
  }

  /** The others are shown by the row's state or by the verdict on its flow. */
  private static boolean isTakenOver(ProblemCode code) {
    return code.origin() != ProblemCode.Origin.OBSERVER
        && code != ProblemCode.DATABASE
        && !code.isRoutine();
  }
}
