package io.sluice.datanode.collector.core;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.tsfile.utils.Binary;

/**
 * Gives the readings of one subscription their timestamps, and marks where a queue has overflowed.
 * A reading gets a later timestamp than its predecessor, so that it replaces no point.
 */
final class Samples {
  /** A longer value is not kept for a comparison. */
  private static final int COMPARED_BYTES_MAX = 256;

  private final Recorder.Options options;
  private final Recorder.Listener listener;
  private final Map<Integer, Track> tracks = new HashMap<>();

  /**
   * The server has sampled the values of a message after {@code confirmed}, and their timestamps
   * should follow {@code settled}.
   */
  record Window(long settled, long confirmed, long published, long now, ClockOffsets offsets) {}

  /** The latest times of an item on this connection. */
  private static final class Track {
    long time = Ticks.NONE;
    long serverTime = Ticks.NONE;

    /** Null if it is unknown. */
    Reading last;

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

  /** Adds a reading to a batch, and returns its time, or NONE if it repeats its predecessor. */
  long add(Reading reading, Subscription.Item item, boolean initial, Window window, Batch batch) {
    Track track = tracks.get(reading.handle());
    // Not every server sets the flag, so a full queue counts as an overflow too.
    boolean overflow =
        reading.overflow() || (item.queueSize() > 1 && track.inMessage >= item.queueSize());
    track.inMessage = 0;
    if (track.time > window.now + ClockOffsets.TOLERANCE && preferredTime(reading) <= window.now) {
      // One timestamp from the future must not displace all later ones.
      track.time = Ticks.NONE;
      track.serverTime = Ticks.NONE;
    }
    if (!overflow && repeats(reading, track.last)) {
      return Ticks.NONE;
    }
    long time =
        initial
            ? Math.max(rounded(item.since()), plausibleTime(preferredTime(reading), track, window))
            : laterTime(reading, item, track, window);
    if (overflow) {
      listener.overflowed(item.variable());
      var hole = new Batch.Hole(item.variable(), Math.min(item.since(), window.settled), time);
      if (track.time == Ticks.NONE) {
        batch.holes().add(hole);
      } else {
        hole.markAfter(track.time, options.step()).ifPresent(batch.samples()::add);
      }
    }
    batch
        .samples()
        .add(
            new Batch.Sample(
                item.variable(), time, reading.type(), reading.value(), reading.quality()));
    track.time = Math.max(track.time, time);
    track.serverTime = Math.max(track.serverTime, reading.serverTime());
    track.last =
        reading.value() instanceof Binary bytes && bytes.getLength() > COMPARED_BYTES_MAX
            ? null
            : reading;
    return time;
  }

  private static boolean repeats(Reading reading, Reading last) {
    return last != null
        && reading.sourceTime() == last.sourceTime()
        && reading.quality() == last.quality()
        && Objects.equals(reading.value(), last.value());
  }

  private long laterTime(Reading reading, Subscription.Item item, Track track, Window window) {
    boolean known = track.time != Ticks.NONE;
    long previous = known ? track.time : window.settled;
    long preferred = preferredTime(reading);
    long time = plausibleTime(preferred, track, window);
    if (time > previous
        || ((known || time > item.since()) && isLateOnPurpose(reading, time, track, window))) {
      return time;
    }
    // A change of quality can keep its timestamp, and some servers repeat all values after a
    // reconnection.
    if (known
        && preferred != Ticks.NONE
        && reading.type() != null
        && (track.last == null || track.last.quality() == reading.quality())) {
      listener.retimed(item.variable());
    }
    time = plausibleTime(reading.serverTime(), track, window);
    return Math.max(
        time == Ticks.NONE ? rounded(window.published) : time,
        (known ? previous : rounded(window.confirmed)) + options.step());
  }

  /** Without corrections, a gateway may deliver old values, as long as its own clock advances. */
  private boolean isLateOnPurpose(Reading reading, long time, Track track, Window window) {
    return !options.correctsClock()
        && time != Ticks.NONE
        && time != track.time
        && (track.last == null || reading.sourceTime() != track.last.sourceTime())
        && (reading.serverTime() == Ticks.NONE
            || (reading.serverTime() >= Math.max(track.serverTime, window.settled)
                && rounded(reading.serverTime()) > time));
  }

  private long preferredTime(Reading reading) {
    return options.usesSourceTime() && reading.sourceTime() != Ticks.NONE
        ? reading.sourceTime()
        : reading.serverTime();
  }

  private long plausibleTime(long time, Track track, Window window) {
    return rounded(
        options.correctsClock()
            ? window.offsets.correct(
                time,
                window.settled - ClockOffsets.TOLERANCE,
                window.now + ClockOffsets.TOLERANCE,
                Math.max(track.time, window.settled))
            : time);
  }

  private long rounded(long time) {
    return time == Ticks.NONE ? time : time - Math.floorMod(time, options.step());
  }

  /** Forgets the latest samples, except for those of some handles. */
  void retain(Set<Integer> handles) {
    tracks.keySet().retainAll(handles);
  }
}
