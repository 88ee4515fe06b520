package io.sluice.sync.sender.net;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import io.sluice.common.config.HostPort;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.RegionCompleteness;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.FeedCore;
import io.sluice.sync.sender.core.FeedEffect;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.core.FeedState;
import io.sluice.sync.sender.core.FeedTerms;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.link.Allowance;
import io.sluice.sync.sender.port.Backlog;
import io.sluice.sync.sender.port.QuarantineSize;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.report.FeedReport;
import io.sluice.sync.sender.report.Shipped;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One pipe and one region: carries out what {@link FeedCore} wants. Everything runs on one event
 * loop, but opening files, which runs on the openers.
 */
public final class RegionFeed implements Feed {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final long TICK_MS = 100;

  /** While there is no connection, and nothing to send. */
  private static final long QUIET_TICK_MS = 1_000;

  private final SyncSenderOptions options;
  private final PipeSpec pipe;
  private final CurrentTerms terms;
  private final UUID clusterId;
  private final SourceRegion region;
  private final FeedClaims claims;
  private final KnownReceivers receivers;
  private FeedEvent.Learned known;
  private final HostPort sink;
  private final EventLoop loop;
  private final Executor openers;
  private final MonotonicClock clock;
  private final Runnable dropTold;
  private final FeedCore core;
  private final OpenChangesets changesets;
  private final PropertyReader properties;
  private boolean hasSampling;
  private volatile ScheduledFuture<?> nextTick;

  private final AdvanceSignal advances;
  private final FeedRestriction restriction;
  private final FeedLag lag;
  private final FeedCompleteness completeness;

  /** See {@link SourceRegion#liveTo}. */
  private volatile long streamedTo;

  /** The position of the receiver's source checkpoint. */
  private volatile long checkpointedTo;

  /** Bytes written to all connections so far. */
  private final LongAdder sentBytes = new LongAdder();

  /** Empty until the receiver has accepted rows on the current connection. */
  private Optional<RowStream> rows = Optional.empty();

  private SessionNotes notes = new SessionNotes();

  private FeedConnection connection;

  /** Null while none is under way. */
  private Probe probe;

  /** The cluster at the other end; null before it has said so. */
  private volatile UUID receiver;

  /** The receiver, once it has named a position. */
  private volatile UUID welcomedBy;

  /** A problem with the delivered data, which the host has found. */
  private volatile Health finding = Health.NORMAL;

  private boolean closed;

  /** What the core was last told of series quarantined. */
  private QuarantineSize toldHeld = QuarantineSize.NONE;

  private boolean toldReleasing;

  /** The backlog and the lag count from here until the receiver has named a position. */
  private volatile long inheritedPosition;

  /**
   * The position that is shown until then. It is 0 after ALTER PIPE, whose history may not be
   * logged yet.
   */
  private volatile long inheritedCompleteTo;

  /** What others see of the core, which only the loop may touch. */
  private volatile FeedState state;

  /**
   * @param dropTold run on the loop once the receiver knows of a DROP
   */
  public RegionFeed(
      SyncSenderOptions options,
      PipeSpec pipe,
      CurrentTerms terms,
      UUID clusterId,
      SourceRegion region,
      FeedClaims claims,
      KnownReceivers receivers,
      EventLoop loop,
      Executor openers,
      MonotonicClock clock,
      Runnable dropTold) {
    this.options = options;
    this.pipe = pipe;
    this.terms = terms;
    this.clusterId = clusterId;
    this.region = region;
    this.claims = claims;
    this.receivers = receivers;
    this.sink = new HostPort(pipe.host(), pipe.port());
    this.loop = loop;
    this.openers = openers;
    this.clock = clock;
    this.dropTold = dropTold;
    this.core =
        new FeedCore(options, region.id(), sink, pipe.scope().syncProperties(), terms.scheduler());
    this.lag = new FeedLag(pipe, region, terms.writeTimes(region.id()), clock, terms::epochMs);
    this.completeness = new FeedCompleteness(pipe, region, terms, lag, clock);
    this.properties = new PropertyReader(pipe, region, terms, loop, clock, this::post);
    this.changesets = new OpenChangesets(pipe, region, terms, loop, clock, this::step, this::post);
    this.restriction = new FeedRestriction(terms);
    this.advances = new AdvanceSignal(loop, this::step);
    this.state = core.state();
    // The loop can take this event at once, so everything that a step uses must be set.
    newReceivers().ifPresent(this::post);
    this.nextTick = loop.schedule(this::tick, TICK_MS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    if (closed) {
      return;
    }
    nextTick =
        loop.schedule(this::tick, core.resting() ? QUIET_TICK_MS : TICK_MS, TimeUnit.MILLISECONDS);
    countQuarantine();
    // A flush ends the linger, because callers such as VERIFY PIPE wait for the sealed rows.
    // So does a shorter linger_ms.
    if (advances.lingers()
        && (region.sealedIndex() > state.begunTo()
            || advances.outlasts(terms.now().linger().ms()))) {
      advances.endLinger();
    }
    lag.observe(core.position());
    terms.scheduler().sends().limit(2 * terms.burstBytes());
    core.follow(feedTerms());
    newReceivers().ifPresent(this::step);
    step(new FeedEvent.Tick());
  }

  /** Returns what heartbeats and other feeds have learned of the receiver since the last call. */
  private Optional<FeedEvent.Learned> newReceivers() {
    FeedEvent.Learned before = known;
    known = receivers.behind(sink);
    return Optional.ofNullable(known).filter(now -> !now.equals(before));
  }

  private FeedTerms feedTerms() {
    return FeedTerms.of(terms.now().linger(), terms.now().link());
  }

  private void countQuarantine() {
    QuarantineSize held = region.quarantined(pipe.number());
    boolean releasing = region.isReleasing(pipe.number(), core.position());
    if (!held.equals(toldHeld) || releasing != toldReleasing) {
      toldReleasing = releasing;
      toldHeld = held;
      step(
          new FeedEvent.QuarantineChanged(
              held.conflicts(),
              held.waiting(),
              region.anyWaiting(pipe.number()).map(pipe.scope().prefix()::map),
              releasing));
    }
  }

  /** Counts first, so that the feed never passes a quarantined series while it reports NORMAL. */
  private void postWithQuarantine(FeedEvent event) {
    onLoop(
        () -> {
          countQuarantine();
          step(event);
        });
  }

  @Override
  public void run() {
    postWithQuarantine(new FeedEvent.Run());
  }

  @Override
  public void stop() {
    post(new FeedEvent.Stop());
  }

  /** Any thread: the pipe is no more, and its receiver is to know. */
  @Override
  public void drop() {
    onOpener(() -> region.forgetPipe(pipe.number(), pipe.destination()));
    post(new FeedEvent.Drop());
  }

  /** Any thread. */
  public void post(FeedEvent event) {
    onLoop(() -> step(event));
  }

  private void onLoop(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      LOG.debug("event after close", e);
    }
  }

  /** Warns of a shared device, if it belongs to this region's database. Any thread. */
  @Override
  public void overwritten(Frame.Shared shared) {
    String device = pipe.scope().prefix().unmap(shared.device());
    if ((device + ".").startsWith(region.database() + ".")) {
      post(new FeedEvent.Overwritten(new Frame.Shared(device, shared.otherClusterId())));
    }
  }

  /** Any thread: the region went on. */
  @Override
  public void advanced() {
    advances.raise();
  }

  public HostPort sink() {
    return sink;
  }

  /** Any thread. */
  @Override
  public void retriesMax(int max) {
    loop.execute(() -> core.retriesMax(max));
  }

  /** Any thread: ends without telling the receiver. */
  @Override
  public void close() {
    try {
      loop.execute(
          () -> {
            closed = true;
            nextTick.cancel(false);
            core.close();
            disconnect();
          });
    } catch (RejectedExecutionException e) {
      LOG.debug("closed already", e);
    }
  }

  /** What is wrong with it; a moment old. Any thread. */
  @Override
  public Health health() {
    return state.health().and(finding);
  }

  /** Sets the problem that the host has found with the delivered data. Any thread. */
  @Override
  public void finding(Health found) {
    finding = found;
  }

  /** How far it has come; a moment old. Any thread. */
  @Override
  public Shipped shipped() {
    FeedState now = state;
    return new Shipped(
        pipe.number(),
        pipe.name(),
        region.completeTo(pipe.number(), now.position()),
        now.position(),
        now.begunTo(),
        pipe.syncDeletions(),
        pipe.scope().selection(),
        welcomedBy,
        region.completeTo(pipe.number(), checkpointedTo));
  }

  /**
   * Continues the reports of the feed that sent to the same cluster at another address or with
   * another selection.
   */
  public void succeed(RegionFeed former) {
    inheritedPosition = Math.max(former.inheritedPosition, former.state.position());
    streamedTo = former.streamedTo;
    if (former.pipe.scope().equals(pipe.scope())) {
      inheritedCompleteTo = Math.max(former.inheritedCompleteTo, former.state.completeTo());
    }
  }

  /**
   * Sets the feeds of the dropped regions whose points must arrive first. One that does not exist
   * has sent nothing. Any thread.
   */
  public void waitFor(List<Optional<RegionFeed>> drops) {
    restriction.limitTo(
        () -> {
          if (drops.isEmpty()) {
            return Allowance.EVERYTHING;
          }
          return drops.stream()
                  .allMatch(drop -> drop.filter(RegionFeed::hasFinishedPriorities).isPresent())
              ? Allowance.PRIORITY_ONLY
              : Allowance.NOTHING;
        });
  }

  private boolean hasFinishedPriorities() {
    return region.hasFinishedPriorities(
        pipe.number(), state.position(), terms.now().backlogOrder());
  }

  /** How it is doing. Any thread; may block for the region. */
  @Override
  public FeedReport report() {
    FeedState now = state;
    long position = Math.max(inheritedPosition, now.position());
    long completeTo = region.completeTo(pipe.number(), position);
    long lastDataIndex = region.lastDataIndex();
    // The core counts as caught up when it has sent all that it may.
    Allowance allowance = restriction.current().mode();
    boolean heldBack = allowance != Allowance.EVERYTHING && position < lastDataIndex;
    boolean bulkWaits = allowance == Allowance.PRIORITY_ONLY;
    boolean gapless = completeTo == position && !(bulkWaits && heldBack);
    long liveTo =
        bulkWaits && now.caughtUp()
            ? lastDataIndex
            : region.liveTo(pipe.number(), position, streamedTo, !bulkWaits);
    Backlog backlog = region.backlog(pipe.number(), position, 0);
    return new FeedReport(
        pipe.name(),
        pipe.number(),
        region.id(),
        region.database(),
        now.health().and(finding),
        now.receiver(),
        now.connected(),
        Math.min(completeTo, Math.max(inheritedCompleteTo, now.completeTo())),
        lastDataIndex,
        now.appliedAtMs(),
        gapless && !heldBack && now.caughtUp(),
        lag.writtenAfter(completeTo, backlog),
        backlog,
        now.bytesPerSecond(),
        now.receivedBytes(),
        sentBytes.sum(),
        now.databaseRefused(),
        now.failures(),
        now.lastTrouble(),
        now.lastTroubleAtMs(),
        Optional.empty(),
        gapless ? OptionalLong.empty() : OptionalLong.of(lag.writtenAfter(liveTo, backlog)));
  }

  @Override
  public Optional<RegionCompleteness> completeness() {
    return completeness.of(state, checkpointedTo);
  }

  private void step(FeedEvent event) {
    if (closed) {
      if (event instanceof FeedEvent.Opened opened) {
        changesets.release(opened.token());
      }
      return;
    }
    if (!hasSampling && region.hasSampling()) {
      hasSampling = true;
      core.step(new FeedEvent.SamplingFound(), clock.nowMs()).forEach(this::carryOut);
    }
    core.step(event, clock.nowMs()).forEach(this::carryOut);
    restriction
        .poll(
            core.hasRowsInFlight()
                || (connection != null && connection.window().inFlightBytes() > 0),
            clock.nowMs())
        .ifPresent(change -> core.step(change, clock.nowMs()).forEach(this::carryOut));
    streamedTo = Math.max(streamedTo, notes.streamedTo(core.position()));
    if (core.position() > state.position()) {
      terms.positionAdvanced();
    }
    state = core.state();
    if (state.connected()) {
      inheritedPosition = 0;
      inheritedCompleteTo = 0;
    }
  }

  private void carryOut(FeedEffect effect) {
    if (effect instanceof FeedEffect.Connect connect) {
      connect(connect.address());
    } else if (effect instanceof FeedEffect.Disconnect) {
      disconnect();
    } else if (effect instanceof FeedEffect.Probe wanted) {
      probe(wanted.address());
    } else if (effect instanceof FeedEffect.Learned learned) {
      receivers.learned(sink, learned.clusterId(), learned.receivers());
    } else if (effect instanceof FeedEffect.SendHello) {
      sendHello();
    } else if (effect instanceof FeedEffect.Send send) {
      notes.before(send.frame(), connection.version()).forEach(connection::prefix);
      connection.send(send.frame());
    } else if (effect instanceof FeedEffect.SendNotice notice) {
      connection.send(
          new Frame.Notice(source(), pipe.number(), databaseAtReceiver(), notice.what()));
    } else if (effect instanceof FeedEffect.Claim claim) {
      receiver = claim.clusterId();
      post(answerTo(claim.clusterId()));
    } else if (effect instanceof FeedEffect.GiveWay) {
      claims.tooOld(pipe.number());
    } else if (effect instanceof FeedEffect.OpenNext open) {
      openNext(open);
    } else if (effect instanceof FeedEffect.LookForPriorities look) {
      UUID receivedBy = receiver;
      onOpener(() -> changesets.lookForPriorities(look.position(), receivedBy));
    } else if (effect instanceof FeedEffect.Linger linger) {
      advances.linger(linger, feedTerms().priorityLinger().isPresent());
    } else if (effect instanceof FeedEffect.ReadProperties read) {
      UUID receivedBy = receiver;
      onOpener(() -> properties.read(read, receivedBy));
    } else if (effect instanceof FeedEffect.Stream stream) {
      stream(stream, connection);
    } else if (effect instanceof FeedEffect.Release released) {
      changesets.release(released.token());
    } else if (effect instanceof FeedEffect.SealSoon) {
      region.sealSoon();
    } else if (effect instanceof FeedEffect.QuarantineSeries hold) {
      omit(() -> region.quarantine(pipe.number(), hold.sinceIndex(), hold.series()));
    } else if (effect instanceof FeedEffect.AwaitRoom wait) {
      UUID receivedBy = receiver;
      omit(() -> region.awaitRoom(pipe.number(), pipe.scope(), receivedBy, wait.limit()));
    } else if (effect instanceof FeedEffect.AdmitWaiting admit) {
      onOpener(() -> admitOnWorker(admit));
    } else if (effect instanceof FeedEffect.Finished finished) {
      if (finished.dropped()) {
        dropTold.run();
      }
    } else if (effect instanceof FeedEffect.Log log) {
      log(log);
    }
  }

  private void openNext(FeedEffect.OpenNext open) {
    if (restriction.drains()) {
      return;
    }
    UUID receivedBy = receiver;
    Optional<RowStream> stream = rows;
    SessionNotes session = notes;
    Allowance allowance = restriction.allowance();
    int version = connection.version();
    FeedConnection from = connection;
    FeedState now = core.state();
    long checkpoint = checkpointedTo;
    Consumer<Optional<ReadyRange>> announce =
        next -> {
          if (version >= Opening.VERSION_8) {
            completeness
                .announce(session, receivedBy, now, checkpoint, next.isPresent())
                .ifPresent(frame -> onLoop(() -> sendOn(from, frame)));
          }
        };
    onOpener(
        () -> changesets.openNext(open, receivedBy, stream, session, allowance, version, announce));
  }

  private void sendOn(FeedConnection from, Frame.FromSender frame) {
    if (from == connection) {
      from.send(frame);
    }
  }

  private FeedEvent answerTo(UUID clusterId) {
    FeedClaims.Claim claim = claims.claim(region.id(), clusterId, pipe, clock.nowMs());
    if (claim instanceof FeedClaims.Claim.Unsettled) {
      return new FeedEvent.Unsettled();
    }
    String other = claim instanceof FeedClaims.Claim.Taken taken ? taken.by().name() : null;
    return new FeedEvent.Claimed(clusterId, other);
  }

  private void log(FeedEffect.Log log) {
    if (log.warn()) {
      LOG.warn("pipe {} {} of {}: {}", pipe.name(), region.id(), region.database(), log.text());
    } else {
      LOG.info("pipe {} {} of {}: {}", pipe.name(), region.id(), region.database(), log.text());
    }
  }

  private Source source() {
    return new Source(clusterId, region.id());
  }

  private String databaseAtReceiver() {
    return pipe.scope().prefix().map(region.database());
  }

  private void connect(HostPort address) {
    // Events are queued, not handled at once: they may come while effects are being carried out.
    FeedConnection[] made = new FeedConnection[1];
    made[0] =
        new FeedConnection(
            terms, clock, event -> loop.execute(() -> fromConnection(made[0], event)));
    connection = made[0];
    connection.countBytes(
        (sent, received) -> {
          sentBytes.add(sent);
          core.caller().exchanged(sent, received);
        });
    connection.streamOnlyWhile(restriction::isCurrent);
    connection.connect(loop, address);
  }

  private void probe(HostPort address) {
    // The answer is queued: it may come while effects are being carried out.
    probe = new Probe(loop, address, terms, clock, options.connectMsMax(), this::post);
    probe.start();
  }

  private void fromConnection(FeedConnection sender, FeedEvent event) {
    if (sender == connection
        && event instanceof FeedEvent.Received received
        && received.frame() instanceof Frame.KnownCoverage known) {
      notes.received(known);
    } else if (event instanceof FeedEvent.Received received
        && received.frame() instanceof Frame.Backups backups) {
      terms.backupsAnnounced(backups.rounds());
    } else if (sender == connection) {
      if (event instanceof FeedEvent.Received received) {
        noteRows(received.frame());
      }
      step(SenderPaths.restore(event, pipe.scope().prefix()));
    }
  }

  private void noteRows(Frame.FromReceiver frame) {
    if (frame instanceof Frame.RowsAccepted accepted && rows.isEmpty()) {
      rows = Optional.of(new RowStream(accepted, connection.version()));
    } else if (frame instanceof Frame.Welcome welcome) {
      checkpointedTo = welcome.start();
      welcomedBy = receiver;
      // The receiver announces any other position with CHECKPOINTED.
      if (welcome.start() == 0) {
        checkpointed(0);
      }
    } else if (frame instanceof Frame.Checkpointed checkpointed) {
      checkpointedTo = checkpointed.position();
      checkpointed(checkpointed.position());
    }
  }

  private void checkpointed(long position) {
    UUID receivedBy = receiver;
    FeedConnection from = connection;
    onOpener(
        () ->
            region
                .checkpointed(pipe.number(), receivedBy, position)
                .ifPresent(index -> onLoop(() -> settle(from, index))));
  }

  private void settle(FeedConnection from, long index) {
    if (from == connection) {
      notes.settled(index, connection.version()).ifPresent(connection::send);
    }
  }

  private void sendHello() {
    if (region.streams() && connection.version() >= Opening.VERSION_4) {
      connection.send(new Frame.RowsOffered());
    }
    EpochHistory epochs = region.epochs();
    connection.send(
        new Frame.Hello(
            source(),
            pipe.name(),
            pipe.number(),
            pipe.createdAtMs(),
            databaseAtReceiver(),
            pipe.scope().startTimeMs(),
            pipe.syncDeletions(),
            terms.precision().code(),
            epochs,
            region.logEnd()));
  }

  private void disconnect() {
    if (connection != null) {
      connection.close();
      connection = null;
    }
    if (probe != null) {
      probe.close();
      probe = null;
    }
    rows = Optional.empty();
    notes = new SessionNotes();
    advances.cancelLinger();
    changesets.closeAll();
  }

  private void onOpener(Runnable task) {
    try {
      openers.execute(task);
    } catch (RejectedExecutionException e) {
      LOG.debug("closing", e);
    }
  }

  /** Runs a call that omits series and returns their number on an opener. */
  private void omit(Callable<Integer> call) {
    onOpener(
        () -> {
          try {
            postWithQuarantine(new FeedEvent.SeriesQuarantined(call.call()));
          } catch (Exception | Error e) {
            LOG.warn("pipe {} {}: series cannot be quarantined", pipe.name(), region.id(), e);
            postWithQuarantine(new FeedEvent.QuarantineFailed(String.valueOf(e.getMessage())));
          }
        });
  }

  private void admitOnWorker(FeedEffect.AdmitWaiting admit) {
    try {
      region.admitWaiting(
          pipe.number(), pipe.scope(), pipe.syncDeletions(), admit.position(), admit.room());
      onLoop(this::countQuarantine);
    } catch (IOException e) {
      LOG.warn("pipe {} {}: waiting series cannot be released yet", pipe.name(), region.id(), e);
    }
  }

  private void stream(FeedEffect.Stream wanted, FeedConnection from) {
    changesets.stream(
        wanted, from, text -> loop.execute(() -> fromConnection(from, new FeedEvent.Lost(text))));
  }
}
