package io.sluice.confignode.senders;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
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
import io.sluice.common.sync.NamePattern;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ManagementBytes;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.common.time.WeeklyHours;
import io.sluice.common.value.Fields;
import io.sluice.confignode.core.command.Command;
import io.sluice.confignode.core.command.ProblemCommand;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.SenderScope;
import io.sluice.confignode.core.metadata.Silence;
import io.sluice.confignode.core.metadata.Webhook;
import io.sluice.confignode.core.metadata.WorkingHours;
import io.sluice.confignode.core.problem.Outbox;
import io.sluice.confignode.core.problem.ProblemHistory;
import io.sluice.confignode.core.problem.ProblemTracker;
import io.sluice.confignode.core.problem.Survey;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Edges, a leader and one webhook on a simulated clock that advances in seconds. */
final class WatchedFleet {
  private static final Webhook HOOK =
      new Webhook("w", WebhookFormat.JSON, "", "", ProblemCode.Severity.WARNING, 35_000, 1);

  final List<Edge> edges;
  boolean webhookAnswers = true;
  Predicate<Problem> silenced = problem -> false;

  /** All notices that the webhook has taken. */
  final List<ProblemMemo.Notice> delivered = new ArrayList<>();

  final ProblemHistory history = new ProblemHistory(List.of());

  /** The time between two surveys. */
  int surveySeconds = 1;

  /** A Monday at 00:00 UTC. */
  long nowMs = Instant.parse("2027-03-01T00:00:00Z").toEpochMilli();

  private ClusterImage image =
      ClusterImage.EMPTY.replay(
          List.of(new MetadataRecord.FeatureLevelSet(Feature.WATCHED_DEVICES.level())));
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
    List<String> rejections = List.of();

    /** Empty for a release that watches no devices. */
    final List<SimulatedNode> nodes = new ArrayList<>();

    /** Runs once a second. */
    Runnable plant = () -> {};

    /** Whether the heartbeats get lost after the edge has sent them. */
    boolean losesHeartbeats;

    private int generation;

    Edge(int number) {
      this.number = number;
    }

    SimulatedNode addNode() {
      nodes.add(new SimulatedNode(nodes.size() + 1, () -> nowMs));
      return nodes.get(nodes.size() - 1);
    }

    /** Puts a new cluster in its place. */
    void replace() {
      generation++;
      nodes.forEach(SimulatedNode::restart);
    }

    private void addContacts(List<SenderContact> contacts) {
      long second = nowMs / 1_000 + 13L * number;
      lagSeconds = Math.max(0, lagSeconds + lagGrowth);
      plant.run();
      if (nodes.isEmpty() && online && second % 30 == 0) {
        contacts.add(heartbeat(0));
      }
      for (SimulatedNode node : nodes) {
        if (node.up) {
          node.readings().tick();
        }
        if (node.up && online && (second % 30 == 0 || node.hasNews())) {
          SenderContact heartbeat = heartbeat(node.id).setDevices(List.of(node.heartbeat()));
          contacts.addAll(losesHeartbeats ? List.of() : List.of(heartbeat));
        }
      }
      if (online
          && status == PipeStatus.RUNNING
          && pauseSeconds > 0
          && second % pauseSeconds == 0) {
        databases.forEach(name -> contacts.add(contact(0).setDataAtMs(nowMs).setDatabase(name)));
      }
    }

    private SenderContact heartbeat(int node) {
      var report =
          new SenderStatus("", Map.of(Directive.Setting.SELECTION, selection), Outcomes.NONE, 0, 0);
      return contact(30)
          .setChannel(channel(node))
          .setState(lagSeconds > 100 ? SenderState.BEHIND : SenderState.ONLINE)
          .setCause("")
          .setBacklog(new SenderBacklog(0, 0, lagSeconds))
          .setSummarySeconds(summarySeconds)
          .setReport(Fields.encode(out -> ManagementBytes.write(out, report)))
          .setFindings(
              Stream.concat(
                      problems.stream().map(code -> new FindingInfo(code.name(), "text")),
                      rejections.stream().map(text -> new FindingInfo("WRITES_REJECTED", text)))
                  .toList());
    }

    private String channel(int node) {
      return number + "/heartbeat/" + node;
    }

    private SenderContact contact(int heartbeatSeconds) {
      String name = "site" + number;
      return new SenderContact(
              number + "/data",
              new SenderPipe(
                  new UUID(generation, number).toString(),
                  name,
                  "p",
                  1,
                  5,
                  "root." + name,
                  heartbeatSeconds),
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
            () -> image,
            this::decide,
            () -> 120_000,
            new SimpleMeterRegistry(),
            () -> nowMs,
            () -> nowMs);
    tracker = new ProblemTracker(image.problems().memos(Problem.class), nowMs);
    outbox = new Outbox(HOOK, image.problems().memos(ProblemMemo.Notice.class), nowMs);
  }

  CompletableFuture<?> decide(Command command) {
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
      Map<String, ByteBuffer> lists =
          senders.report(new SendersReport(nowMs, contacts, List.of(), List.of())).getDevices();
      for (Edge edge : lists.isEmpty() ? List.<Edge>of() : edges) {
        edge.nodes.forEach(
            node -> Optional.ofNullable(lists.get(edge.channel(node.id))).ifPresent(node::receive));
      }
      if (second % surveySeconds == 0) {
        survey(messages);
      }
    }
    return messages;
  }

  private void survey(List<String> messages) {
    senders.tick(true);
    var survey = new Survey(nowMs, /* withParts= */ true);
    List<ProblemMemo> memos = new ArrayList<>(senders.survey(survey));
    tracker.update(survey, nowMs).forEach(history::add);
    outbox.follow(tracker, silenced, nowMs, nowMs);
    outbox.take(nowMs).ifPresent(notices -> send(notices, messages));
    memos.addAll(tracker.confirmed());
    memos.addAll(outbox.notices());
    ProblemCommand.SaveMemos.of(memos, image.problems().memos())
        .forEach(command -> decide(command).join());
  }

  /** Silences the present problems for a year. */
  void silencePresent() throws StatusException {
    var all = new Silence("s" + nowMs, new NamePattern("*"), "", nowMs + 365 * 86_400_000L, "root");
    decide(new ProblemCommand.CreateSilence(all.limitedTo(tracker.present()), tracker.present()))
        .join();
    silenced = problem -> image.problems().silencedUntilMs(problem, nowMs).isPresent();
  }

  /** Returns for each row of SHOW PROBLEMS whether it is shown as silenced. */
  List<Boolean> silencedRows() {
    return rows().stream()
        .map(row -> image.problems().silencedUntilMs(tracker.partsOf(row), nowMs).isPresent())
        .toList();
  }

  /** Creates a rule in UTC; {@code devices} is empty for all. */
  void createHours(String name, String sites, String devices, String hours, long pauseMs) {
    decide(
            new ProblemCommand.CreateWorkingHours(
                new WorkingHours(
                    name,
                    sites,
                    devices.isEmpty() ? List.of() : List.of(PathPattern.parse(devices)),
                    new WeeklyHours(hours, ZoneOffset.UTC),
                    pauseMs,
                    nowMs,
                    "root")))
        .join();
  }

  void retire(String pattern) throws StatusException {
    senders.retire(List.of(PathPattern.parse(pattern)));
  }

  /** Returns the rows of SHOW SENDER DEVICES as path and state. */
  List<String> devices() throws StatusException {
    return senders.devices(new SenderScope("*", "")).stream()
        .map(row -> row.getPath() + " " + row.getState())
        .toList();
  }

  /** Returns the text of the latest notice. */
  String lastText() {
    return delivered.get(delivered.size() - 1).problem().finding().text();
  }

  List<Problem> rows() {
    return tracker.listed();
  }

  private void send(List<ProblemMemo.Notice> notices, List<String> messages) {
    if (!webhookAnswers) {
      outbox.failed(nowMs);
      return;
    }
    outbox.delivered(notices, nowMs);
    delivered.addAll(notices);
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
