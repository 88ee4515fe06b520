package io.sluice.sync.sender.core;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.link.Allowance;
import io.sluice.sync.sender.core.link.ConnectTurns;
import io.sluice.sync.sender.core.link.LinkScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * One (pipe, source region) as a state machine: events in, effects out; {@link FeedPhase} has the
 * transitions. Does no I/O and reads no clock; owned by one thread. A feed has no state that must
 * survive a restart: at each handshake the receiver says where to continue.
 */
public final class FeedCore {

  /** The least time between two looks for priority series during a linger. */
  private static final long LOOK_MS = 25;

  private final Receivers receivers;
  private final RangeFlow ranges;
  private final PropertyFlow properties;
  private final RoomFlow room;
  private final FeedHealth health;
  private final Watchdog watchdog;
  private final KeepAlive keepAlive;
  private final ConnectTurns.Caller caller;

  private final FeedLink link;

  private final List<FeedEffect> effects = new ArrayList<>();

  private Goal goal = Goal.REST;

  /** What the receiver was told last, STOP or DROP. */
  private Goal told;

  private long nowMs;

  /**
   * Even if nothing may be sent, the feed shakes hands once, because only the receiver knows the
   * position.
   */
  private Allowance allowance = Allowance.EVERYTHING;

  /** Whether the region has grown since the feed last looked for priority series. */
  private boolean unexamined;

  private long nextLookAtMs = Long.MIN_VALUE;
  private FeedTerms terms = FeedTerms.DEFAULT;
  private long sessionStart;

  private Health restrictionNotice = Health.NORMAL;

  /**
   * What the feed reports if the last rejection has named only series that were omitted already.
   */
  private Trouble refused;

  private enum Goal {
    REST,
    RUN,
    STOP,
    DROP
  }

  /**
   * @param region decides which of the receiver's DataNodes the feed prefers
   */
  public FeedCore(SyncSenderOptions options, UUID region, HostPort sink) {
    this(options, region, sink, false, new LinkScheduler());
  }

  /**
   * Creates a feed that also sends tags, attributes and aliases if {@code syncProperties} is set.
   *
   * @param scheduler shared by all feeds of the sink
   */
  public FeedCore(
      SyncSenderOptions options,
      UUID region,
      HostPort sink,
      boolean syncProperties,
      LinkScheduler scheduler) {

    this.health = new FeedHealth(options);
    this.watchdog = new Watchdog(options, scheduler.roundTrip());
    this.keepAlive = new KeepAlive(options, watchdog);
    this.receivers = new Receivers(region, sink, effects);

    this.ranges = new RangeFlow(options.windowChangesets(), scheduler.sends(), effects);
    this.properties = new PropertyFlow(syncProperties, ranges, effects);
    this.room = new RoomFlow(options, effects);
    this.caller = scheduler.connects().caller(options.retryDelayMsFirst());
    this.link =
        new FeedLink(
            options,
            caller,
            scheduler.sends().handshake(),
            receivers,
            ranges,
            health,
            watchdog,
            effects);
  }

  /** Handles an event; returns what to do, in this order. */
  public List<FeedEffect> step(FeedEvent event, long now) {
    nowMs = now;
    effects.clear();
    if (feeding() && keepAlive.isSilent() && !awaitsAnswer()) {
      watchdog.heard(nowMs);
    }
    if (event instanceof FeedEvent.Received || event instanceof FeedEvent.Heard) {
      link.heard(nowMs);
    }
    switch (link.phase().fit(event)) {
      case EXPECTED -> happened(event);
      case LATE -> late(event);
      case IMPOSSIBLE -> impossible(event);
    }
    for (FeedEffect effect : effects) {
      if (effect instanceof FeedEffect.Send) {
        watchdog.said(nowMs);
      }
    }
    return List.copyOf(effects);
  }

  private void late(FeedEvent event) {
    if (event instanceof FeedEvent.Opened opened) {
      effects.add(new FeedEffect.Release(opened.token()));
    }
  }

  private void impossible(FeedEvent event) {
    effects.add(FeedLog.impossible(event, link.phase()));
    assert false : event + " in phase " + link.phase();
  }

  private void happened(FeedEvent event) {
    if (event instanceof FeedEvent.Run) {
      run();
    } else if (event instanceof FeedEvent.Stop) {
      tell(Goal.STOP);
    } else if (event instanceof FeedEvent.Drop) {
      tell(Goal.DROP);
    } else if (event instanceof FeedEvent.Connected) {
      link.enter(FeedPhase.OPENING, nowMs);
    } else if (event instanceof FeedEvent.Lost lost) {
      link.lost(lost.text(), dropped(), nowMs);
    } else if (event instanceof FeedEvent.Claimed claimed) {
      claimed(claimed);
    } else if (event instanceof FeedEvent.Unsettled) {
      // An older pipe may be the one that feeds that cluster: asked again soon.
      link.retrySoon(nowMs);
    } else if (event instanceof FeedEvent.Received received) {
      received(received.frame());
    } else if (event instanceof FeedEvent.Learned learned) {
      receivers.heardOf(learned.clusterId(), learned.receivers());
    } else if (event instanceof FeedEvent.Probed probed) {
      link.probed(probed, nowMs);
      moveWhenDrained();
    } else if (event instanceof FeedEvent.SeriesQuarantined held) {
      quarantined(held.fresh());
    } else if (event instanceof FeedEvent.QuarantineFailed failed) {
      fail(Trouble.Cause.SOURCE, "holding back series: " + failed.text());
    } else if (event instanceof FeedEvent.QuarantineChanged changed) {
      health.quarantined(changed.conflicts());
      room.follow(changed);
    } else if (event instanceof FeedEvent.Overwritten overwritten) {
      health.shared(overwritten.shared(), nowMs);
    } else if (event instanceof FeedEvent.SamplingFound) {
      properties.samplingFound(feeding());
    } else if (event instanceof FeedEvent.Heard) {
      watchdog.moved(nowMs);
    } else if (event instanceof FeedEvent.PrioritiesFound) {
      if (quiet() && allowance == Allowance.PRIORITY_ONLY) {
        link.connect(nowMs);
      } else if (feeding()) {
        ranges.endLinger(nowMs);
      }
    } else if (event instanceof FeedEvent.Restricted restricted) {
      restricted(restricted);
    } else if (paused() && meansData(event)) {
      pause();
    } else if (event instanceof FeedEvent.Tick) {
      tick();
    } else {
      feed(event);
    }
  }

  private void run() {
    goal = Goal.RUN;
    link.onlyNotifies(false);
    if (link.isDown()) {
      link.connect(nowMs);
    }
  }

  private void tell(Goal what) {
    goal = what;
    link.onlyNotifies(true);
    health.dataFlows();
    if (feeding()) {
      sendNotice();
    } else if (link.isDown()) {
      link.connect(nowMs);
    }
  }

  private void restricted(FeedEvent.Restricted restricted) {
    boolean relaxed = paused() || restricted.allowance() == Allowance.EVERYTHING;
    allowance = restricted.allowance();
    link.allow(allowance);
    restrictionNotice = restricted.notice();
    if (!restricted.newSession()) {
      return;
    }
    if (feeding() && paused() && ranges.nothingLeft() && !properties.pending()) {
      link.closeWhileIdle(nowMs + keepAlive.quietMs(room.anyWaiting()));
    } else if (feeding() && paused()) {
      pause();
    } else if (feeding()) {
      link.close(FeedPhase.CONNECTING);
      link.connect(nowMs);
    } else if (!paused() && (resting() || (relaxed && link.phase() == FeedPhase.WAITING))) {
      link.connect(nowMs);
    }
  }

  /** Returns whether an event would lead to data being sent. */
  private boolean meansData(FeedEvent event) {
    return event instanceof FeedEvent.Opened
        || event instanceof FeedEvent.OpenedRows
        || (event instanceof FeedEvent.PropertiesRead read && read.batch().isPresent())
        || (event instanceof FeedEvent.Advanced && quiet());
  }

  private void pause() {
    link.close(FeedPhase.PAUSED);
  }

  /** A restricted feed that has sent all that it may connects only for a priority series. */
  private void connectIfDue() {
    if (!quiet() || allowance == Allowance.EVERYTHING) {
      link.connectIfDue(nowMs);
    } else if (unexamined) {
      unexamined = false;
      effects.add(new FeedEffect.LookForPriorities(ranges.position()));
    }
  }

  private boolean paused() {
    return allowance == Allowance.NOTHING;
  }

  private boolean feeding() {
    return link.phase() == FeedPhase.FEEDING;
  }

  private boolean dropped() {
    return goal == Goal.DROP;
  }

  private void fail(Trouble.Cause cause, String text) {
    link.fail(new Trouble(cause, text), dropped(), nowMs);
  }

  // ------------------------------------------------------------------ what the receiver says

  private void received(Frame.FromReceiver frame) {
    if (frame instanceof Frame.Refused refused
        && dropped()
        && receivers.atSink()
        && Trouble.of(refused.code(), refused.text()).cause() == Trouble.Cause.REFUSED) {
      // No operator will admit a pipe that no longer exists.
      told = goal;
      noticeDone();
    } else if (frame instanceof Frame.Refused refused) {
      link.refused(refused, dropped(), nowMs);
    } else if (frame instanceof Frame.Greeting greeting) {
      properties.greeted(greeting.version());
      keepAlive.greeted(greeting.version());
      room.greeted(greeting.version());
      greeted(greeting.clusterId());
    } else if (frame instanceof Frame.Welcome welcome) {
      welcome(welcome);
    } else if (frame instanceof Frame.NoticeDone) {
      noticeDone();
    } else if (frame instanceof Frame.Pong pong) {
      keepAlive.answered(pong);
    } else if (frame instanceof Frame.Wait) {
      watchdog.moved(nowMs);
    } else {
      answered(frame);
    }
  }

  private void greeted(UUID clusterId) {
    if (!receivers.greetedBy(clusterId)) {
      String text = receivers.currentText() + " belongs to another cluster, " + clusterId;
      link.failOver(new Trouble(Trouble.Cause.UNREACHABLE, text), dropped(), nowMs);
    } else if (goal == Goal.RUN) {
      effects.add(new FeedEffect.Claim(clusterId));
    } else {
      sendNotice();
    }
  }

  private void claimed(FeedEvent.Claimed claimed) {
    if (goal != Goal.RUN) {
      sendNotice();
    } else if (claimed.otherPipe() != null) {
      String text =
          "pipe " + claimed.otherPipe() + " already sends to cluster " + claimed.clusterId();
      fail(Trouble.Cause.REFUSED, text);
    } else {
      link.enter(FeedPhase.HELLO, nowMs);
      effects.add(new FeedEffect.SendHello());
    }
  }

  private void welcome(Frame.Welcome welcome) {
    receivers.named(welcome.receivers());
    if (goal != Goal.RUN) {
      sendNotice();
      return;
    }
    link.enter(FeedPhase.FEEDING, nowMs);
    health.welcomed(welcome.diverged());
    effects.add(FeedLog.connected(receivers.currentText(), welcome));
    ranges.begin(welcome.start(), nowMs);
    sessionStart = welcome.start();
    properties.begin();
    receivers.lookForBetter(nowMs);
  }

  private void answered(Frame.FromReceiver frame) {
    if (frame instanceof Frame.FileAccept accept) {
      watchdog.moved(nowMs);
      ranges.accepted(accept, nowMs);
    } else if (frame instanceof Frame.Applied applied) {
      if (ranges.applied(applied.end(), nowMs)) {
        watchdog.moved(nowMs);
        if (ranges.hasDelivered()) {
          dataFlows();
        }
        properties.readIfDue();
        moveWhenDrained();
      }
    } else if (frame instanceof Frame.Conflict conflict) {
      conflict(conflict);
    } else if (frame instanceof Frame.SeriesLimit limit) {
      seriesLimit(limit);
    } else if (frame instanceof Frame.Room answer) {
      room.received(answer.room());
    } else if (frame instanceof Frame.OfProperties ofProperties) {
      properties.received(ofProperties);
    } else if (frame instanceof Frame.Shared shared) {
      health.shared(shared, nowMs);
    }
  }

  // ------------------------------------------------------------------ what the receiver refuses

  private void conflict(Frame.Conflict conflict) {
    SeriesConflict first = conflict.series().get(0);
    refused =
        new Trouble(
            Trouble.Cause.CONFLICT,
            first.device() + "." + first.measurement() + ": " + first.reason());
    effects.add(FeedLog.refused(conflict));
    link.close(FeedPhase.QUARANTINING);
    effects.add(new FeedEffect.QuarantineSeries(conflict.end(), conflict.series()));
  }

  private void seriesLimit(Frame.SeriesLimit limit) {
    refused = new Trouble(Trouble.Cause.TRANSFER, limit.cause());
    room.rejected(nowMs);
    effects.add(FeedLog.noRoom(limit));
    link.close(FeedPhase.QUARANTINING);
    effects.add(new FeedEffect.AwaitRoom(limit));
  }

  private void quarantined(int fresh) {
    if (fresh > 0) {
      link.connect(nowMs);
    } else {
      // They were left out already and are refused all the same: without a delay this would loop.
      link.fail(refused, dropped(), nowMs);
    }
  }

  private void dataFlows() {
    health.dataFlows();
    receivers.takesData();
    caller.succeeded();
  }

  // ------------------------------------------------------------------ stop and drop

  private void sendNotice() {
    link.enter(FeedPhase.NOTICE, nowMs);
    told = goal;
    effects.add(
        new FeedEffect.SendNotice(dropped() ? Frame.Notice.What.DROP : Frame.Notice.What.STOP));
  }

  private void noticeDone() {
    link.close(FeedPhase.IDLE);
    caller.succeeded();
    health.dataFlows();
    if (goal == told) {
      goal = Goal.REST;
      effects.add(new FeedEffect.Finished(told == Goal.DROP));
    } else {
      // Started or dropped meanwhile: a session that was given notice takes no more.
      link.connect(nowMs);
    }
  }

  // ------------------------------------------------------------------ time

  private void tick() {
    health.tick(nowMs);
    switch (link.phase()) {
      case IDLE, PAUSED, QUARANTINING -> {}
      case WAITING, QUIET -> connectIfDue();
      case CONNECTING, OPENING, HELLO, FEEDING, NOTICE -> {
        if (link.onTime(owed(), dropped(), nowMs) && feeding()) {
          keepFeeding();
        }
      }
    }
  }

  /** What a session waits for the receiver to do; null for nothing. */
  private String owed() {
    if (!feeding()) {
      return "has not answered the handshake";
    }
    return ranges.isEmpty()
        ? null
        : "has accepted nothing of the range up to " + ranges.oldestEnd();
  }

  private boolean awaitsAnswer() {
    return !ranges.isEmpty() || properties.awaitsAnswer();
  }

  /** A priority series ends a linger as soon as its own, shorter linger has passed. */
  private void lookDuringLinger() {
    if (unexamined
        && nowMs >= nextLookAtMs
        && terms
            .priorityLinger()
            .filter(linger -> ranges.hasLingered(Math.max(LOOK_MS, linger.ms()), nowMs))
            .isPresent()) {
      unexamined = false;
      nextLookAtMs = nowMs + LOOK_MS;
      effects.add(new FeedEffect.LookForPriorities(ranges.announcedTo()));
    }
  }

  private void keepFeeding() {
    lookDuringLinger();
    properties.tick(nowMs);
    ranges.tick(nowMs);
    room.poll(ranges.position(), nowMs);
    // After a priority row, the pings of an idle connection cost about as much as a handshake.
    boolean needless =
        paused() || (allowance == Allowance.PRIORITY_ONLY && ranges.position() == sessionStart);
    if (ranges.nothingLeft()
        && !properties.pending()
        && !properties.reading()
        && (needless
            || watchdog.unmovedMs(nowMs)
                >= keepAlive.idleMsMax(ranges.position() > sessionStart))) {
      // A receiver of a thousand feeds need not keep connections of those with nothing to send.
      link.closeWhileIdle(nowMs + keepAlive.quietMs(room.anyWaiting()));
      unexamined = allowance == Allowance.PRIORITY_ONLY;
      return;
    }
    keepAlive.poll(awaitsAnswer(), nowMs).map(FeedEffect.Send::new).ifPresent(effects::add);
    if (watchdog.takeLull(nowMs)) {
      // If an Advanced event was lost, rows wait for one heartbeat at most.
      ranges.lookAgain(nowMs);
    }
    receivers.lookForBetter(nowMs);
  }

  /** Moves to the better address that has answered, as soon as nothing is under way. */
  private void moveWhenDrained() {
    if (!feeding() || !receivers.wantsToMove()) {
      return;
    }
    ranges.drain();
    if (ranges.drained()) {
      link.move(nowMs);
    }
  }

  // ------------------------------------------------------------------ ranges

  private void feed(FeedEvent event) {
    if (event instanceof FeedEvent.Advanced && quiet() && allowance == Allowance.PRIORITY_ONLY) {
      unexamined = true;
    } else if (event instanceof FeedEvent.Advanced && quiet()) {
      link.connect(nowMs);
    } else if (event instanceof FeedEvent.Advanced) {
      ranges.advanced(nowMs);
      unexamined = true;
      lookDuringLinger();
    } else if (event instanceof FeedEvent.OpenedRows opened) {
      announcing();
      ranges.openedRows(opened, nowMs);
    } else if (event instanceof FeedEvent.Owes owes) {
      ranges.owes(owes, nowMs);
    } else if (event instanceof FeedEvent.Lingered lingered) {
      ranges.lingered(lingered.token(), nowMs);
    } else if (event instanceof FeedEvent.Opened opened) {
      announcing();
      ranges.opened(opened, nowMs);
    } else if (event instanceof FeedEvent.OpenedEmpty empty) {
      announcing();
      ranges.openedEmpty(empty, nowMs);
    } else if (event instanceof FeedEvent.NoRange none) {
      if (ranges.noRange(none, nowMs)) {
        dataFlows();
      }
    } else if (event instanceof FeedEvent.OpenFailed failed && ranges.openFailed(failed.token())) {
      fail(Trouble.Cause.SOURCE, failed.text());
    } else if (event instanceof FeedEvent.PropertiesRead read) {
      if (read.batch().isPresent()) {
        watchdog.moved(nowMs);
      }
      properties.read(read);
    } else if (event instanceof FeedEvent.PropertiesReadFailed failed) {
      properties.readFailed(failed, nowMs);
    } else if (event instanceof FeedEvent.Sent) {
      ranges.sent(nowMs);
      watchdog.moved(nowMs);
    } else if (event instanceof FeedEvent.Delivered delivered) {
      ranges.delivered(delivered, nowMs);
      link.delivered(nowMs);
    } else if (event instanceof FeedEvent.Capacity capacity) {
      ranges.capacity(capacity.bytes(), nowMs);
    } else if (event instanceof FeedEvent.Streamed streamed) {
      ranges.streamed(streamed.token(), nowMs);
      watchdog.moved(nowMs);
      watchdog.said(nowMs);
    }
  }

  /** The time without progress is measured from the first range that waits for the receiver. */
  private void announcing() {
    if (ranges.isEmpty()) {
      watchdog.moved(nowMs);
    }
  }

  // ------------------------------------------------------------------ what can be seen

  /**
   * Returns the feed's place in the scheduler, to which the host reports the bytes of each
   * connection.
   */
  public ConnectTurns.Caller caller() {
    return caller;
  }

  /** Ends the feed, so that it holds back no other. The host closes the connection. */
  public void close() {
    link.close(FeedPhase.IDLE);
  }

  /** Returns whether rows are sent and not yet applied. */
  public boolean hasRowsInFlight() {
    return ranges.hasRowsInFlight();
  }

  /** Failures in a row, beyond the first, before WARN becomes ERROR. */
  public void retriesMax(int max) {
    health.retriesMax(max);
  }

  /** Follows the present attributes of the sink. */
  public void follow(FeedTerms present) {
    terms = present;
    link.liveFirst(present.liveFirst());
    keepAlive.metered(present.metered());
    room.metered(present.metered());
  }

  /** Always normal for a pipe that does not run. */
  public Health health() {
    return goal == Goal.RUN
        ? health.health().and(room.health()).and(properties.health()).and(restrictionNotice)
        : Health.NORMAL;
  }

  /** The log index up to which the receiver has confirmed everything as applied. */
  public long position() {
    return ranges.position();
  }

  /** Whether the receiver has applied all that the region held when it was last asked. */
  public boolean caughtUp() {
    return quiet() || (ranges.caughtUp() && !properties.pending());
  }

  /** Whether it waits without a connection for more to send. */
  public boolean quiet() {
    return link.phase() == FeedPhase.QUIET;
  }

  /**
   * Returns whether the feed has closed its connection because it has nothing to send, or may send
   * nothing.
   */
  public boolean resting() {
    return quiet() || link.phase() == FeedPhase.PAUSED;
  }

  /** As of the last step. */
  public FeedState state() {
    return new FeedState(
        health(),
        receivers.current(),
        feeding() || resting(),
        position(),
        properties.completeTo(),
        ranges.announcedTo(),
        ranges.appliedAtMs(),
        caughtUp(),
        ranges.bytesPerSecond(nowMs),
        ranges.receivedBytes(),
        goal == Goal.RUN && health.databaseRefused(),
        health.counts(),
        health.lastTrouble(),
        health.lastTroubleAtMs());
  }
}
