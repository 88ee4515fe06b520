package io.sluice.datanode.collector.core;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.tsfile.utils.Binary;

/**
 * Gives the readings of one subscription their timestamps, and marks where a queue has overflowed.
 * A reading gets a later timestamp than its predecessor, so that it replaces no point.
 *
 * <p>On a new connection, only the series know the predecessors. They can also hold the readings
 * themselves, if a crash has come between a write and its progress. A reading that equals the point
 * at its timestamp is therefore stored there again, unless a point with a <em>substitute</em>
 * timestamp may follow. In that case the server's timestamps are too coarse to identify a reading,
 * and the value may have returned. Any other reading follows the last point.
 */
final class Samples {
  /** A longer value is not kept for a comparison. */
  private static final int COMPARED_BYTES_MAX = 256;

  private final Recorder.Options options;
  private final Recorder.Listener listener;
  private final Map<Integer, Track> tracks = new HashMap<>();

  /** See {@link Progress#substitutedUntil}. */
  private long substitutedUntil;

  /** Its value at the start of this connection. */
  private final long savedSubstitutedUntil;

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
    StoredSamples stored = StoredSamples.NONE;
  }

  Samples(Recorder.Options options, Recorder.Listener listener, long substitutedUntil) {
    this.options = options;
    this.listener = listener;
    this.substitutedUntil = substitutedUntil;
    this.savedSubstitutedUntil = substitutedUntil;
  }

  long substitutedUntil() {
    return substitutedUntil;
  }

  /** Returns whether this is the first reading of its item on this connection. */
  boolean isFirst(Reading reading) {
    return !tracks.containsKey(reading.handle());
  }

  /** Returns the points that {@link #recall} needs before such a reading. */
  List<StoredSamples.Lookup> lookups(Reading first, Variable variable, Window window) {
    long own = plausibleTime(preferredTime(first), new Track(), window);
    var recent =
        new StoredSamples.Lookup(
            variable,
            Math.max(own, window.settled),
            Math.max(own, window.now) + ClockOffsets.TOLERANCE);
    return options.correctsClock() || own == Ticks.NONE || own >= window.settled
        ? List.of(recent)
        : List.of(recent, new StoredSamples.Lookup(variable, own, own));
  }

  /** Continues an item from its stored points. */
  void recall(int handle, StoredSamples stored) {
    var track = new Track();
    track.stored = stored;
    track.time = stored.lastUpTo(savedSubstitutedUntil);
    tracks.put(handle, track);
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
      track.stored = StoredSamples.NONE;
    }
    long own = plausibleTime(preferredTime(reading), track, window);
    boolean repeats =
        track.last == null
            ? !initial && own <= track.time && track.stored.has(reading, track.time)
            : repeats(reading, track.last);
    if (!overflow && repeats) {
      return Ticks.NONE;
    }
    long time = timeOf(reading, own, item, initial, track, window);
    long lastStored = track.stored.lastUpTo(Long.MAX_VALUE);
    if (time <= lastStored && !track.stored.has(reading, time)) {
      track.time = Math.max(track.time, lastStored);
      time = timeOf(reading, own, item, initial, track, window);
    }
    if (time > lastStored) {
      track.stored = StoredSamples.NONE;
    }
    if (!initial && time != own) {
      substituted(reading, item, track, time);
    }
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
    return reading.sourceTime() == last.sourceTime()
        && reading.quality() == last.quality()
        && Objects.equals(reading.value(), last.value());
  }

  private void substituted(Reading reading, Subscription.Item item, Track track, long time) {
    substitutedUntil = Math.max(substitutedUntil, time);
    // A change of quality can keep its timestamp, and some servers repeat all values after a
    // reconnection.
    if (track.time != Ticks.NONE
        && preferredTime(reading) != Ticks.NONE
        && reading.type() != null
        && (track.last == null || track.last.quality() == reading.quality())) {
      listener.retimed(item.variable());
    }
  }

  /** Returns a reading's own time if that follows the track, and otherwise a substitute. */
  private long timeOf(
      Reading reading,
      long own,
      Subscription.Item item,
      boolean initial,
      Track track,
      Window window) {
    if (initial) {
      return Math.max(Math.max(rounded(item.since()), own), track.time + options.step());
    }
    boolean known = track.time != Ticks.NONE;
    long previous = known ? track.time : window.settled;
    if (own > previous
        || ((known || own > item.since()) && isLateOnPurpose(reading, own, track, window))) {
      return own;
    }
    long time = plausibleTime(reading.serverTime(), track, window);
    // The stored points are known completely only from the settled time on.
    previous = track.last == null ? Math.max(previous, rounded(window.settled)) : previous;
    return Math.max(
        time == Ticks.NONE ? rounded(window.published) : time,
        (known ? previous : rounded(window.confirmed)) + options.step());
  }

  /** Without corrections, a gateway may deliver old values, as long as its own clock advances. */
  private boolean isLateOnPurpose(Reading reading, long time, Track track, Window window) {
    return !options.correctsClock()
        && time != Ticks.NONE
        && time != track.time
        && (track.time == Ticks.NONE || !track.stored.points().containsKey(time))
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

  /** The mark of a later overflow must follow the repeated values, or these would end its gap. */
  void repeatedAt(long time) {
    tracks.values().stream()
        .filter(track -> track.time != Ticks.NONE)
        .forEach(track -> track.time = Math.max(track.time, time));
  }

  /** Forgets all times after the clock has gone back. */
  void rewind() {
    tracks.clear();
    substitutedUntil = Ticks.NONE;
  }

  /** Forgets the latest samples, except for those of some handles. */
  void retain(Set<Integer> handles) {
    tracks.keySet().retainAll(handles);
  }
}
