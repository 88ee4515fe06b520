package io.sluice.datanode.verify;

import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.ApplyResult;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits until a pipe has shipped everything written to a region so far. Thread-safe. */
public final class Progress {
  /**
   * Enough for a pipe that is nearly up to date; one that is further behind cannot be compared yet.
   */
  static final long WAIT_MS_MAX = 60_000;

  private static final Logger LOG = LoggerFactory.getLogger(Progress.class);
  private static final long LOOK_EVERY_MS = 100;

  private final Feeds feeds;
  private final MonotonicClock clock;

  /** The progress of one pipe's feeds. */
  public interface Feeds {
    /** The region's feed; empty while none is known. May block. */
    Optional<Feed> of(UUID region) throws StatusException;
  }

  /**
   * @param position the receiver has applied everything up to it
   * @param receiver the address connected to, or last tried
   * @param health the feed's error; empty if there is none
   */
  public record Feed(long position, HostPort receiver, String health) {}

  Progress(Feeds feeds, MonotonicClock clock) {
    this.feeds = feeds;
    this.clock = clock;
  }

  Optional<Feed> of(UUID region) throws StatusException {
    return feeds.of(region);
  }

  /** The receiver's address that the region's feed uses now; empty if unknown. */
  List<HostPort> receivers(UUID region) {
    try {
      return feeds.of(region).map(Feed::receiver).stream().toList();
    } catch (StatusException e) {
      LOG.debug("no feed of region {}", region, e);
      return List.of();
    }
  }

  /**
   * Returns once the receiver has everything that is in the region now.
   *
   * @throws StatusException if that takes too long; the message says how far the pipe is
   */
  void awaitShipped(RegionAccess region) throws StatusException {
    // Ask the leader, not a feed: the feed may belong to a deposed leader.
    ApplyResult flushed = region.flush().join();
    if (!(flushed instanceof ApplyResult.Applied last)) {
      throw refused("the region cannot be sealed: " + flushed);
    }
    long deadlineMs = clock.nowMs() + WAIT_MS_MAX;
    Optional<Feed> feed = feeds.of(region.id());
    while (feed.isEmpty() || feed.get().position() < last.index()) {
      if (clock.nowMs() >= deadlineMs) {
        throw refused(tooLong(feed, last.index()));
      }
      pause();
      feed = feeds.of(region.id());
    }
  }

  private static String tooLong(Optional<Feed> feed, long wanted) {
    return feed.map(
            now ->
                "the pipe did not send its backlog within "
                    + WAIT_MS_MAX / 1_000
                    + " s: it is at index "
                    + now.position()
                    + " of "
                    + wanted
                    + (now.health().isEmpty() ? "" : " (" + now.health() + ")"))
        .orElse("no DataNode is sending it");
  }

  private static void pause() throws StatusException {
    try {
      TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw refused("this node is closing");
    }
  }

  private static StatusException refused(String why) {
    return new StatusException(StatusCode.PIPE_ERROR, why);
  }
}
