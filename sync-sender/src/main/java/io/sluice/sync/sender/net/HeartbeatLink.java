package io.sluice.sync.sender.net;

import io.netty.channel.EventLoop;
import io.sluice.common.config.HostPort;
import io.sluice.common.device.DeviceReporter;
import io.sluice.common.device.KnownDevices;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.sync.BackupRounds;
import io.sluice.common.sync.Completeness;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.frame.CompletenessFrames;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.SenderStatus;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.core.AnswerFrames;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.HeartbeatSchedule;
import io.sluice.sync.sender.core.ProblemFrames;
import io.sluice.sync.sender.core.SinkRoute;
import io.sluice.sync.sender.core.Trouble;
import io.sluice.sync.sender.core.link.Allowance;
import io.sluice.sync.sender.core.link.ConnectTurns;
import io.sluice.sync.sender.report.Measurement;
import io.sluice.sync.sender.report.Reception;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the heartbeats of one pipe from this DataNode. The connection stays open and is silent
 * between heartbeats. Only a refusal affects the pipe's health. Runs on one event loop.
 */
public final class HeartbeatLink {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  private static final long TICK_MS = 250;

  /** The link of a dropped pipe ends after this many attempts to report the drop. */
  private static final int DROP_ATTEMPTS_MAX = 20;

  /** The pipe whose heartbeats are sent. Its methods must not block. */
  public interface Pipe {
    /** Returns the state as far as it is known without measuring the backlog. */
    PipeCondition.State state();

    /** Returns the codes of the problems that are worth an early heartbeat. */
    Set<ProblemCode> problems();

    /** See {@link Frame.Problems}. */
    int summarySeconds();

    /** Handles the receiver's answer to a heartbeat. */
    void answered(BackupRounds backups);

    /** Measures the condition and the completeness, and passes them on in any thread. */
    void measure(BiConsumer<Measurement, Completeness> result);

    /** Handles the news that another sender has written one of the pipe's devices. */
    void overwritten(Frame.Shared shared);

    /** Returns the status, if this node reports one. */
    Optional<SenderStatus> status();

    /** Returns the answers to the inspections that are still open. */
    List<Frame.Inspected> answers();

    /** Returns what reports the watched devices, if this node watches any. */
    Optional<DeviceReporter> devices();

    /** Handles the receiver's open directives. */
    void directed(UUID receiver, List<Directive> open);
  }

  private final Frame.Introduction introduction;
  private final HostPort sink;
  private final CurrentTerms terms;
  private final KnownReceivers receivers;
  private final Pipe pipe;
  private final EventLoop loop;
  private final MonotonicClock clock;
  private final HeartbeatSchedule schedule;
  private final ConnectTurns.Caller caller;

  private int addressIndex;
  private boolean atSink;

  /** Whether the receiver has refused the latest connection. */
  private boolean refused;

  /** Null while there is no connection. */
  private FeedConnection connection;

  /** The cluster at the other end; null until the connection is authenticated. */
  private UUID receiver;

  /** The state when the latest heartbeat was sent; null before the first one. */
  private PipeCondition.State sentState;

  /** What the receiver has reported on the present connection. */
  private BackupRounds backups = BackupRounds.NONE;

  private long retentionTag;

  private boolean first = true;
  private boolean provisional;

  /** The result of {@link Pipe#problems} when the latest heartbeat was sent. */
  private Set<ProblemCode> sentProblems = Set.of();

  private final ProblemFrames problemFrames = new ProblemFrames();
  private final AnswerFrames answerFrames = new AnswerFrames();

  private CompletenessFrames completenessFrames = new CompletenessFrames();

  /** The last value of {@link CurrentTerms#advances}. */
  private long advances;

  /** The result of {@link Pipe#status} when the latest heartbeat was sent. */
  private Optional<SenderStatus> sentStatus = Optional.empty();

  /** Whether the present connection has carried a heartbeat. */
  private boolean used;

  /** The protocol version of the latest connection. */
  private int version;

  /** The pipe's accepted sessions when the latest heartbeat began. */
  private long sessionsBefore;

  private volatile Health health = Health.NORMAL;
  private volatile Reception reception = Reception.UNKNOWN;
  private volatile boolean closed;

  /** Creates a link, which does nothing until it is started. */
  public HeartbeatLink(
      Frame.Introduction introduction,
      HostPort sink,
      CurrentTerms terms,
      KnownReceivers receivers,
      Pipe pipe,
      EventLoop loop,
      MonotonicClock clock) {
    this.introduction = introduction;
    this.sink = sink;
    this.terms = terms;
    this.receivers = receivers;
    this.pipe = pipe;
    this.loop = loop;
    this.clock = clock;
    this.caller = terms.scheduler().connects().caller(TICK_MS);
    this.schedule = new HeartbeatSchedule(clock.nowMs());
  }

  /** Sends the first heartbeat soon. Any thread. */
  public void start() {
    loop.execute(this::scheduleTick);
  }

  /** Ends the link with its next tick, without telling the receiver. Any thread. */
  public void close() {
    closed = true;
  }

  /** Returns ERROR from a refused heartbeat until an accepted one. Any thread. */
  public Health health() {
    return health;
  }

  /** Returns the receiver's latest answer. Any thread. */
  public Reception reception() {
    return reception;
  }

  private void scheduleTick() {
    var unused = loop.schedule(this::tick, TICK_MS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    long nowMs = clock.nowMs();
    if (closed) {
      disconnect();
      return;
    }
    scheduleTick();
    if (version >= Opening.VERSION_8 && advances != terms.advances()) {
      advances = terms.advances();
      schedule.delivered(nowMs);
    }
    if (schedule.overdue(nowMs - terms.roundTrip().allowanceMs())) {
      failed("the receiver did not answer in time");
    } else if ((schedule.due(hasNews(), nowMs) && hasTurn(nowMs)) || mayBeAcceptedAgain()) {
      schedule.begin(nowMs);
      sessionsBefore = terms.acceptedSessions();
      if (receiver == null) {
        connect();
      } else {
        sendHeartbeat();
      }
    }
  }

  /**
   * A receiver lists a refused sender only while its heartbeats continue, so those need no turn.
   */
  private boolean hasTurn(long nowMs) {
    return refused || caller.takeTurn(nowMs);
  }

  private boolean hasNews() {
    return provisional
        || pipe.state() != sentState
        || !pipe.problems().equals(sentProblems)
        || (version >= Opening.VERSION_7
            && pipe.devices().filter(DeviceReporter::isAsked).isPresent())
        || (version >= Opening.VERSION_5 && !pipe.status().equals(sentStatus));
  }

  /**
   * Feeds retry more often than heartbeats, so they are the first to notice the end of a refusal or
   * an outage.
   */
  private boolean mayBeAcceptedAgain() {
    return (!health.equals(Health.NORMAL)
            || (version >= Opening.VERSION_8 && schedule.failures() > 0))
        && !schedule.underWay()
        && terms.acceptedSessions() != sessionsBefore;
  }

  private void connect() {
    List<HostPort> addresses = receivers.addresses(sink);
    HostPort address = addresses.get(addressIndex % addresses.size());
    atSink = address.equals(sink);
    FeedConnection[] made = new FeedConnection[1];
    made[0] =
        new FeedConnection(
            terms,
            clock,
            event -> on(made[0], () -> handle(event)),
            new ProtocolVersionCheck(),
            new SenderIntroduction(introduction, cluster -> isReceiver(address, cluster)));
    connection = made[0];
    refused = false;
    caller.connecting();
    connection.countBytes(caller::exchanged);
    connection.connect(loop, address);
  }

  /** An address that the receiver has named may lead to another cluster from here. */
  private boolean isReceiver(HostPort address, UUID cluster) {
    FeedEvent.Learned known = receivers.behind(sink);
    return address.equals(sink) || (known != null && known.clusterId().equals(cluster));
  }

  /** Runs a task on the loop, unless the connection has been replaced by then. */
  private void on(FeedConnection expected, Runnable task) {
    if (!loop.isShuttingDown()) {
      loop.execute(
          () -> {
            if (connection == expected) {
              task.run();
            }
          });
    }
  }

  private void sendHeartbeat() {
    FeedConnection current = connection;
    sentState = pipe.state();
    sentProblems = pipe.problems();
    pipe.measure((condition, complete) -> on(current, () -> send(condition, complete)));
  }

  private void send(Measurement measured, Completeness complete) {
    // The first heartbeat can precede the handshakes of the feeds. Then it is repeated soon.
    provisional = first && measured.backlog().isEmpty();
    first = false;
    version = connection.version();
    Optional<SenderStatus> status = pipe.status();
    if (version >= Opening.VERSION_5 && !(used && status.equals(sentStatus))) {
      status.map(Frame.Status::new).ifPresent(connection::send);
    }
    if (version >= Opening.VERSION_7) {
      pipe.devices()
          .flatMap(devices -> devices.next(!used))
          .map(Frame.Devices::new)
          .ifPresent(connection::send);
    }
    sentStatus = status;
    used = true;
    if (version >= Opening.VERSION_6) {
      answerFrames.due(pipe.answers()).forEach(connection::send);
      problemFrames
          .ifNew(
              new Frame.Problems(terms.epochMs(), pipe.summarySeconds(), measured.findings()),
              clock.nowMs())
          .ifPresent(connection::send);
      OptionalLong clockMs = OptionalLong.empty();
      if (version >= Opening.VERSION_8) {
        completenessFrames.encode(complete).ifPresent(connection::prefix);
        clockMs = OptionalLong.of(complete.clockMs());
      }
      connection.send(new Frame.Heartbeat(measured.condition(), clockMs));
    } else {
      PipeCondition condition = measured.described();
      connection.send(
          new Frame.Heartbeat(
              version >= Opening.VERSION_5 ? condition : condition.withoutLiveLag()));
    }
  }

  private void handle(FeedEvent event) {
    if (event instanceof FeedEvent.Received received) {
      received(received.frame());
    } else if (event instanceof FeedEvent.Heard) {
      schedule.progressed(clock.nowMs());
    } else if (event instanceof FeedEvent.Lost lost && schedule.underWay()) {
      failed(lost.text());
    } else if (event instanceof FeedEvent.Lost) {
      disconnect();
    }
  }

  private void received(Frame.FromReceiver frame) {
    if (frame instanceof Frame.Greeting greeting && receiver == null) {
      receiver = greeting.clusterId();
      schedule.progressed(clock.nowMs());
      sendHeartbeat();
    } else if (frame instanceof Frame.HeartbeatAck ack && receiver != null) {
      answered(ack);
    } else if (frame instanceof Frame.Shared shared && receiver != null) {
      pipe.overwritten(shared);
    } else if (frame instanceof Frame.Backups report && receiver != null) {
      backups = report.rounds();
    } else if (frame instanceof Frame.RetentionTag retention && receiver != null) {
      retentionTag = retention.tag();
    } else if (frame instanceof Frame.Directives directives && receiver != null) {
      pipe.directed(receiver, directives.open());
    } else if (frame instanceof Frame.DeviceList list && receiver != null) {
      pipe.devices().ifPresent(devices -> continueWith(devices, list.known()));
    } else if (frame.equals(SenderIntroduction.UNSUPPORTED)) {
      health = Health.NORMAL;
      giveUp(SenderIntroduction.UNSUPPORTED.text());
      schedule.unsupported(clock.nowMs());
    } else if (frame instanceof Frame.Refused refused) {
      refused(refused);
    }
  }

  private void continueWith(DeviceReporter devices, KnownDevices known) {
    try {
      devices.received(known);
    } catch (IOException e) {
      LOG.warn(
          "pipe {}: cannot read the receiver's list of devices: {}",
          introduction.pipeName(),
          e.toString());
    }
  }

  private void refused(Frame.Refused refused) {
    Trouble trouble = Trouble.of(refused.code(), refused.text());
    // White lists and versions may differ between the receiver's nodes, so only the sink's count.
    if (trouble.cause() == Trouble.Cause.REFUSED && (atSink || receiver != null)) {
      health = trouble.at(Health.Level.ERROR);
      reception = Reception.REFUSED;
      if (pipe.state() == PipeCondition.State.DROPPED) {
        close();
      }
    }
    if (refused.code() == Refusal.DUPLICATE && receiver != null) {
      terms.process().ifPresent(own -> own.refusedAsCopyBy(receiver));
    }
    this.refused = true;
    failed(refused.text());
    if (trouble.cause() == Trouble.Cause.REFUSED) {
      schedule.refused(clock.nowMs());
    }
  }

  private void answered(Frame.HeartbeatAck ack) {
    schedule.answered(introduction.interval());
    reception = Reception.ACCEPTED;
    terms.retentionTagged(retentionTag);
    if (!closed) {
      pipe.answered(backups);
    }
    caller.succeeded();
    caller.handshakeEnded();
    health = Health.NORMAL;
    terms.process().ifPresent(own -> own.acceptedBy(receiver));
    FeedEvent.Learned known = receivers.behind(sink);
    // A receiver that listens on a wildcard address names none, but its cluster must be known.
    if (known == null ? atSink : !ack.receivers().isEmpty() && known.clusterId().equals(receiver)) {
      receivers.learned(
          sink, receiver, atSink ? SinkRoute.usable(sink, ack.receivers()) : ack.receivers());
    }
    if (sentState == PipeCondition.State.DROPPED) {
      close();
    }
  }

  private void failed(String reason) {
    caller.failed(
        terms.budgetUsedUp() ? Allowance.PRIORITY_ONLY : Allowance.EVERYTHING, clock.nowMs());
    giveUp(reason);
    schedule.failed(introduction.interval(), receivers.addresses(sink).size(), clock.nowMs());
  }

  private void giveUp(String reason) {
    if (schedule.failures() == 0) {
      LOG.info("pipe {}: cannot deliver a heartbeat: {}", introduction.pipeName(), reason);
    }
    if (pipe.state() == PipeCondition.State.DROPPED && schedule.failures() >= DROP_ATTEMPTS_MAX) {
      close();
    }
    disconnect();
    addressIndex = (addressIndex + 1) % receivers.addresses(sink).size();
  }

  private void disconnect() {
    if (connection != null) {
      connection.close();
    }
    caller.handshakeEnded();
    connection = null;
    used = false;
    backups = BackupRounds.NONE;
    retentionTag = 0;
    completenessFrames = new CompletenessFrames();
    problemFrames.forget();
    answerFrames.disconnected();
    receiver = null;
  }
}
