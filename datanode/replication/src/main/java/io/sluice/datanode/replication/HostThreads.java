package io.sluice.datanode.replication;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.thread.DaemonThreads;
import io.sluice.common.thread.ThreadPool;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.replication.group.ReplicatedLog;
import io.sluice.datanode.replication.replica.Compaction;
import io.sluice.datanode.replication.replica.FileTools;
import io.sluice.datanode.replication.replica.Proposals;
import io.sluice.datanode.replication.replica.ReplicaContext;
import io.sluice.datanode.replication.replica.SchemaAdmission;
import io.sluice.datanode.replication.replica.SealPace;
import io.sluice.datanode.replication.replica.SpaceLimits;
import io.sluice.storage.region.compact.FileExpiry;
import io.sluice.storage.region.compact.PipeFloors;
import io.sluice.storage.region.replica.FirstEntries;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.scrub.CorruptFileRegister;
import java.util.Collection;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The threads all regions of a node share. */
final class HostThreads implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HostThreads.class);
  private static final long TICK_MS = 50;
  private static final long STOP_WAIT_MS = 30_000;

  /** What depends on a write's outcome runs on these: short work, or it delays other writers. */
  private static final int ANSWER_THREADS = 4;

  /** Blocking calls to other nodes, all regions together; there is no queue for more. */
  private static final int COPY_THREADS_MAX = 16;

  private static final int COPY_THREAD_IDLE_SECONDS = 60;

  /** Writing a small file is waiting for the disk, which serves several at once as fast as one. */
  private static final int FLUSHER_THREADS = 16;

  /** One long merge does not keep all other regions waiting. */
  private static final int MERGE_THREADS = 2;

  /**
   * What comes in every two seconds at an idle node goes to the thread that waited longest: those
   * that a busy time has left must go sooner than their turn comes.
   */
  private static final int THREAD_IDLE_SECONDS = 5;

  private final MonotonicClock clock;
  private final SealPace sealPace = new SealPace();
  private final Supplier<Collection<ReplicatedLog>> logs;
  private final ScheduledExecutorService chores =
      Executors.newSingleThreadScheduledExecutor(DaemonThreads.numbered("region-chores"));
  private final ExecutorService flusher =
      atMost(FLUSHER_THREADS, DaemonThreads.numbered("region-flusher"));
  private final ExecutorService answers =
      atMost(ANSWER_THREADS, DaemonThreads.numbered("region-answers"));
  private final ExecutorService copies =
      ThreadPool.withoutQueue(
          DaemonThreads.numbered("region-copies"), COPY_THREADS_MAX, COPY_THREAD_IDLE_SECONDS);
  private final ExecutorService mergers =
      atMost(MERGE_THREADS, DaemonThreads.numbered("region-merger").ofLowPriority());
  private final ExecutorService replicaRestarter =
      ThreadPool.started(DaemonThreads.numbered("region-restarts"), 1);

  HostThreads(MonotonicClock clock, Supplier<Collection<ReplicatedLog>> logs) {
    this.clock = clock;
    this.logs = logs;
  }

  private static ExecutorService atMost(int threads, ThreadFactory made) {
    return ThreadPool.withQueue(made, threads, Integer.MAX_VALUE, THREAD_IDLE_SECONDS);
  }

  ReplicaContext forReplica(
      Proposals.Limits limits,
      PeerReplicas peers,
      CorruptFileRegister corrupt,
      FileTools files,
      PipeFloors floors,
      Supplier<FileExpiry> expiry,
      Supplier<SpaceLimits> quotas,
      Supplier<ClusterFeatures> features,
      FirstEntries firstEntries) {
    return new ReplicaContext(
        chores,
        flusher,
        answers,
        copies,
        limits,
        new SchemaAdmission(limits.memtables().schema(), peers, copies, clock),
        sealPace,
        quotas,
        peers,
        corrupt,
        new Compaction.Tools(files, floors, expiry, features, corrupt, mergers, clock),
        features,
        firstEntries,
        clock);
  }

  Executor replicaRestarter() {
    return replicaRestarter;
  }

  /**
   * @param also run after each round of ticks
   */
  void start(LongConsumer also) {
    chores.scheduleWithFixedDelay(() -> tickAll(also), TICK_MS, TICK_MS, TimeUnit.MILLISECONDS);
  }

  /**
   * Whatever is thrown is caught: the timer would never call again, and nothing would be sealed.
   */
  private void tickAll(LongConsumer also) {
    long nowMs = clock.nowMs();
    tickReplicas(nowMs);
    try {
      also.accept(nowMs);
    } catch (RuntimeException | Error e) {
      LOG.warn("Looking after the regions failed", e);
    }
  }

  private void tickReplicas(long nowMs) {
    for (ReplicatedLog log : logs.get()) {
      try {
        log.tick(nowMs);
      } catch (RuntimeException | Error e) {
        LOG.warn("{}: looking after it failed", log, e);
      }
    }
  }

  @Override
  public void close() {
    // Nothing of theirs is worth waiting for: what did not arrive is fetched again.
    copies.shutdownNow();
    replicaRestarter.shutdownNow();
    for (ExecutorService executor :
        new ExecutorService[] {copies, replicaRestarter, chores, mergers, flusher, answers}) {
      executor.shutdown();
      try {
        if (!executor.awaitTermination(STOP_WAIT_MS, TimeUnit.MILLISECONDS)) {
          executor.shutdownNow();
        }
      } catch (InterruptedException e) {
        executor.shutdownNow();
        Thread.currentThread().interrupt();
      }
    }
  }
}
