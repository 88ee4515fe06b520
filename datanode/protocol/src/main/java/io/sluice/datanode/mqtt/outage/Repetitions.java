package io.sluice.datanode.mqtt.outage;

import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reports the series of messages without a change, which show that they are sampled (ADR 137). */
final class Repetitions implements Outages.Task {
  /** A statement can reopen the decision for a series that is clear. */
  private static final long CLEAR_FOR_MS = 600_000;

  private final Outages all;

  /** The ticks between the latest two equal values of each series. */
  private Map<SeriesKey, Long> unreported = new HashMap<>();

  private final List<Repetition> inMessage = new ArrayList<>();

  /** The timestamps at which a value of the current message has changed. */
  private final Set<Long> changeTimes = new HashSet<>();

  private record Repetition(SeriesKey series, long time, long interval) {}

  Repetitions(Outages all) {
    this.all = all;
  }

  /** Notes a value of the current message, before its track takes it. */
  void add(Track track, long time, boolean repeats, long nowMs) {
    if (!repeats) {
      changeTimes.add(time);
    } else if (nowMs >= track.clearUntilMs) {
      inMessage.add(new Repetition(track.name, time, time - track.time));
    }
  }

  /** A change may have caused the other values with its timestamp, which then prove nothing. */
  void endMessage() {
    inMessage.stream()
        .filter(one -> !changeTimes.contains(one.time()))
        .forEach(one -> unreported.put(one.series(), one.interval()));
    inMessage.clear();
    changeTimes.clear();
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
