package io.sluice.sync.receiver.net;

import io.sluice.common.sync.Source;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeScale;
import io.sluice.sync.receiver.config.SyncReceiverOptions;
import io.sluice.sync.receiver.core.Displacements;
import io.sluice.sync.receiver.core.LogDivergences;
import io.sluice.sync.receiver.port.ChangesetSplitter;
import io.sluice.sync.receiver.port.SenderUsers;
import io.sluice.sync.receiver.port.TargetCluster;
import io.sluice.sync.receiver.staging.StagingArea;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What all sessions of a receiver share. Thread-safe.
 *
 * @param workers run what may block
 * @param sessionNumbers draws a session's number, random and never 0
 * @param users in whose names senders come
 * @param feeding the session that feeds each source; a newer one takes its place
 * @param divergences of sources' logs
 * @param pendingBytes read for all senders and not yet worked off
 * @param tasksEnded by the workers, for all senders
 * @param comparing a permit for each question about what is held here that is answered at once
 * @param repairing a permit for each file whose rows are brought at once
 * @param heartbeatSlots a permit for each heartbeat connection that stays open
 */
public record SessionHost(
    SyncReceiverOptions options,
    TargetCluster cluster,
    ChangesetSplitter splitter,
    StagingArea staging,
    Executor workers,
    MonotonicClock clock,
    LongSupplier sessionNumbers,
    SenderUsers users,
    Map<Feed, ReceiverSession> feeding,
    LogDivergences divergences,
    Displacements displacements,
    AtomicLong pendingBytes,
    AtomicLong tasksEnded,
    LongAdder appliedPoints,
    Semaphore comparing,
    Semaphore repairing,
    Semaphore heartbeatSlots,
    RowMemory rowMemory) {
  /** Of the workers, for comparisons; loads have the others. */
  private static final int COMPARING_MAX = 2;

  /** Each takes room on the disk, and is made into a file of a region. */
  private static final int REPAIRING_MAX = 1;

  private static final int SESSIONS_PER_SENDER_MIN = 16;
  private static final int SESSIONS_PER_FREE_CONNECTION = 4;

  /** A source in one database. Senders to different databases never displace each other. */
  record Feed(Source source, String database) {}

  public SessionHost(
      SyncReceiverOptions options,
      TargetCluster cluster,
      ChangesetSplitter splitter,
      StagingArea staging,
      Executor workers,
      MonotonicClock clock,
      LongSupplier sessionNumbers,
      SenderUsers users) {
    this(
        options,
        cluster,
        splitter,
        staging,
        workers,
        clock,
        sessionNumbers,
        users,
        new ConcurrentHashMap<>(),
        new LogDivergences(),
        new Displacements(),
        new AtomicLong(),
        new AtomicLong(),
        new LongAdder(),
        new Semaphore(COMPARING_MAX),
        new Semaphore(REPAIRING_MAX),
        new Semaphore(options.connectionsMax() / 2),
        new RowMemory());
  }

  /**
   * Returns whether a cluster has so many sessions that it must leave the remaining connections to
   * others. It needs one for each region, so a flood of new databases could take them all.
   */
  boolean hasItsShareOfSessions(UUID cluster) {
    int heartbeats = options.connectionsMax() / 2 - heartbeatSlots.availablePermits();
    int free = options.connectionsMax() - heartbeats - feeding.size();
    int share = Math.max(SESSIONS_PER_SENDER_MIN, SESSIONS_PER_FREE_CONNECTION * free);
    return feeding.size() >= share
        && feeding.keySet().stream().filter(feed -> feed.source.clusterId().equals(cluster)).count()
            >= share;
  }

  /** Returns this host as seen by a sender whose timestamps need this conversion. */
  SessionHost converting(Supplier<TimeScale> scale) {
    return cluster.precision() == TimePrecision.MILLISECOND
        ? this
        : new SessionHost(
            options,
            cluster.converting(scale),
            splitter.convertingTimes(scale),
            staging,
            workers,
            clock,
            sessionNumbers,
            users,
            feeding,
            divergences,
            displacements,
            pendingBytes,
            tasksEnded,
            appliedPoints,
            comparing,
            repairing,
            heartbeatSlots,
            rowMemory);
  }
}
