package io.sluice.sync.sender;

import io.sluice.common.config.HostPort;
import io.sluice.common.device.DeviceReporter;
import io.sluice.common.device.NodeReadings;
import io.sluice.common.node.NodeProblems;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.BackupRounds;
import io.sluice.common.sync.Completeness;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.PipeCondition.State;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.RegionCompleteness;
import io.sluice.common.sync.WaitingCopy;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.link.Allowance;
import io.sluice.sync.sender.net.CurrentTerms;
import io.sluice.sync.sender.net.HeartbeatLink;
import io.sluice.sync.sender.net.KnownReceivers;
import io.sluice.sync.sender.port.BackupListener;
import io.sluice.sync.sender.port.PipeManagement;
import io.sluice.sync.sender.port.QuarantineSize;
import io.sluice.sync.sender.port.SenderRuntime;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.port.SourceRegions;
import io.sluice.sync.sender.report.FeedReport;
import io.sluice.sync.sender.report.Measurement;
import io.sluice.sync.sender.report.PipeConditions;
import io.sluice.sync.sender.report.Reception;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps one {@link HeartbeatLink} for each pipe, whether or not this node leads a region. A pipe
 * that has never run does not contact its sink. Guarded by its {@link SyncSender}.
 */
final class PipeHeartbeats {
  private final SyncSender sender;
  private final SourceRegions regions;
  private final KnownReceivers receivers;
  private final SenderRuntime runtime;
  private final MonotonicClock clock;

  /** Measuring a backlog may wait for a region, but must not wait for files that are being cut. */
  private final Executor measurements;

  private final Map<Long, MonitoredPipe> pipes = new HashMap<>();

  /** A round ends when every pipe has had an answer. */
  private final Set<Long> answeredInRound = new HashSet<>();

  private long rounds;

  /** Null until heartbeats are enabled. */
  private String clusterName;

  private String version;
  private Runnable confirmCopy = () -> {};

  private volatile NodeProblems problems = new NodeProblems();
  private volatile Optional<NodeReadings> readings = Optional.empty();
  private volatile PipeManagement management = PipeManagement.NONE;
  private volatile BackupListener backups = BackupListener.NONE;

  PipeHeartbeats(
      SyncSender sender,
      SourceRegions regions,
      KnownReceivers receivers,
      SenderRuntime runtime,
      MonotonicClock clock) {
    this.sender = sender;
    this.regions = regions;
    this.receivers = receivers;
    this.runtime = runtime;
    this.measurements = runtime.newLane("sync-heartbeat");
    this.clock = clock;
  }

  void enable(String clusterName, String version, NodeProblems problems) {
    this.problems = problems;
    this.clusterName = clusterName;
    this.version = version;
    pipes.values().forEach(MonitoredPipe::connect);
  }

  /** Call before {@link #enable}. */
  void watch(NodeReadings stored) {
    readings = Optional.of(stored);
  }

  void manageBy(PipeManagement replacement) {
    management = replacement;
  }

  void reportBackupsTo(BackupListener listener) {
    backups = listener;
  }

  /** Sets what runs when a receiver confirms this node as a waiting copy. */
  void confirmBy(Runnable confirm) {
    confirmCopy = confirm;
  }

  /** Opens the regular links. Those of the waiting copy report its end, and then close. */
  void confirmed() {
    pipes.values().forEach(MonitoredPipe::connect);
  }

  /** Follows a pipe that was started, stopped or altered. */
  void update(PipeSpec spec, CurrentTerms terms, boolean running) {
    terms.whenBackupsAnnounced(rounds -> backups.expect(spec.number(), rounds));
    MonitoredPipe before = pipes.get(spec.number());
    if (before == null && !running && !hasRun(spec)) {
      return;
    }
    if (before != null && before.spec.equals(spec) && before.terms == terms) {
      before.running = running;
      return;
    }
    if (before != null) {
      before.disconnect();
    }
    MonitoredPipe pipe = new MonitoredPipe(spec, terms, running);
    pipes.put(spec.number(), pipe);
    pipe.connect();
  }

  /** Makes the pipe's link report the drop and end. */
  void drop(long pipeNumber) {
    backups.forget(pipeNumber);
    readings.ifPresent(stored -> stored.forget(pipeNumber));
    MonitoredPipe pipe = pipes.remove(pipeNumber);
    if (pipe != null) {
      pipe.dropped = true;
    }
  }

  /** Ends the heartbeats of a pipe whose receiver does not understand them. */
  void remove(long pipeNumber) {
    backups.forget(pipeNumber);
    readings.ifPresent(stored -> stored.forget(pipeNumber));
    Optional.ofNullable(pipes.remove(pipeNumber)).ifPresent(MonitoredPipe::disconnect);
  }

  /** Returns ERROR while the receiver refuses a pipe's heartbeats. */
  Health health(long pipeNumber) {
    MonitoredPipe pipe = pipes.get(pipeNumber);
    return pipe == null || pipe.link == null ? Health.NORMAL : pipe.link.health();
  }

  OptionalLong answers() {
    return pipes.isEmpty() ? OptionalLong.empty() : OptionalLong.of(rounds);
  }

  Reception reception(long pipeNumber) {
    MonitoredPipe pipe = pipes.get(pipeNumber);
    return pipe == null || pipe.link == null ? Reception.UNKNOWN : pipe.link.reception();
  }

  /** Replaces the pipe's link with one that sends a heartbeat now. */
  void reconnect(long pipeNumber) {
    MonitoredPipe pipe = pipes.get(pipeNumber);
    if (pipe != null) {
      pipe.disconnect();
      pipe.connect();
    }
  }

  void close() {
    clusterName = null;
    pipes.values().forEach(MonitoredPipe::disconnect);
  }

  private boolean hasRun(PipeSpec spec) {
    return spec.receiverCluster().isPresent() || receivers.clusterAt(sink(spec)).isPresent();
  }

  private static HostPort sink(PipeSpec spec) {
    return new HostPort(spec.host(), spec.port());
  }

  private final class MonitoredPipe implements HeartbeatLink.Pipe {
    private final PipeSpec spec;
    private final CurrentTerms terms;
    private volatile boolean running;
    private volatile boolean dropped;
    private volatile Consumer<BackupRounds> awaitsAnswer = rounds -> {};
    private volatile Optional<DeviceReporter> devices = Optional.empty();
    private HeartbeatLink link;

    MonitoredPipe(PipeSpec spec, CurrentTerms terms, boolean running) {
      this.spec = spec;
      this.terms = terms;
      this.running = running;
    }

    void connect() {
      if (clusterName == null) {
        return;
      }
      link = sender.waiting().map(this::linkOfCopy).orElseGet(this::regularLink);
      link.start();
    }

    private HeartbeatLink linkOfCopy(WaitingCopy copy) {
      var introduction =
          new Frame.Introduction(
              regions.clusterId(),
              clusterName,
              version,
              copy.name(),
              copy.pipeNumber(),
              spec.createdAtMs(),
              "",
              spec.terms().heartbeatInterval());
      var content =
          new CopyHeartbeats(
              copy.finding(regions.clusterId()),
              () -> dropped || sender.waiting().isEmpty(),
              confirmCopy);
      return new HeartbeatLink(
          introduction,
          sink(spec),
          sender.termsOfCopy(spec),
          receivers,
          content,
          runtime.nextLoop(),
          clock);
    }

    private HeartbeatLink regularLink() {
      devices =
          readings.map(
              stored -> stored.watchFor(spec.number(), spec.scope().selection().patterns()));
      PathPrefix prefix = spec.scope().prefix();
      var introduction =
          new Frame.Introduction(
              regions.clusterId(),
              clusterName,
              version,
              spec.name(),
              spec.number(),
              spec.createdAtMs(),
              prefix.isNone() ? "" : prefix.toString(),
              spec.terms().heartbeatInterval());
      return new HeartbeatLink(
          introduction, sink(spec), terms, receivers, this, runtime.nextLoop(), clock);
    }

    void disconnect() {
      if (link != null) {
        link.close();
      }
    }

    @Override
    public State state() {
      if (dropped) {
        return State.DROPPED;
      }
      if (!running) {
        return State.STOPPED;
      }
      boolean failing = sender.health(spec.number()).level() == Health.Level.ERROR;
      return failing || terms.restriction().mode() != Allowance.EVERYTHING
          ? State.BEHIND
          : State.CURRENT;
    }

    @Override
    public Set<ProblemCode> problems() {
      return Stream.concat(sender.health(spec.number()).findings().stream(), generalFindings())
          .map(Finding::code)
          .filter(code -> !code.isRoutine())
          .collect(Collectors.toSet());
    }

    @Override
    public int summarySeconds() {
      return problems.cluster().summarySeconds();
    }

    private Stream<Finding> generalFindings() {
      return Stream.of(
              sender.finding(spec.number()).findings(),
              problems.findings(),
              problems.cluster().findings())
          .flatMap(List::stream);
    }

    @Override
    public void measure(BiConsumer<Measurement, Completeness> result) {
      measurements.execute(
          () -> {
            awaitsAnswer = backups.beforeHeartbeat(spec.number(), spec.scope().revision());
            result.accept(condition().and(generalFindings()), completeness());
          });
    }

    private Completeness completeness() {
      long clockMs = terms.epochMs();
      PipeSelection selection = spec.scope().selection();
      Stream<RegionCompleteness> unused =
          regions.unused(spec.number()).stream()
              .filter(region -> selection.overlapsDatabase(region.database()));
      Stream<RegionCompleteness> fed =
          sender.feedsOf(spec).stream().flatMap(feed -> feed.completeness().stream());
      return new Completeness(
              clockMs,
              selection.patterns(),
              Stream.concat(unused, fed)
                  .sorted(Comparator.comparing(RegionCompleteness::region))
                  .limit(Completeness.REGIONS_MAX)
                  .toList())
          .forReceiver(spec.scope().prefix());
    }

    private Measurement condition() {
      if (dropped) {
        return new Measurement(State.DROPPED, List.of(), Optional.empty());
      }
      long number = spec.number();
      List<SourceRegion> shipped =
          regions.led().stream()
              .filter(region -> region.shippedBy(number))
              .filter(region -> spec.scope().selection().overlapsDatabase(region.database()))
              .toList();
      List<FeedReport> feeds =
          sender.reports().stream().filter(feed -> feed.pipeNumber() == number).toList();
      PipeConditions conditions = new PipeConditions(clock.nowMs(), terms.epochMs());
      // A region without a feed has no known position.
      boolean complete = feeds.size() >= shipped.size();
      if (!running) {
        return new Measurement(
            State.STOPPED, List.of(), complete ? conditions.backlog(feeds) : Optional.empty());
      }
      boolean quarantined =
          shipped.stream()
              .anyMatch(region -> !region.quarantined(number).equals(QuarantineSize.NONE));
      Health paused = sender.resting() ? sender.health(number) : terms.restriction().health();
      Measurement condition =
          conditions.running(
              feeds,
              paused,
              quarantined,
              spec.terms().heartbeatInterval().timeoutMs() + spec.terms().linger().ms());
      return complete
          ? condition
          : new Measurement(condition.state(), condition.findings(), Optional.empty());
    }

    @Override
    public void answered(BackupRounds reported) {
      Consumer<BackupRounds> listener = awaitsAnswer;
      if (!dropped) {
        measurements.execute(() -> listener.accept(reported));
      }
      synchronized (sender) {
        answeredInRound.add(spec.number());
        if (answeredInRound.containsAll(pipes.keySet())) {
          answeredInRound.clear();
          rounds++;
        }
      }
    }

    @Override
    public void overwritten(Frame.Shared shared) {
      sender.overwritten(spec.number(), shared);
    }

    @Override
    public Optional<SenderStatus> status() {
      return management.status(spec.number());
    }

    @Override
    public List<Frame.Inspected> answers() {
      return management.answers(spec.number());
    }

    @Override
    public Optional<DeviceReporter> devices() {
      return devices;
    }

    @Override
    public void directed(UUID receiver, List<Directive> open) {
      if (open.stream().anyMatch(Directive.Request.class::isInstance)) {
        // The receiver may have been restored, which a feed learns only from a new session.
        sender.connectNow(spec.number());
      }
      management.direct(spec.number(), receiver, open);
    }
  }
}
