package io.sluice.sync.sender;

import io.sluice.common.config.HostPort;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.net.Feed;
import io.sluice.sync.sender.port.SourceRegion;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * Tells receivers that pipes were dropped, for each region that this node leads. Regions that it
 * begins to lead later tell too, since nobody may have told for them: they had no leader, or one
 * that ended before the receiver could be reached. Guarded by its {@link SyncSender}.
 */
final class DropNotices {
  /** How long after a drop receivers are told of it. */
  private static final long TOLD_MS_MAX = 24 * 3_600_000;

  /** Of more dropped pipes, those that were dropped last are kept. */
  private static final int PIPES_MAX = 100;

  /**
   * Feeds of one dropped pipe at a time, besides those it had. A node may come to lead thousands of
   * regions at once.
   */
  private static final int FEEDS_MAX = 100;

  private final MonotonicClock clock;

  /** By pipe number, in the order of the drops. */
  private final Map<Long, Dropped> dropped = new LinkedHashMap<>();

  private static final class Dropped {
    /** Has a feed for each region whose receiver is being told. */
    final PipeFeeds pipe;

    final long atMs;

    /** Regions whose receiver knows. */
    final Set<UUID> told = new HashSet<>();

    /** Whether regions wait because there are {@link #FEEDS_MAX} feeds. */
    boolean more;

    Dropped(PipeFeeds pipe, long atMs) {
      this.pipe = pipe;
      this.atMs = atMs;
    }

    void follow(Collection<SourceRegion> led) {
      more = false;
      for (SourceRegion region : led) {
        if (pipe.all().size() >= FEEDS_MAX) {
          more = true;
          return;
        }
        Feed added =
            told.contains(region.id()) || !pipe.everSelected(region) ? null : pipe.add(region);
        if (added != null) {
          added.drop();
        }
      }
    }

    boolean told(UUID region, Collection<SourceRegion> led) {
      Feed feed = pipe.remove(region);
      if (feed == null) {
        return false;
      }
      feed.close();
      told.add(region);
      if (more && pipe.all().size() <= FEEDS_MAX / 2) {
        follow(led);
      }
      return pipe.all().isEmpty();
    }

    void close() {
      pipe.all().forEach(Feed::close);
    }
  }

  DropNotices(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Begins with the feeds it has; {@link #follow} adds those of other regions. */
  void begin(PipeFeeds pipe) {
    Dropped before = dropped.remove(pipe.spec().number());
    if (before != null) {
      before.close();
    }
    dropped.put(pipe.spec().number(), new Dropped(pipe, clock.nowMs()));
    pipe.all().forEach(Feed::drop);
    if (dropped.size() > PIPES_MAX) {
      dropped.remove(dropped.keySet().iterator().next()).close();
    }
  }

  /**
   * @param led the regions that this node leads now
   */
  void follow(Collection<SourceRegion> led) {
    long nowMs = clock.nowMs();
    dropped
        .values()
        .removeIf(
            one -> {
              boolean over = nowMs - one.atMs >= TOLD_MS_MAX;
              if (over) {
                one.close();
              }
              return over;
            });
    dropped.values().forEach(one -> one.follow(led));
  }

  /**
   * The region's receiver knows.
   *
   * @param led the regions that this node leads now
   * @return whether all receivers of its pipe do now
   */
  boolean told(long pipeNumber, UUID region, Collection<SourceRegion> led) {
    Dropped pipe = dropped.get(pipeNumber);
    return pipe != null && pipe.told(region, led);
  }

  /** Sinks whose receivers have not confirmed a drop. */
  Set<HostPort> sinks() {
    return dropped.values().stream()
        .filter(one -> !one.pipe.all().isEmpty())
        .map(one -> one.pipe.sink())
        .collect(Collectors.toSet());
  }

  void close() {
    dropped.values().forEach(Dropped::close);
    dropped.clear();
  }
}
