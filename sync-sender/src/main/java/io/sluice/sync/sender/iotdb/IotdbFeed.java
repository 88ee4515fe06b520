package io.sluice.sync.sender.iotdb;

import io.sluice.common.problem.ProblemCode;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.RetryDelay;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.config.SyncSenderOptions;
import io.sluice.sync.sender.core.FeedHealth;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.core.RateMeter;
import io.sluice.sync.sender.core.Trouble;
import io.sluice.sync.sender.core.link.Allowance;
import io.sluice.sync.sender.net.Feed;
import io.sluice.sync.sender.port.Backlog;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.report.FeedReport;
import io.sluice.sync.sender.report.Shipped;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one region through one pipe to IoTDB. It runs the steps of a {@link RegionDelivery} on the
 * thread of the pipe's link, repeats them after failures, and reports their state. Thread-safe.
 */
public final class IotdbFeed implements Feed {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  /** Each attempt sends a rejected file again, so the delay grows to this. */
  private static final long REJECTED_RETRY_MS_MAX = 300_000;

  private static final long DELAY_CHECK_MS = 1_000;
  private static final Health NO_PROPERTIES =
      Health.warning(
          ProblemCode.PROPERTIES_IGNORED,
          "tags, attributes and aliases are not sent, because the receiver is IoTDB");

  private final SyncSenderOptions options;
  private final PipeSpec pipe;
  private final SourceRegion region;
  private final IotdbLink link;
  private final MonotonicClock clock;
  private final Runnable dropped;
  private final RegionDelivery delivery;
  private final Runnable tick = this::tick;

  /** Whether a step is waiting for the link's thread. */
  private final AtomicBoolean queued = new AtomicBoolean();

  private volatile boolean running;
  private volatile long notBeforeMs = Long.MIN_VALUE;

  /** The session of the last step; null if that step had none. */
  private volatile IotdbSession session;

  // The link's thread writes the remaining fields while it holds this object's lock.
  private final FeedHealth health;
  private final RateMeter rate = new RateMeter();
  private long sentBytes;
  private long countedBytes;
  private long receivedBytes;
  private long acknowledgedAtMs;
  private long caughtUpAtMs;

  /**
   * Creates a feed, which is idle until it is told to run.
   *
   * @param dropped runs on the link's thread when {@link #drop} has finished
   */
  public IotdbFeed(
      SyncSenderOptions options,
      PipeSpec pipe,
      SourceRegion region,
      IotdbLink link,
      MonotonicClock clock,
      Runnable dropped) {
    this.options = options;
    this.pipe = pipe;
    this.region = region;
    this.link = link;
    this.clock = clock;
    this.dropped = dropped;
    this.delivery = new RegionDelivery(pipe, region, link.sink(), clock);
    this.health = new FeedHealth(options);
  }

  @Override
  public void run() {
    running = true;
    notBeforeMs = Long.MIN_VALUE;
    link.join(tick);
    advanced();
  }

  @Override
  public void stop() {
    running = false;
    link.leave(tick);
  }

  @Override
  public void close() {
    stop();
  }

  @Override
  public void drop() {
    stop();
    link.schedule(
        () -> {
          region.forgetPipe(pipe.number(), pipe.destination());
          dropped.run();
        },
        0);
  }

  @Override
  public void advanced() {
    if (queued.compareAndSet(false, true)) {
      link.schedule(this::takeTurn, 0);
    }
  }

  /** Notices a closed connection, after which rows must be sent again, and a missed advance. */
  private void tick() {
    if (!connected() || !caughtUp() || delivery.position() < region.sealedIndex()) {
      advanced();
    }
  }

  private boolean connected() {
    IotdbSession current = session;
    return current != null && current.connection().isOpen();
  }

  private boolean paused() {
    return link.restriction().mode() == Allowance.NOTHING;
  }

  private boolean caughtUp() {
    return delivery.sentTo() >= region.lastDataIndex();
  }

  private void takeTurn() {
    long nowMs = clock.nowMs();
    if (running && nowMs < notBeforeMs) {
      link.schedule(this::takeTurn, Math.min(DELAY_CHECK_MS, notBeforeMs - nowMs));
      return;
    }
    queued.set(false);
    try {
      if (running && !paused()) {
        step();
      }
    } catch (IOException | RuntimeException | Error e) {
      // A connection that has waited for the end of a pause may be lost, and needs no operator.
      if (running && !paused()) {
        failed(e);
      }
    }
  }

  private void step() throws IOException {
    if (!connected()) {
      session = null;
      delivery.rewind();
    }
    IotdbSession current = link.session();
    if (current != session) {
      began(current);
    }
    long startMs = clock.nowMs();
    long sentTo = delivery.sentTo();
    long position = delivery.position();
    countedBytes = current.connection().sentBytes();
    RegionDelivery.Outcome outcome;
    try {
      outcome = delivery.step(current, this::fileReached);
    } finally {
      count(0);
    }
    succeeded(
        sentTo != delivery.sentTo() || position != delivery.position(),
        outcome == RegionDelivery.Outcome.ROWS_SENT || caughtUp(),
        startMs);
    if (outcome == RegionDelivery.Outcome.ROWS_SENT) {
      notBeforeMs = clock.nowMs() + link.terms().linger().ms();
    } else if (outcome == RegionDelivery.Outcome.MORE) {
      advanced();
    }
  }

  private void began(IotdbSession fresh) {
    delivery.rewind();
    session = fresh;
    synchronized (this) {
      health.welcomed(false);
    }
    LOG.info(
        "pipe {} {} of {}: connected to IoTDB {} at {}, start at {}",
        pipe.name(),
        region.id(),
        region.database(),
        link.version(),
        link.sink(),
        delivery.position());
  }

  private void fileReached(long offset) throws IOException {
    count(offset);
    // IoTDB discards an incomplete file with its connection, so the transfer waits on it.
    while (running && paused()) {
      session.connection().pause(DELAY_CHECK_MS);
    }
    if (!running) {
      throw new IOException("the feed has stopped");
    }
  }

  private synchronized void count(long bytesOfFile) {
    long bytes = session.connection().sentBytes() - countedBytes;
    countedBytes += bytes;
    sentBytes += bytes;
    receivedBytes = bytesOfFile;
    if (bytes > 0) {
      rate.add(clock.nowMs(), bytes);
    }
  }

  private synchronized void succeeded(boolean acknowledged, boolean complete, long startMs) {
    health.dataFlows();
    if (acknowledged) {
      acknowledgedAtMs = clock.nowMs();
    }
    if (complete) {
      caughtUpAtMs = startMs;
    }
  }

  private synchronized void failed(Throwable cause) {
    Trouble trouble = troubleOf(cause);
    long nowMs = clock.nowMs();
    health.failed(trouble, session != null, nowMs);
    int failures = health.failuresInRow();
    long delayMs =
        session != null && cause instanceof RejectedException
            ? new RetryDelay(options.retryDelayMsFirst(), REJECTED_RETRY_MS_MAX)
                .afterFailures(failures + 1)
            : health.retryDelayMs(1, false);
    if (health.worthLogging()) {
      LOG.warn(
          "pipe {} {} of {}: {}: {} (failure {} in a row, again in {} ms)",
          pipe.name(),
          region.id(),
          region.database(),
          trouble.cause(),
          trouble.text(),
          failures,
          delayMs,
          cause instanceof IOException ? null : cause);
    }
    notBeforeMs = nowMs + delayMs;
    advanced();
  }

  private static Trouble troubleOf(Throwable cause) {
    if (cause instanceof RejectedException rejected) {
      return rejected.trouble();
    }
    return new Trouble(
        cause instanceof ConnectionException ? Trouble.Cause.UNREACHABLE : Trouble.Cause.SOURCE,
        String.valueOf(cause.getMessage()));
  }

  @Override
  public synchronized void retriesMax(int max) {
    health.retriesMax(max);
  }

  @Override
  public synchronized Health health() {
    if (!running) {
      return Health.NORMAL;
    }
    if (session == null && link.isLoggedIn()) {
      // Another feed has connected, and this one waits for its turn.
      health.welcomed(false);
    }
    health.quarantined(region.quarantined(pipe.number()).conflicts());
    return health
        .health()
        .and(pipe.scope().syncProperties() ? NO_PROPERTIES : Health.NORMAL)
        .and(link.restriction().health());
  }

  @Override
  public Shipped shipped() {
    long position = delivery.position();
    return new Shipped(
        pipe.number(),
        pipe.name(),
        region.completeTo(pipe.number(), position),
        position,
        position,
        pipe.syncDeletions(),
        pipe.scope().selection(),
        null);
  }

  @Override
  public FeedReport report() {
    boolean connected = connected();
    long position = connected ? delivery.sentTo() : delivery.position();
    long completeTo = region.completeTo(pipe.number(), position);
    Backlog backlog = region.backlog(pipe.number(), position, 0);
    long lastDataIndex = region.lastDataIndex();
    synchronized (this) {
      return new FeedReport(
          pipe.name(),
          pipe.number(),
          region.id(),
          region.database(),
          health(),
          link.sink(),
          connected,
          completeTo,
          lastDataIndex,
          acknowledgedAtMs,
          connected && completeTo >= lastDataIndex,
          caughtUpAtMs,
          backlog,
          rate.bytesPerSecond(clock.nowMs()),
          receivedBytes,
          sentBytes,
          false,
          health.counts(),
          health.lastTrouble(),
          health.lastTroubleAtMs(),
          Optional.of(link.version()));
    }
  }
}
