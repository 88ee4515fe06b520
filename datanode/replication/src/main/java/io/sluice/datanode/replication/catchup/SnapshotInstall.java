package io.sluice.datanode.replication.catchup;

import io.sluice.common.time.MonotonicClock;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.PeerReplicas;
import io.sluice.storage.region.store.IncomingImage;
import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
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
  private final NextIndex next;
  private final Others others;
  private volatile long notBeforeMs = Long.MIN_VALUE;
  private volatile long silentUntilMs = Long.MIN_VALUE;
  private volatile long answeredAtMs = NEVER;

  /** The log index this replica needs next. */
  public interface NextIndex {
    long get() throws IOException;
  }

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
      NextIndex next,
      Others others) {
    this.region = region;
    this.incoming = incoming;
    this.peers = peers;
    this.copies = copies;
    this.clock = clock;
    this.next = next;
    this.others = others;
  }

  /**
   * Does not block.
   *
   * @param firstIndex where the leader's log begins
   * @return completes with what arrived whole, null when the log here goes on to there anyway
   */
  public CompletableFuture<TermIndex> from(int leader, long firstIndex) {
    return copied(leader, firstIndex)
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

  private CompletableFuture<TermIndex> copied(int leader, long firstIndex) {
    if (clock.nowMs() < notBeforeMs) {
      return CompletableFuture.completedFuture(null);
    }
    try {
      return CompletableFuture.supplyAsync(() -> pull(leader, firstIndex), copies);
    } catch (RejectedExecutionException e) {
      LOG.debug("Region {}: no thread is free to copy an image", region, e);
      return CompletableFuture.completedFuture(null);
    }
  }

  private TermIndex pull(int leader, long firstIndex) {
    try {
      if (next.get() >= firstIndex) {
        return null;
      }
      LOG.info(
          "Region {}: copying the image of DataNode {}, whose log begins at {}",
          region,
          leader,
          firstIndex);
      peers.copyImage(region, leader, incoming.begin());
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
