package io.sluice.datanode.collector.core;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Gives the readings of one subscription their timestamps, and marks where a queue has overflowed.
 */
final class Samples {
  private final Recorder.Options options;
  private final Recorder.Listener listener;
  private final Map<Integer, Track> tracks = new HashMap<>();

  /** The times between which the server has sampled the values of a message. */
  record Window(long start, long end, long published, ClockOffsets offsets) {}

  /** The latest sample of an item. */
  private static final class Track {
    long time = Ticks.NONE;
    long sourceTime = Ticks.NONE;
    int valueHash;
    int inMessage;
  }

  Samples(Recorder.Options options, Recorder.Listener listener) {
    this.options = options;
    this.listener = listener;
  }

  /** Must precede {@link #add} for all readings of a message. */
  void count(Reading reading) {
    tracks.computeIfAbsent(reading.handle(), first -> new Track()).inMessage++;
  }

  /** Returns whether no reading of this item has been added from the present message. */
  boolean isFirstInMessage(Reading reading) {
    return tracks.get(reading.handle()).inMessage > 0;
  }

  /** Adds a reading to a batch, and returns its time. */
  long add(Reading reading, Subscription.Item item, boolean initial, Window window, Batch batch) {
    Track track = tracks.get(reading.handle());
    long exact =
        initial
            ? Math.max(item.since(), plausibleTime(preferredTime(reading), track, window))
            : laterTime(reading, item, track, window);
    long time = exact - Math.floorMod(exact, options.step());
    // Not every server sets the flag, so a full queue counts as an overflow too.
    if (reading.overflow() || (item.queueSize() > 1 && track.inMessage >= item.queueSize())) {
      listener.overflowed(item.variable());
      var hole = new Batch.Hole(item.variable(), Math.min(item.since(), window.start), time);
      if (track.time == Ticks.NONE) {
        batch.holes().add(hole);
      } else {
        hole.markAfter(track.time, options.step()).ifPresent(batch.samples()::add);
      }
    }
    int valueHash = Objects.hashCode(reading.value());
    if (time == track.time && valueHash != track.valueHash && reading.type() != null) {
      listener.replaced(item.variable());
    }
    batch
        .samples()
        .add(
            new Batch.Sample(
                item.variable(), time, reading.type(), reading.value(), reading.quality()));
    track.time = time;
    track.sourceTime = reading.sourceTime();
    track.valueHash = valueHash;
    track.inMessage = 0;
    return time;
  }

  private long laterTime(Reading reading, Subscription.Item item, Track track, Window window) {
    long preferred = preferredTime(reading);
    // A variable that turns bad often keeps the timestamp of its last good value.
    boolean outdated = reading.type() == null && preferred == track.sourceTime;
    long time = outdated ? Ticks.NONE : plausibleTime(preferred, track, window);
    if (time != Ticks.NONE) {
      return time;
    }
    if (preferred != Ticks.NONE && reading.type() != null) {
      listener.implausible(item.variable());
    }
    time = plausibleTime(reading.serverTime(), track, window);
    return Math.max(time == Ticks.NONE ? window.published : time, track.time + options.step());
  }

  private long preferredTime(Reading reading) {
    return options.usesSourceTime() && reading.sourceTime() != Ticks.NONE
        ? reading.sourceTime()
        : reading.serverTime();
  }

  private long plausibleTime(long time, Track track, Window window) {
    return options.correctsClock()
        ? window.offsets.correct(
            time,
            window.start - ClockOffsets.TOLERANCE,
            window.end + ClockOffsets.TOLERANCE,
            Math.max(track.time, window.start))
        : time;
  }

  /** Forgets the latest samples, except for those of some handles. */
  void retain(Set<Integer> handles) {
    tracks.keySet().retainAll(handles);
  }
}
