package io.sluice.confignode.senders;

import io.sluice.common.pipe.FindingConverter;
import io.sluice.common.problem.Durations;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderState;
import io.sluice.common.sync.manage.Directive;
import io.sluice.confignode.core.metadata.Pipe;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Sender;
import io.sluice.confignode.core.metadata.SenderHistory;
import io.sluice.confignode.core.metadata.Subject;
import io.sluice.confignode.core.problem.DataFlow;
import io.sluice.confignode.core.problem.DatabaseFlows;
import io.sluice.confignode.core.problem.Survey;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Derives the problems of one row of the table from its contacts. Not thread-safe. */
final class SenderWatch {
  private static final String EVERYTHING = "root.**";
  private static final Set<ProblemCode> PAUSES =
      Set.of(ProblemCode.SCHEDULED_PAUSE, ProblemCode.PAUSED, ProblemCode.BUDGET_USED);

  private final DataFlow flow = new DataFlow();
  private final DatabaseFlows databases = new DatabaseFlows();
  private List<Finding> findings = List.of();
  private DataFlow.Phase phase = DataFlow.Phase.EXCUSED;
  private int summarySeconds;

  /** Null before the first survey. */
  private String selection;

  /** Null while the restored flow already accounts for them. */
  private Summaries expected = new Summaries(EVERYTHING, 0);

  /** A pipe with a selection may send nothing but the results of continuous queries. */
  private record Summaries(String selection, int seconds) {}

  /** Follows {@link #contact}; {@code database} is null if it is not known. */
  void pointsArrived(String database, long epochMs) {
    flow.pointsArrived();
    if (database != null) {
      databases.pointsArrived(database, epochMs);
    }
  }

  void restore(ProblemMemo.Flow stored) {
    if (stored.database().isEmpty()) {
      flow.restore(stored);
      expected = null;
    } else {
      databases.restore(stored);
    }
  }

  /** Takes the latest heartbeat of each of the sender's DataNodes, which the row summarizes. */
  void heartbeats(List<SenderContact> heartbeats, Sender row, long lagMsMax) {
    boolean behind = row.state() == Sender.State.BEHIND;
    Sender.Backlog backlog = row.activity().backlog();
    boolean late = behind && backlog != null && backlog.seconds() * 1_000 > lagMsMax;
    findings =
        Finding.distinct(heartbeats.stream().flatMap(heartbeat -> findingsOf(heartbeat).stream()));
    summarySeconds = heartbeats.stream().mapToInt(SenderContact::getSummarySeconds).max().orElse(0);
    if (findings.stream().anyMatch(finding -> PAUSES.contains(finding.code()))) {
      phase = DataFlow.Phase.EXCUSED;
    } else if (late || (behind && routine().findAny().isPresent())) {
      phase = DataFlow.Phase.LAGGING;
    } else if (backlog != null || phase != DataFlow.Phase.LAGGING) {
      // A sender that has restarted does not know its backlog at first.
      phase = DataFlow.Phase.CURRENT;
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

  void contact(Sender row, long nowMs, long gapMsMax) {
    boolean sends = row.status() == Pipe.Status.RUNNING && !row.state().isOutage();
    DataFlow.Phase effective = sends ? phase : DataFlow.Phase.EXCUSED;
    databases.contact(effective, nowMs, gapMsMax);
    flow.contact(effective, row.activity().backlog(), nowMs, gapMsMax);
  }

  /**
   * Adds the row's problems, and returns what the next leader needs.
   *
   * @param current whether the latest heartbeats still describe the sender
   */
  List<ProblemMemo.Flow> survey(
      Survey survey,
      Subject edge,
      Sender row,
      SenderHistory history,
      boolean current,
      long pauseMsMax) {
    if (row.status() == Pipe.Status.DROP) {
      survey.add(edge, new Finding(ProblemCode.PIPE_STOPPED, row.cause()));
      return List.of();
    }
    followSelection(history);
    ProblemMemo.Flow verdict = flow.judge(row.key(), "", pauseMsMax);
    addProblems(survey, edge, row, verdict, current);
    return Stream.concat(
            Stream.of(verdict), databases.survey(survey, edge, row.key(), pauseMsMax).stream())
        .filter(memo -> memo.usualPauseMs() > 0 || memo.stalled())
        .toList();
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
      databases.clear();
    }
    selection = summaries.selection();
    // A sender that has just started does not know its continuous queries yet.
    if (summarySeconds > 0) {
      if (expected != null
          && !summaries.equals(expected)
          && !summaries.selection().equals(EVERYTHING)) {
        flow.expect(summarySeconds * 1_000L);
      }
      expected = summaries;
    } else if (expected == null && phase != DataFlow.Phase.EXCUSED) {
      expected = summaries;
    }
  }

  private void addProblems(
      Survey survey, Subject edge, Sender row, ProblemMemo.Flow verdict, boolean current) {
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
    if (verdict.stopped()) {
      survey.add(
          edge,
          new Finding(
              ProblemCode.DATA_STOPPED, "points used to arrive regularly, and have stopped"),
          activity.lastDataMs());
    }
    if (verdict.stalled()) {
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
    if (current) {
      // At a new edge, even the first run of a query may find no rows to summarize.
      boolean awaitsSummaries =
          activity.lastDataMs() == 0
              && survey.epochMs() - activity.firstContactMs() < 2_000L * summarySeconds;
      findings.stream()
          .filter(finding -> !awaitsSummaries || finding.code() != ProblemCode.SELECTION)
          .filter(finding -> isTakenOver(finding.code()))
          .forEach(finding -> survey.add(edge, finding));
    } else {
      survey.unknown(
          edge, ProblemCode.Origin.PIPE, ProblemCode.Origin.NODE, ProblemCode.Origin.CLUSTER);
    }
  }

  /** The others are shown by the row's state or by the verdict on its flow. */
  private static boolean isTakenOver(ProblemCode code) {
    return code.origin() != ProblemCode.Origin.OBSERVER
        && code != ProblemCode.DATABASE
        && !code.isRoutine();
  }
}
