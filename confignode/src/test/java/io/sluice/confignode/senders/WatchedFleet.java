package io.sluice.confignode.senders;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.feature.Feature;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.problem.WebhookFormat;
import io.sluice.common.rpc.FindingInfo;
import io.sluice.common.rpc.PipeStatus;
import io.sluice.common.rpc.SenderBacklog;
import io.sluice.common.rpc.SenderContact;
import io.sluice.common.rpc.SenderPeer;
import io.sluice.common.rpc.SenderPipe;
import io.sluice.common.rpc.SenderState;
import io.sluice.common.rpc.SendersReport;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.common.value.Fields;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.ProblemCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Webhook;
import io.sluice.confignode.core.problem.Outbox;
import io.sluice.confignode.core.problem.ProblemTracker;
import io.sluice.confignode.core.problem.Survey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Edges, a leader and one webhook on a simulated clock that advances in seconds. */
final class WatchedFleet {
  private static final Webhook HOOK =
      new Webhook("w", WebhookFormat.JSON, "", "", ProblemCode.Severity.WARNING, 35_000, 1);

  final List<Edge> edges;
  boolean webhookAnswers = true;
  Predicate<Problem> silenced = problem -> false;

  private long nowMs = 1_000_000_000;
  private ClusterImage image =
      ClusterImage.EMPTY.replay(
          List.of(new MetadataRecord.FeatureLevelSet(Feature.PROBLEMS.level())));
  private SenderMonitor senders;
  private ProblemTracker tracker;
  private Outbox outbox;

  final class Edge {
    final int number;
    boolean online = true;
    PipeStatus status = PipeStatus.RUNNING;

    /** Between two arrivals of points; 0 for none. */
    int pauseSeconds = 1;

    List<String> databases = List.of("root.a", "root.b");
    int summarySeconds;
    String selection = "root.**";
    long lagSeconds;
    int lagGrowth;
    Set<ProblemCode> problems = Set.of();

    Edge(int number) {
      this.number = number;
    }

    private void addContacts(List<SenderContact> contacts) {
      long second = nowMs / 1_000 + 13L * number;
      lagSeconds = Math.max(0, lagSeconds + lagGrowth);
      if (online && second % 30 == 0) {
        var report =
            new SenderStatus(
                "", Map.of(Directive.Setting.SELECTION, selection), Outcomes.NONE, 0, 0);
        contacts.add(
            contact(30)
                .setState(lagSeconds > 100 ? SenderState.BEHIND : SenderState.ONLINE)
                .setCause("")
                .setBacklog(new SenderBacklog(0, 0, lagSeconds))
                .setSummarySeconds(summarySeconds)
                .setReport(Fields.encode(out -> ManagementBytes.write(out, report)))
                .setFindings(
                    problems.stream().map(code -> new FindingInfo(code.name(), "text")).toList()));
      }
      if (online
          && status == PipeStatus.RUNNING
          && pauseSeconds > 0
          && second % pauseSeconds == 0) {
        databases.forEach(name -> contacts.add(contact(0).setDataAtMs(nowMs).setDatabase(name)));
      }
    }

    private SenderContact contact(int heartbeatSeconds) {
      return new SenderContact(
              number + "/" + heartbeatSeconds,
              new SenderPipe(
                  new UUID(0, number).toString(), "site" + number, "p", 1, 5, "", heartbeatSeconds),
              new SenderPeer("10.0.0.1", "", "", ""),
              status,
              true)
          .setHeardAtMs(nowMs);
    }
  }

  WatchedFleet(int size) {
    edges = IntStream.range(0, size).mapToObj(Edge::new).toList();
    changeLeader();
  }

  /** Forgets everything that is not stored. */
  void changeLeader() {
    senders =
        new SenderMonitor(
            () -> image, this::decide, new SimpleMeterRegistry(), () -> nowMs, () -> nowMs);
    tracker = new ProblemTracker(image.problems().memos(Problem.class), nowMs);
    outbox = new Outbox(HOOK, image.problems().memos(ProblemMemo.Notice.class), nowMs);
  }

  private CompletableFuture<?> decide(Command command) {
    try {
      image = image.replay(command.decide(image, nowMs));
    } catch (StatusException e) {
      throw new AssertionError(e);
    }
    return CompletableFuture.completedFuture(null);
  }

  /** Returns the messages of these minutes, such as "+SILENT -CLOCK". */
  List<String> pass(int minutes) {
    List<String> messages = new ArrayList<>();
    for (int second = 0; second < 60 * minutes; second++) {
      nowMs += 1_000;
      List<SenderContact> contacts = new ArrayList<>();
      edges.forEach(edge -> edge.addContacts(contacts));
      senders.report(new SendersReport(nowMs, contacts, List.of(), List.of()));
      senders.tick(true);
      var survey = new Survey(nowMs);
      List<ProblemMemo> memos = new ArrayList<>(senders.survey(survey, 120_000));
      tracker.update(survey, nowMs);
      outbox.follow(tracker, silenced, nowMs, nowMs);
      outbox.take(nowMs).ifPresent(notices -> send(notices, messages));
      memos.addAll(tracker.confirmed());
      memos.addAll(outbox.notices());
      ProblemCommand.SaveMemos.of(memos, image.problems().memos())
          .forEach(command -> decide(command).join());
    }
    return messages;
  }

  private void send(List<ProblemMemo.Notice> notices, List<String> messages) {
    if (!webhookAnswers) {
      outbox.failed(nowMs);
      return;
    }
    outbox.delivered(notices, nowMs);
    messages.add(
        notices.stream()
            .map(
                notice ->
                    (notice.told() ? "" : "+")
                        + (notice.hasEnded() ? "-" : "")
                        + notice.problem().code())
            .collect(Collectors.joining(" ")));
  }

  List<ProblemCode> listed() {
    return tracker.listed().stream().map(Problem::code).toList();
  }
}
