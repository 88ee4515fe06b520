package io.sluice.datanode.replication.catchup;

import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.replication.raft.GroupLogs;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.store.IncomingImage;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches the leader's durable image for a replica whose next entry the leader's log has no more.
 * When it fails the leader's next notice starts it anew. One at a time: Ratis sees to that.
 */
public final class SnapshotInstall {
  private static final Logger LOG = LoggerFactory.getLogger(SnapshotInstall.class);

  /** A copy that fails is tried again after this. */
  private static final long PAUSE_MS = 2_000;

  /** A leader repeats its notice many times within this. */
  private static final long ANSWER_WAIT_MS = 15_000;

  private static final long NEVER = Long.MIN_VALUE;

  /** A failure is said no more often than this. */
  private static final long SAY_MS = 60_000;

  private final UUID region;
  private final IncomingImage incoming;
  private final PeerReplicas peers;
  private final Executor copies;
  private final MonotonicClock clock;
  private final Supplier<GroupLogs> logs;
  private final Others others;
  private volatile long notBeforeMs = Long.MIN_VALUE;
  private volatile long silentUntilMs = Long.MIN_VALUE;
  private volatile long answeredAtMs = NEVER;

  /** What else is to be copied before an image is whole. */
  public interface Others {
    void copyFrom(int leader) throws IOException;
  }

  public SnapshotInstall(
      UUID region,
      IncomingImage incoming,
      PeerReplicas peers,
      Executor copies,
      MonotonicClock clock,
      Supplier<GroupLogs> logs,
      Others others) {
    this.region = region;
    this.incoming = incoming;
    this.peers = peers;
    this.copies = copies;
    this.clock = clock;
    this.logs = logs;
    this.others = others;
  }

  /**
   * Does not block.
   *
   * @param first the entry with which the leader's log begins
   * @return completes with what arrived whole, null when the log here goes on to there anyway
   */
  public CompletableFuture<TermIndex> from(int leader, TermIndex first) {
    return copied(leader, first)
        .whenComplete(
            (image, failure) -> {
              if (failure == null) {
                answeredAtMs = clock.nowMs();
              }
            });
  }

  /** Raft has seen what {@link #from} completed with, or starts anew. */
  public void taken() {
    answeredAtMs = NEVER;
  }

  /**
   * Ratis takes nothing from a leader between the answer to its notice and the next notice. When
   * somebody else leads meanwhile, whose log goes back far enough, there is no next one: then the
   * group has to start anew. True once for each answer.
   */
  public boolean forgotten(long nowMs) {
    long since = answeredAtMs;
    if (since == NEVER || nowMs - since <= ANSWER_WAIT_MS) {
      return false;
    }
    answeredAtMs = NEVER;
    LOG.info("Region {}: the leader whose image was copied leads no more; starting anew", region);
    return true;
  }

  private CompletableFuture<TermIndex> copied(int leader, TermIndex first) {
    if (clock.nowMs() < notBeforeMs) {
      return CompletableFuture.completedFuture(null);
    }
    try {
      return CompletableFuture.supplyAsync(() -> pull(leader, first), copies);
    } catch (RejectedExecutionException e) {
      LOG.debug("Region {}: no thread is free to copy an image", region, e);
      return CompletableFuture.completedFuture(null);
    }
  }

  private TermIndex pull(int leader, TermIndex first) {
    try {
      // A log that ends just before the leader's needs the image too: the leader can only append
      // after an entry whose term it still knows.
      if (first.getIndex() == 0 || logs.get().contains(region, first)) {
        return null;
      }
      LOG.info(
          "Region {}: copying the image of DataNode {}, whose log begins at {}",
          region,
          leader,
          first.getIndex());
      peers.copyImage(region, leader, incoming.begin());
      if (incoming.arrivedIndex() < logs.get().lastIndex(region)) {
        // Ratis would keep the overruled entries before the image, and might send them later.
        throw new IOException("the image ends before the uncommitted entries of this replica");
      }
      others.copyFrom(leader);
      RegionImage image = incoming.publish();
      LOG.info("Region {}: the image as of log index {} arrived", region, image.index());
      return TermIndex.valueOf(image.term(), image.index());
    } catch (IOException | RuntimeException | Error e) {
      long nowMs = clock.nowMs();
      notBeforeMs = nowMs + PAUSE_MS;
      if (nowMs >= silentUntilMs) {
        silentUntilMs = nowMs + SAY_MS;
        LOG.warn(
            "Region {}: the image of DataNode {} could not be copied; trying again",
            region,
            leader,
            e);
      }
      throw new CompletionException(e);
    }
  }
}
