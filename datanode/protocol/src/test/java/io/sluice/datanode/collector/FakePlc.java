package io.sluice.datanode.collector;

import io.sluice.common.value.Quality;
import io.sluice.datanode.collector.core.Notification;
import io.sluice.datanode.collector.core.Reading;
import io.sluice.datanode.collector.core.Subscription;
import io.sluice.datanode.collector.core.Ticks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/**
 * An OPC UA server in virtual time, with the shortcomings that real ones have. Every change of a
 * variable has a new value.
 */
final class FakePlc {
  static final long STEP_MS = 250;

  final Traits traits;
  final List<Change> changes = new ArrayList<>();

  /** The last change of each variable that exists. */
  final Map<String, Change> variables = new TreeMap<>();

  final Map<String, Session> sessions = new HashMap<>();
  long nowMs = 1_800_000_000_000L;
  long clockErrorMs;

  /** The additional error of the times of messages. */
  long publishErrorMs;

  /** The resolution of the timestamps of values; 0 if the server sends none. */
  long resolutionMs = 1;

  /** Whether the variables alternate between 0 and 1 instead. */
  boolean toggles;

  /** How long after their source timestamps the server gets the values of some variables. */
  final Map<String, Long> lagsMs = new HashMap<>();

  /** The variables whose node IDs have been reassigned. Any other has its name as its ID. */
  final Map<String, String> nodeIds = new HashMap<>();

  /** The values of the variables that are arrays. */
  final Map<Change, List<Long>> arrays = new HashMap<>();

  // What the server grants.
  long samplingMsMin;
  long publishingMsMin;
  int keepAliveCyclesMin = 1;
  long sessionTimeoutMs = 600_000;
  int itemsMax = Integer.MAX_VALUE;
  boolean refusesDeadbands;

  long startMs = nowMs;
  int namespace = 1;
  long subscriptionIds;
  long tickets;

  /** What the server can do. */
  record Traits(
      int queueSize,
      int valuesPerMessage,
      boolean flagsOverflow,
      boolean republishes,
      boolean transfers,
      boolean datesRepeats) {
    static final Traits CAPABLE = new Traits(600, 7, true, true, true, true);
  }

  /** A value, with the true time and the server's time of its appearance at its source. */
  record Change(String variable, long value, long atMs, long sourceTime) {}

  /** A session. Its feed is null unless it has a subscription. */
  static final class Session {
    Feed feed;
    int requests;
    Deque<Notification> wire = new ArrayDeque<>();
  }

  /** A monitored item. */
  static final class Item {
    final Deque<Change> queue = new ArrayDeque<>();
    String nodeId;
    Change sampled;
    boolean overflow;
    boolean removed;
  }

  /** A subscription. It collects the values of a round at the round's start. */
  final class Feed {
    final long id = ++subscriptionIds;
    final Map<Integer, Item> items = new TreeMap<>();
    final Map<Long, Notification> unacknowledged = new HashMap<>();
    private final Deque<Reading> round = new ArrayDeque<>();
    Subscription.Timing timing;
    int valuesPerMessage;
    boolean frozen;
    private long number = 1;
    private long sentAtMs = nowMs;

    void sample(Item item) {
      Change present = variables.get(variableOf(item.nodeId));
      if (item.removed || Objects.equals(present, item.sampled)) {
        return;
      }
      item.removed = present == null;
      item.sampled = present;
      item.queue.add(item.removed ? new Change(item.nodeId, 0, nowMs, time()) : present);
      if (item.queue.size() > traits.queueSize) {
        item.queue.remove();
        item.overflow = traits.flagsOverflow && traits.queueSize > 1;
      }
    }

    private void collect(int handle, Item item) {
      for (Change change = item.queue.poll(); change != null; change = item.queue.poll()) {
        round.add(
            change.value == 0
                ? new Reading(
                    handle,
                    null,
                    null,
                    Quality.BAD,
                    item.overflow,
                    Ticks.NONE,
                    change.sourceTime,
                    Reading.Defect.REMOVED)
                : new Reading(
                    handle,
                    TSDataType.INT64,
                    valueOf(change),
                    Quality.GOOD,
                    item.overflow,
                    timestampOf(change.sourceTime),
                    timestampOf(change.sourceTime + lagMs(change.variable) * Ticks.MS),
                    null));
        item.overflow = false;
      }
    }

    void publish(Session session) {
      long idle = (nowMs - sentAtMs) * Ticks.MS;
      if (frozen || session.requests == 0) {
        return;
      }
      if (round.isEmpty() && idle >= timing.publishing()) {
        items.forEach(this::collect);
      }
      if (round.isEmpty() && idle >= timing.keepAlive()) {
        send(
            session,
            new Notification(number, Notification.Kind.KEEP_ALIVE, publishTime(), List.of()));
      }
      while (!round.isEmpty() && session.requests > 0) {
        List<Reading> readings =
            Stream.generate(round::remove)
                .limit(Math.min(round.size(), Math.min(valuesPerMessage, traits.valuesPerMessage)))
                .toList();
        var message =
            new Notification(
                number++,
                round.isEmpty() ? Notification.Kind.COMPLETE : Notification.Kind.PARTIAL,
                publishTime(),
                readings);
        unacknowledged.put(message.number(), message);
        send(session, message);
      }
    }

    private long publishTime() {
      return time() + publishErrorMs * Ticks.MS;
    }

    private void send(Session session, Notification message) {
      session.requests--;
      session.wire.add(message);
      sentAtMs = nowMs;
    }
  }

  FakePlc(Traits traits) {
    this.traits = traits;
    List.of("fast", "slow", "optional").forEach(this::change);
    variables.put(
        "constant", new Change("constant", -1, nowMs, time() - 30 * 86_400 * Ticks.SECOND));
  }

  long time() {
    return (nowMs + clockErrorMs) * Ticks.MS;
  }

  private long timestampOf(long time) {
    return resolutionMs == 0 ? Ticks.NONE : time - time % (resolutionMs * Ticks.MS);
  }

  private Object valueOf(Change change) {
    if (arrays.containsKey(change)) {
      return arrays.get(change);
    }
    return toggles ? change.atMs / 1_000 % 2 : change.value;
  }

  long lagMs(String variable) {
    return lagsMs.getOrDefault(variable, 0L);
  }

  /** Returns an empty text for an unknown ID. */
  String variableOf(String nodeId) {
    return variables.keySet().stream()
        .filter(name -> idOf(name).equals(nodeId))
        .findAny()
        .orElse("");
  }

  String idOf(String variable) {
    return "ns=" + namespace + ";s=" + nodeIds.getOrDefault(variable, variable);
  }

  Subscription.Timing revise(Subscription.Timing wanted) {
    long publishing = Math.max(wanted.publishing(), publishingMsMin * Ticks.MS);
    long cycles = Math.max(keepAliveCyclesMin, wanted.keepAlive() / wanted.publishing());
    return new Subscription.Timing(publishing, cycles * publishing, wanted.lifetime());
  }

  void setArray(String variable, List<Long> elements) {
    change(variable);
    arrays.put(variables.get(variable), elements);
  }

  void change(String variable) {
    long atMs = nowMs - lagMs(variable);
    var change =
        new Change(variable, changes.size() + 1L, atMs, time() - lagMs(variable) * Ticks.MS);
    changes.add(change);
    variables.put(variable, change);
  }

  /** The variables change at the full second, and are sampled 750 ms later. */
  void pass(long ms) {
    for (long endMs = nowMs + ms; nowMs < endMs; ) {
      nowMs += STEP_MS;
      if (nowMs % 1_000 == 0) {
        change("fast");
      }
      if (nowMs % 1_000 == 0 && variables.containsKey("optional")) {
        change("optional");
      }
      if (nowMs % 37_000 == 0) {
        change("slow");
      }
      sessions.values().stream().filter(session -> session.feed != null).forEach(this::serve);
    }
  }

  private void serve(Session session) {
    Feed feed = session.feed;
    if (nowMs % 1_000 == 750) {
      feed.items.values().forEach(feed::sample);
    }
    feed.publish(session);
    if ((nowMs - feed.sentAtMs) * Ticks.MS > feed.timing.lifetime()) {
      session.feed = null;
    }
  }

  /**
   * Restarts with another namespace index, and gives the first subscription ID to another client.
   */
  void restart() {
    sessions.clear();
    pass(5_000);
    startMs = nowMs;
    namespace++;
    subscriptionIds = 0;
    var other = new Session();
    other.feed = new Feed();
    other.feed.timing = MonitoredItems.TIMING;
    sessions.put("other", other);
  }
}
