package io.sluice.datanode.mqtt;

import io.netty.util.concurrent.EventExecutor;
import io.sluice.common.thread.WriteGroup;
import io.sluice.common.time.MonotonicClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Lets the MQTT connections of a node share their syncs. After a write, further messages wait until
 * the window has passed, or until one of their publishers cannot wait any longer. Event loop only.
 */
final class SyncWindow {
  /** Waking up for a message costs more than storing it, so frequent ones are read together. */
  private static final long READ_INTERVAL_MS = 10;

  private static final int DENSE_MESSAGES_MIN = 75;

  private final long windowMs;
  private final int membersMax;
  private final EventExecutor loop;
  private final MonotonicClock clock;
  private final List<Member> waiting = new ArrayList<>();
  private long endsAtMs = Long.MIN_VALUE;

  /** The writing side of a connection. */
  interface Writer {
    /** Begins to write the waiting messages. */
    void write(Optional<WriteGroup> group);

    /** Reports that the publisher's pace has caused an additional sync. */
    void forcedSync();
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

  Member join(Writer writer) {
    return new Member(writer);
  }

  private void writeAll() {
    long nowMs = clock.nowMs();
    var group = Optional.of(new WriteGroup(waiting.size()));
    List<Member> members = List.copyOf(waiting);
    waiting.clear();
    members.forEach(member -> member.endWait(group, nowMs));
    endsAtMs = nowMs + windowMs;
  }

  /** One connection. */
  final class Member {
    private final Writer writer;
    private final PublisherPace pace = new PublisherPace(windowMs, clock.nowMs());
    private int inFlight;
    private long waitingSinceMs;
    private int waitingMessages;

    /** Whether the last batch had many messages, and has waited until the end of its window. */
    private boolean dense;

    /** Null unless the member is waiting. */
    private Future<?> timer;

    private Member(Writer writer) {
      this.writer = writer;
    }

    /** Records a message that needs an acknowledgement. */
    void arrived() {
      pace.arrived(++inFlight, clock.nowMs());
    }

    void acknowledged() {
      inFlight--;
    }

    /** Has the messages written now or later. No write of the connection may be in progress. */
    void writeSoon() {
      long nowMs = clock.nowMs();
      waitingMessages++;
      long dueMs = Math.min(endsAtMs, pace.deadlineMs(inFlight, nowMs));
      if (dueMs <= nowMs) {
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
      if (inFlight > 0) {
        pace.waited(waitingSinceMs, nowMs);
      }
      dense = nowMs >= endsAtMs && waitingMessages >= DENSE_MESSAGES_MIN;
      waitingMessages = 0;
      writer.write(group);
    }
  }
}
