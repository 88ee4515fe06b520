package io.sluice.sim.sync;

import io.sluice.common.path.PathPattern;
import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.sim.SimWorld;
import io.sluice.sim.sync.Point.Place;
import io.sluice.sim.sync.SendingRegion.Deleted;
import io.sluice.sync.sender.core.FeedEffect;
import io.sluice.sync.sender.core.FeedEvent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The sending cluster: one region with changing leaders, and one pipe, which may be dropped and
 * recreated.
 */
final class SendingCluster {
  static final String DATABASE = "root.e";
  private static final long FSYNC_MS_MAX = 40;
  private static final long DOWN_MS_MAX = 5_000;

  final SimWorld<SyncFault> world;
  final SyncTruth truth;
  final SimCloud cloud;
  final Source source;

  /** Whether the pipe has SyncDelOp. */
  final boolean deletions;

  /** Whether the pipe offers rows; set before the history begins. */
  boolean streams;

  BacklogOrder order = BacklogOrder.IN_ORDER;

  /** Whether the byte budget is used up. */
  boolean bulkPaused;

  private final List<SimFeed> feeds = new ArrayList<>();
  private SendingRegion region;
  private SendingRegion copy;

  /** The feed of the pipe; null while there is no pipe or no leader. */
  private SimFeed current;

  private long pipeNumber = 1;
  private boolean exists = true;
  private boolean runs = true;
  private boolean up = true;

  /** Incremented by each crash; tasks of an earlier life do not run. */
  private long life;

  private int unsynced;
  private long values;
  private long cables;
  private long newestArrived;

  SendingCluster(SimWorld<SyncFault> world, SyncTruth truth, SimCloud cloud) {
    this.world = world;
    this.truth = truth;
    this.cloud = cloud;
    this.source = new Source(newId(), newId());
    this.deletions = world.random.nextInt(5) > 0;
    this.region = new SendingRegion(newNumber());
    feed();
  }

  private SendingCluster(SendingCluster image) {
    this.world = image.world;
    this.truth = image.truth;
    this.cloud = image.cloud;
    this.source = image.source;
    this.deletions = image.deletions;
    this.region = image.region.copy();
    this.values = image.values + 1_000_000;
    region.newLeader(newNumber());
    feed();
  }

  /** Creates another machine with a copy of this one's disk, and so with the same ids. */
  SendingCluster flashed() {
    return new SendingCluster(this);
  }

  private UUID newId() {
    return new UUID(world.random.nextLong(), world.random.nextLong());
  }

  private long newNumber() {
    return Math.max(1, world.random.nextLong() >>> 1);
  }

  SendingRegion region() {
    return region;
  }

  /** Whether the receiver has confirmed everything as applied. */
  boolean caughtUp() {
    return current != null
        && current.attached()
        && current.core.caughtUp()
        && region.completeTo(pipeNumber, current.core.position()) >= region.lastDataIndex();
  }

  SimFeed current() {
    return current;
  }

  long nextCable() {
    return ++cables;
  }

  /**
   * @return whether something of a later connection has arrived before
   */
  boolean arrives(long cable) {
    boolean overtaken = cable < newestArrived;
    newestArrived = Math.max(newestArrived, cable);
    return overtaken;
  }

  Frame.Hello hello(SimFeed feed) {
    EpochHistory epochs = feed.region().epochs();
    return new Frame.Hello(
        source,
        "p",
        feed.pipeNumber,
        0,
        DATABASE,
        Long.MIN_VALUE,
        deletions,
        TimePrecision.MILLISECOND.code(),
        epochs,
        feed.region().logEnd());
  }

  // ---------------------------------------------------------------- rows

  private void advanced() {
    feeds.forEach(feed -> feed.post(new FeedEvent.Advanced()));
  }

  void write() {
    if (!up) {
      return;
    }
    Set<Place> places = new LinkedHashSet<>();
    int series = world.random.nextInt(Point.SERIES);
    for (int i = world.random.nextInt(3); i >= 0; i--) {
      places.add(new Place(series, world.random.nextInt(Point.TIMES)));
    }
    unsynced++;
    // Writes may overtake each other until they are synced; values follow their order in the log.
    onceSynced(
        () -> region.write(places.stream().map(place -> new Point(place, ++values)).toList()));
  }

  void delete() {
    if (!up) {
      return;
    }
    boolean whole = world.random.nextInt(4) == 0;
    world.count(whole ? SyncFault.SERIES_DELETED : SyncFault.DELETION);
    long first = world.random.nextInt(Point.TIMES);
    long last = first + world.random.nextInt(Point.TIMES);
    unsynced++;
    TimeRange range = whole ? TimeRange.ALL : new TimeRange(first, last);
    Deleted what = new Deleted(world.random.nextInt(Point.SERIES), range, whole);
    onceSynced(() -> region.delete(what));
  }

  void changeType() {
    if (up) {
      world.count(SyncFault.TYPE_CHANGED);
      int series = world.random.nextInt(Point.SERIES);
      unsynced++;
      onceSynced(() -> region.changeType(series));
    }
  }

  private void onceSynced(Runnable apply) {
    long then = life;
    world.after(
        world.between(1, FSYNC_MS_MAX),
        () -> {
          if (life == then) {
            unsynced--;
            apply.run();
            advanced();
          }
        });
  }

  void seal() {
    if (up) {
      region.seal();
      advanced();
    }
  }

  /** Seals the points in memory, which a feed waits for. */
  void seal(SimFeed asks) {
    if (asks == current) {
      seal();
    }
  }

  void compact() {
    // Deleted points must stay while a pipe without SyncDelOp has a gap, as PipeRetention ensures.
    boolean dropsDeleted = deletions || order.equals(BacklogOrder.IN_ORDER);
    if (up && region.compact(world.random.nextInt(1 << 20), dropsDeleted)) {
      world.count(SyncFault.COMPACTION);
      truth.compacted();
    }
  }

  /** Records quarantined series in the log, which only the leader can do. */
  FeedEvent quarantine(SimFeed asks, FeedEffect.QuarantineSeries hold) {
    if (!up || asks != current) {
      return new FeedEvent.QuarantineFailed("deposed");
    }
    region.quarantine(
        asks.pipeNumber,
        region.completeTo(asks.pipeNumber, hold.sinceIndex() - 1) + 1,
        hold.series());
    return new FeedEvent.SeriesQuarantined(hold.series().size());
  }

  /** RETRY PIPE ... QUARANTINE. */
  void retry() {
    if (up && exists && region.rejoin(pipeNumber)) {
      world.count(SyncFault.SERIES_RETRIED);
      advanced();
    }
  }

  // ---------------------------------------------------------------- the pipe

  private void feed() {
    current = new SimFeed(this, region, pipeNumber);
    feeds.add(current);
    if (runs) {
      current.post(new FeedEvent.Run());
    }
  }

  void stop() {
    if (up && exists && runs) {
      world.count(SyncFault.PIPE_STOPPED);
      runs = false;
      current.post(new FeedEvent.Stop());
    }
  }

  void start() {
    if (up && exists && !runs) {
      world.count(SyncFault.PIPE_STARTED);
      runs = true;
      current.post(new FeedEvent.Run());
    }
  }

  void drop() {
    if (up && exists) {
      world.count(SyncFault.PIPE_DROPPED);
      current.post(new FeedEvent.Drop());
      exists = false;
      current = null;
      world.after(world.between(0, 3_000), this::create);
    }
  }

  private void create() {
    pipeNumber++;
    exists = true;
    runs = true;
    if (up) {
      feed();
    }
  }

  /** The receiver was told that the pipe was stopped or dropped. */
  void finished(SimFeed feed) {
    if (feed != current) {
      feeds.remove(feed);
      feed.close();
    }
  }

  // ---------------------------------------------------------------- machines

  /** Decides before each effect of a feed whether the machine dies. */
  boolean dies() {
    if (up && world.strikes(SyncFault.SENDER_CRASH, 0.001)) {
      crash();
    }
    return !up;
  }

  /** The machine dies at this moment. */
  void dieNow() {
    if (up) {
      world.count(SyncFault.SENDER_CRASH);
      crash();
    }
  }

  private void crash() {
    life++;
    up = false;
    if (unsynced > 0) {
      world.count(SyncFault.SENDER_UNSYNCED_LOST);
    }
    unsynced = 0;
    feeds.forEach(SimFeed::close);
    feeds.clear();
    current = null;
    world.after(world.between(100, DOWN_MS_MAX), this::comeBack);
  }

  private void comeBack() {
    up = true;
    region.newLeader(newNumber());
    if (exists) {
      feed();
    }
  }

  void changeLeader() {
    if (!up || current == null) {
      return;
    }
    world.count(SyncFault.SENDER_LEADER_CHANGE);
    SimFeed deposed = current;
    deposed.depose();
    region.newLeader(newNumber());
    if (streams) {
      region.holdOpenRange();
    }
    feed();
    if (world.strikes(SyncFault.DEPOSED_SENDER_GOES_ON, 0.5)) {
      world.after(world.between(100, 4_000), () -> leave(deposed));
    } else {
      leave(deposed);
    }
  }

  private void leave(SimFeed deposed) {
    feeds.remove(deposed);
    deposed.close();
  }

  void backUp() {
    copy = region.copy();
  }

  void restore() {
    if (up && copy != null) {
      world.count(SyncFault.SENDER_RESTORED);
      truth.senderLoses(region, copy);
      region = copy.copy();
      crash();
    }
  }

  /** ALTER PIPESINK: chooses another order, with or without priorities. */
  void reorder() {
    List<PathPattern> urgent =
        Stream.of("root.e.d1.s", "root.e.d4.*", "root.e.d0.*")
            .limit(world.random.nextInt(3))
            .map(PathPattern::parse)
            .toList();
    order = new BacklogOrder(urgent.isEmpty() || world.random.nextInt(4) > 0, urgent);
    pauseBulk(false);
  }

  void pauseBulk(boolean paused) {
    bulkPaused = paused && !order.priorities().isEmpty();
    advanced();
  }
}
