package io.sluice.datanode.mqtt.outage;

import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Reports the series of messages without a change, which show that they are sampled (ADR 137). */
final class Repetitions implements Outages.Task {
  /** A statement can reopen the decision for a series that is clear. */
  private static final long CLEAR_FOR_MS = 600_000;

  private final Outages all;

  /** The ticks between the latest two equal values of each series. */
  private Map<SeriesKey, Long> unreported = new HashMap<>();

  private final Map<SeriesKey, Long> inMessage = new HashMap<>();

  private boolean messageHasChange;

  Repetitions(Outages all) {
    this.all = all;
  }

  /** Notes a value of the current message, before its track takes it. */
  void add(Track track, long time, boolean repeats, long nowMs) {
    if (!repeats) {
      messageHasChange = true;
    } else if (nowMs >= track.clearUntilMs) {
      inMessage.put(track.name, time - track.time);
    }
  }

  /** A change may have caused the other values of its message, which then prove nothing. */
  void endMessage() {
    if (!messageHasChange) {
      unreported.putAll(inMessage);
    }
    inMessage.clear();
    messageHasChange = false;
  }

  /** A failed report is not repeated, because a sampled series repeats further values. */
  @Override
  public boolean run() throws StatusException {
    Map<SeriesKey, Long> intervals;
    synchronized (all) {
      intervals = unreported;
      unreported = new HashMap<>();
    }
    Set<SeriesKey> clear = intervals.isEmpty() ? Set.of() : all.store.repeated(intervals);
    synchronized (all) {
      for (SeriesKey name : clear) {
        if (all.tracks.containsKey(name)) {
          all.tracks.get(name).clearUntilMs = all.clock.nowMs() + CLEAR_FOR_MS;
        }
      }
    }
    return false;
  }
}
