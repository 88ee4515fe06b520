package io.sluice.sync.sender;

import io.sluice.common.config.HostPort;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.core.Health;
import io.sluice.sync.sender.iotdb.IotdbLink;
import io.sluice.sync.sender.net.CurrentTerms;
import io.sluice.sync.sender.net.Feed;
import io.sluice.sync.sender.net.RegionFeed;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.report.Shipped;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** A pipe and its feeds, one for each region led here. Guarded by its {@link SyncSender}. */
final class PipeFeeds {
  private final CurrentTerms terms;
  private final IotdbLink iotdb;
  private final NewFeed newFeed;
  private final Map<UUID, Feed> feeds = new HashMap<>();

  /** The closed feeds of a former address or selection, until their regions have new ones. */
  private final Map<UUID, Feed> predecessors = new HashMap<>();

  private PipeSpec spec;
  private boolean running;

  /** The regions led here whose database the selection excludes. They get no feed. */
  private Set<UUID> excluded = Set.of();

  /** Makes a feed, which is idle until it is told to run. */
  interface NewFeed {
    Feed of(PipeFeeds pipe, SourceRegion region);
  }

  PipeFeeds(PipeSpec spec, CurrentTerms terms, IotdbLink iotdb, NewFeed newFeed) {
    this.iotdb = iotdb;
    this.spec = spec;
    this.terms = terms;
    this.newFeed = newFeed;
  }

  PipeSpec spec() {
    return spec;
  }

  /** Ends all feeds if the selection has changed. {@link #follow} starts new ones. */
  void alter(PipeSpec altered) {
    if (!altered.scope().equals(spec.scope())) {
      spec = altered;
      renewFeeds();
    }
  }

  /**
   * Ends all feeds. {@link #follow} starts successors, which ask the receiver for their positions.
   */
  void renewFeeds() {
    predecessors.putAll(feeds);
    endFeeds();
  }

  /** Ends all feeds, so that {@link #follow} starts new ones. */
  void endFeeds() {
    feeds.values().forEach(Feed::close);
    feeds.clear();
  }

  /** Takes over from the feeds of a sink that has moved, if only their receiver may answer. */
  void succeed(PipeFeeds former) {
    predecessors.putAll(former.predecessors);
    predecessors.putAll(former.feeds);
    Optional<UUID> receiver = spec.receiverCluster();
    boolean pinnedBefore = former.spec.receiverCluster().equals(receiver);
    predecessors
        .values()
        .removeIf(
            feed ->
                receiver.isEmpty()
                    || !(pinnedBefore || receiver.get().equals(feed.shipped().receiver())));
  }

  CurrentTerms terms() {
    return terms;
  }

  IotdbLink iotdb() {
    return iotdb;
  }

  HostPort sink() {
    return new HostPort(spec.host(), spec.port());
  }

  Collection<Feed> all() {
    return feeds.values();
  }

  boolean running() {
    return running;
  }

  void run() {
    running = true;
    feeds.values().forEach(Feed::run);
  }

  /** Stops all feeds; each tells its receiver, once it is reachable. */
  void stop() {
    running = false;
    feeds.values().forEach(Feed::stop);
  }

  /** The pipe was dropped: its feeds stay only until they have told their receivers. */
  void dropped() {
    running = false;
  }

  /**
   * Ends the feeds of regions that this node does not lead any more, and starts missing ones if the
   * pipe runs.
   */
  void follow(Map<UUID, SourceRegion> led) {
    excluded =
        led.values().stream()
            .filter(region -> !selects(region))
            .map(SourceRegion::id)
            .collect(Collectors.toSet());
    if (spec.scope().revision() > 0) {
      led.values().stream()
          .filter(region -> !excludes(region.id()))
          .forEach(region -> region.selectionChanged(spec.number(), spec.scope()));
    }
    feeds
        .entrySet()
        .removeIf(
            feed -> {
              SourceRegion region = led.get(feed.getKey());
              boolean gone = region == null || !ships(region, led);
              if (gone) {
                feed.getValue().close();
              }
              return gone;
            });
    List<SourceRegion> shipped =
        led.values().stream().filter(region -> ships(region, led)).toList();
    List<Feed> added = new ArrayList<>();
    for (SourceRegion region : shipped) {
      region.holdRows(spec.number());
      // The feeds of a stopped pipe are replaced too, because they note when rows are written.
      if (running || predecessors.containsKey(region.id())) {
        Optional.ofNullable(add(region)).ifPresent(added::add);
      }
    }
    for (SourceRegion region : shipped) {
      if (feeds.get(region.id()) instanceof RegionFeed feed) {
        feed.waitFor(
            region.awaitedDrops(spec.number()).stream()
                .map(drop -> Optional.ofNullable((RegionFeed) feeds.get(drop)))
                .toList());
      }
    }
    if (running) {
      added.forEach(Feed::run);
    }
  }

  private boolean ships(SourceRegion region, Map<UUID, SourceRegion> led) {
    return !excludes(region.id())
        && (region.shippedBy(spec.number()) || mayOvertakeDrops(region, led));
  }

  /**
   * Returns whether the priority series of a recreated database may go before the bulk of the
   * dropped one. A deletion would remove them.
   */
  private boolean mayOvertakeDrops(SourceRegion region, Map<UUID, SourceRegion> led) {
    List<UUID> drops = region.awaitedDrops(spec.number());
    return !drops.isEmpty()
        && !spec.syncDeletions()
        && !iotdb.inUse()
        && !terms.now().backlogOrder().priorities().isEmpty()
        && drops.stream()
            .map(led::get)
            .allMatch(drop -> drop != null && drop.database().equals(region.database()));
  }

  private boolean selects(SourceRegion region) {
    return spec.scope().selection().overlapsDatabase(region.database());
  }

  /** Returns whether the receiver may know the region, under this selection or a former one. */
  boolean everSelected(SourceRegion region) {
    return selects(region)
        || spec.scope().formerSelections().stream()
            .anyMatch(former -> former.overlapsDatabase(region.database()));
  }

  /** Returns whether the pipe needs nothing from a region that is led here. */
  boolean excludes(UUID region) {
    return excluded.contains(region);
  }

  /**
   * @return null when the region has a feed
   */
  Feed add(SourceRegion region) {
    if (feeds.containsKey(region.id())) {
      return null;
    }
    Feed feed = newFeed.of(this, region);
    if (predecessors.remove(region.id()) instanceof RegionFeed former
        && feed instanceof RegionFeed next) {
      next.succeed(former);
    }
    feeds.put(region.id(), feed);
    return feed;
  }

  /**
   * @return null when the region has none
   */
  Feed remove(UUID region) {
    return feeds.remove(region);
  }

  void forEach(BiConsumer<UUID, Feed> action) {
    feeds.forEach(action);
  }

  /** The worst health of all feeds. */
  Health health() {
    Health worst = feeds.isEmpty() ? terms.restriction().health() : Health.NORMAL;
    for (Feed feed : feeds.values()) {
      worst = worst.and(feed.health());
    }
    return worst;
  }

  void report(UUID region, Health finding) {
    Feed feed = feeds.get(region);
    if (feed != null) {
      feed.finding(finding);
    }
  }

  Shipped shipped(UUID region) {
    // Another leader may have sent more meanwhile, so the position of an ended feed is worth
    // nothing.
    Feed feed = feeds.get(region);
    return feed != null
        ? feed.shipped()
        : new Shipped(
            spec.number(),
            spec.name(),
            0,
            0,
            0,
            spec.syncDeletions(),
            spec.scope().selection(),
            null);
  }
}
