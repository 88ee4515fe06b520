package io.sluice.datanode.ingest;

import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.common.thread.WriteGroup;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Runs publishers against a {@link SyncWindow} in virtual time, one millisecond after the other.
 */
final class SimulatedPublishers {
  private static final int SYNC_MS = 2;
  private static final int BATCH_MESSAGES = 350;

  private final EmbeddedChannel time = new EmbeddedChannel();
  private final SyncWindow window;
  private final Set<WriteGroup> groups = new HashSet<>();
  private long nowMs;
  int reads;
  int syncs;
  int forcedSyncs;
  int acknowledged;
  int longestBacklog;
  long longestWaitMs;

  SimulatedPublishers(int windowMs) {
    time.freezeTime();
    window = new SyncWindow(windowMs, 64, time.eventLoop(), () -> nowMs);
  }

  void after(long delayMs, Runnable task) {
    var _ = time.eventLoop().schedule(task, delayMs, TimeUnit.MILLISECONDS);
  }

  void every(long intervalMs, Runnable task) {
    var _ = time.eventLoop().scheduleAtFixedRate(task, 0, intervalMs, TimeUnit.MILLISECONDS);
  }

  /** Runs for some seconds, and counts only these. */
  SimulatedPublishers run(int seconds) {
    syncs = 0;
    forcedSyncs = 0;
    reads = 0;
    acknowledged = 0;
    for (int i = 0; i < 1_000 * seconds; i++) {
      nowMs++;
      time.advanceTimeBy(1, TimeUnit.MILLISECONDS);
      time.runPendingTasks();
    }
    return this;
  }

  Publisher connect(int inFlightMax, int roundTripMs) {
    return new Publisher(inFlightMax, roundTripMs);
  }

  /** A client and its connection at the node. */
  final class Publisher implements SyncWindow.Writer {
    private final SyncWindow.Member member = window.join(this, "one host");
    private final Deque<Long> arrivals = new ArrayDeque<>();
    private final int inFlightMax;
    private final int roundTripMs;
    private int backlog;
    private int inFlight;
    private int unread;
    private boolean resting;
    private boolean writing;
    Runnable whenAcknowledged = () -> {};

    private Publisher(int inFlightMax, int roundTripMs) {
      this.inFlightMax = inFlightMax;
      this.roundTripMs = roundTripMs;
    }

    void publish(int messages) {
      for (backlog += messages; backlog > 0 && inFlight < inFlightMax; backlog--) {
        inFlight++;
        unread++;
      }
      longestBacklog = Math.max(longestBacklog, backlog);
      read();
    }

    private void read() {
      if (resting || unread == 0) {
        return;
      }
      reads++;
      for (; unread > 0; unread--) {
        arrivals.add(nowMs);
        member.arrived();
        proceed();
      }
      resting = member.readPauseMs() > 0;
      if (resting) {
        after(
            member.readPauseMs(),
            () -> {
              resting = false;
              read();
            });
      }
    }

    private void proceed() {
      if (!writing && arrivals.size() >= BATCH_MESSAGES) {
        member.writeNow();
      } else if (!writing && !arrivals.isEmpty()) {
        member.writeSoon();
      }
    }

    @Override
    public void write(Optional<WriteGroup> group) {
      int messages = arrivals.size();
      longestWaitMs = Math.max(longestWaitMs, nowMs - arrivals.element());
      arrivals.clear();
      writing = true;
      syncs += group.map(groups::add).orElse(true) ? 1 : 0;
      after(SYNC_MS, () -> written(messages));
    }

    private void written(int messages) {
      IntStream.range(0, messages).forEach(i -> member.acknowledged());
      writing = false;
      proceed();
      after(
          roundTripMs,
          () -> {
            acknowledged += messages;
            inFlight -= messages;
            publish(0);
            if (inFlight == 0) {
              whenAcknowledged.run();
            }
          });
    }

    @Override
    public void forcedSync() {
      forcedSyncs++;
    }
  }
}
