package io.sluice.datanode.ingest;

import io.netty.util.concurrent.EventExecutor;
import io.sluice.common.collect.LastUsed;
import io.sluice.common.thread.WriteGroup;
import io.sluice.common.time.MonotonicClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Lets the MQTT connections and the collectors of a node share their syncs. After a write, further
 * messages wait until the window has passed, or until one of their publishers cannot wait any
 * longer. Event loop only.
 */
public final class SyncWindow {
  /** Waking up for a message costs more than storing it, so frequent ones are read together. */
  private static final long READ_INTERVAL_MS = 10;

  private static final int DENSE_MESSAGES_MIN = 75;
  private static final long DENSE_WAIT_MS_MIN = 100;
  private static final int HOSTS_MAX = 10_000;

  private final long windowMs;
  private final int membersMax;
  private final EventExecutor loop;
  private final MonotonicClock clock;
  private final List<Member> waiting = new ArrayList<>();
  private final Map<String, Host> hosts = new LastUsed<>(HOSTS_MAX);
  private long endsAtMs = Long.MIN_VALUE;
  private boolean closed;

  /** The writing side of a connection. */
  public interface Writer {
    /** Begins to write the waiting messages. */
    void write(Optional<WriteGroup> group);

    /** Reports that the publisher's pace has caused an additional sync. */
    default void forcedSync() {}
  }

  /**
   * Creates the window of a node.
   *
   * @param membersMax the number of connections that can write at the same time
   */
  SyncWindow(long windowMs, int membersMax, EventExecutor loop, MonotonicClock clock) {
    this.windowMs = windowMs;
    this.membersMax = membersMax;
    this.loop = loop;
    this.clock = clock;
  }

  Member join(Writer writer, String address) {
    return new Member(writer, hosts.computeIfAbsent(address, first -> new Host()));
  }

  /** Has the waiting messages written, and all later ones without a wait. */
  void close() {
    closed = true;
    writeAll();
  }

  private void writeAll() {
    long nowMs = clock.nowMs();
    var group = Optional.of(new WriteGroup(waiting.size()));
    List<Member> members = List.copyOf(waiting);
    waiting.clear();
    members.forEach(member -> member.endWait(group, nowMs));
    endsAtMs = nowMs + windowMs;
  }

  /**
   * The connections of an address as one publisher, because a gateway may serve them in turn and
   * wait at each.
   */
  private final class Host {
    private final PublisherPace pace = new PublisherPace(windowMs, clock.nowMs());
    private int inFlight;
    private long waitingSinceMs;

    /** Null unless a member is waiting. */
    private Future<?> timer;

    void limitWait(Member latest, long nowMs) {
      if (timer == null) {
        waitingSinceMs = nowMs;
      } else {
        timer.cancel(false);
      }
      long dueMs = Math.min(endsAtMs, pace.deadlineMs(inFlight, nowMs));
      timer = loop.schedule(() -> latest.expire(dueMs), dueMs - nowMs, TimeUnit.MILLISECONDS);
    }

    void endWait(long nowMs) {
      if (timer != null) {
        timer.cancel(false);
        timer = null;
        pace.waited(waitingSinceMs, nowMs);
      }
    }
  }

  /** One connection. */
  final class Member {
    private final Writer writer;
    private final Host host;
    private final PublisherPace pace = new PublisherPace(windowMs, clock.nowMs());
    private int inFlight;
    private long waitingSinceMs;
    private int waitingMessages;

    /** Whether the last batch had many messages, and could wait for long. */
    private boolean dense;

    private boolean keptSending;

    /** Whether it no longer counts for its host, because it has kept sending during a wait. */
    private boolean independent;

    /** Null unless the member is waiting. */
    private Future<?> timer;

    private Member(Writer writer, Host host) {
      this.host = host;
      this.writer = writer;
    }

    /** Records a message that needs an acknowledgement. */
    void arrived() {
      long nowMs = clock.nowMs();
      // If slower connections could leave their host, only some would, and the rest would seem
      // irregular.
      long waitedMs = timer == null ? 0 : nowMs - waitingSinceMs;
      keptSending |= 5 * waitedMs > windowMs && 2 * waitedMs < windowMs;
      pace.arrived(++inFlight, nowMs);
      if (!independent) {
        host.pace.arrived(++host.inFlight, nowMs);
      }
    }

    void acknowledged() {
      inFlight--;
      host.inFlight -= independent ? 0 : 1;
    }

    /** Must be called at the end of the connection. */
    void leaveHost() {
      host.inFlight -= independent ? 0 : inFlight;
      independent = true;
    }

    /** Has the messages written now or later. No write of the connection may be in progress. */
    void writeSoon() {
      long nowMs = clock.nowMs();
      waitingMessages++;
      long dueMs = Math.min(endsAtMs, pace.deadlineMs(inFlight, nowMs));
      if (closed || dueMs <= nowMs) {
        expire(dueMs);
        return;
      }
      if (timer == null) {
        waiting.add(this);
        waitingSinceMs = nowMs;
      } else {
        timer.cancel(false);
      }
      timer = loop.schedule(() -> expire(dueMs), dueMs - nowMs, TimeUnit.MILLISECONDS);
      if (waiting.size() == membersMax) {
        writeAll();
      } else if (!independent && inFlight > 0) {
        host.limitWait(this, nowMs);
      }
    }

    /**
     * Returns for how long the connection may stay unread. Regular reads give regular timestamps,
     * which compress well.
     */
    long readPauseMs() {
      long nowMs = clock.nowMs();
      return dense && !pace.isBehind(nowMs)
          ? READ_INTERVAL_MS - Math.floorMod(nowMs, READ_INTERVAL_MS)
          : 0;
    }

    /** Like {@link #writeSoon}, without a wait. */
    void writeNow() {
      if (timer != null) {
        writeAll();
        return;
      }
      if (waiting.isEmpty()) {
        endsAtMs = clock.nowMs() + windowMs;
      }
      dense = false;
      waitingMessages = 0;
      writer.write(Optional.empty());
    }

    private void expire(long dueMs) {
      if (dueMs < endsAtMs) {
        writer.forcedSync();
      }
      writeNow();
    }

    private void endWait(Optional<WriteGroup> group, long nowMs) {
      timer.cancel(false);
      timer = null;
      host.endWait(nowMs);
      if (keptSending) {
        leaveHost();
      }
      if (inFlight > 0) {
        pace.waited(waitingSinceMs, nowMs);
      }
      dense = nowMs - waitingSinceMs >= DENSE_WAIT_MS_MIN && waitingMessages >= DENSE_MESSAGES_MIN;
      waitingMessages = 0;
      writer.write(group);
    }
  }
}
