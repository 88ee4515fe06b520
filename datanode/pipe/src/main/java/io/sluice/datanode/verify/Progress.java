package io.sluice.datanode.verify;

import io.sluice.common.config.HostPort;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.ApplyResult;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Waits until a pipe has shipped everything written to a region so far. Thread-safe. */
public final class Progress {
  /** A pipe that makes no progress for this long cannot be compared. */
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
   * @param bytesPerSecond that have reached the receiver lately
   */
  public record Feed(long position, HostPort receiver, String health, long bytesPerSecond) {
    /** Bytes do not count while the feed fails, because it may send the same ones again. */
    private boolean progressedSince(Feed before) {
      return position > before.position || (bytesPerSecond > 0 && health.isEmpty());
    }
  }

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
   * @throws StatusException if the pipe stops making progress; the message says how far the pipe is
   */
  void awaitShipped(RegionAccess region) throws StatusException {
    // Ask the leader, not a feed: the feed may belong to a deposed leader.
    ApplyResult flushed = region.flush().join();
    if (!(flushed instanceof ApplyResult.Applied last)) {
      throw refused("the region cannot be sealed: " + flushed);
    }
    Backoff backoff = Backoff.within(clock, WAIT_MS_MAX, LOOK_EVERY_MS);
    Optional<Feed> feed = feeds.of(region.id());
    while (feed.isEmpty() || feed.get().position() < last.index()) {
      if (backoff.expired()) {
        throw refused(tooLong(feed, last.index()));
      }
      backoff.pause(e -> refused("this node is closing"));
      Optional<Feed> before = feed;
      feed = feeds.of(region.id());
      if (before.isPresent() && feed.isPresent() && feed.get().progressedSince(before.get())) {
        backoff.extend();
      }
    }
  }

  private static String tooLong(Optional<Feed> feed, long wanted) {
    return feed.map(
            now ->
                "the pipe has made no progress for "
                    + WAIT_MS_MAX / 1_000
                    + " s: it is at index "
                    + now.position()
                    + " of "
                    + wanted
                    + (now.health().isEmpty() ? "" : " (" + now.health() + ")"))
        .orElse("no DataNode is sending it");
  }

  private static StatusException refused(String why) {
    return new StatusException(StatusCode.PIPE_ERROR, why);
  }
}
