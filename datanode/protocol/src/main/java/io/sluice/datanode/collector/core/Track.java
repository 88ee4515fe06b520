package io.sluice.datanode.collector.core;

import io.sluice.common.value.Quality;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.tsfile.utils.Binary;

/**
 * Gives the readings of one series their timestamps, on one connection. A reading gets a later
 * timestamp than its predecessor, so that it replaces no other. It keeps its <em>own</em> timestamp
 * if the {@link SeriesTail} admits that, and otherwise gets a <em>substitute</em>.
 *
 * <p>On a new connection, only the series knows the predecessor. It can also hold the readings
 * themselves, if a crash has come between a write and its progress. A reading that equals the point
 * at its timestamp is therefore stored there again, unless a point with a substitute timestamp may
 * follow. In that case the server's timestamps are too coarse to identify a reading, and the value
 * may have returned. Any other reading follows the last point.
 */
final class Track {
  /** A longer value is not kept for a comparison. */
  private static final int COMPARED_BYTES_MAX = 256;

  final SeriesTail tail = new SeriesTail();

  private StoredSamples stored = StoredSamples.NONE;
  private long lastTime = Ticks.NONE;
  private long lastServerTime = Ticks.NONE;

  /** The own time of the last reading with a value. */
  private long previousOwn = Ticks.NONE;

  /** How late the last value was that has kept its own time; 0 if it was punctual. */
  private long lastLag;

  /** Whether the last reading was late, and may now be stored twice. */
  private boolean doubling;

  /** Null if it is unknown. */
  private Reading last;

  /**
   * What has become of a reading.
   *
   * @param time NONE if it repeats its predecessor
   * @param substitute the time of a point that a later connection must not take for the reading of
   *     that time, or NONE
   * @param lag how long after its time the server had the value, apart from sampling; NONE if
   *     unknown
   * @param retimed whether its timestamp was wrong
   */
  record Placement(long time, long substitute, long lag, boolean retimed) {}

  /** Continues after stored points, of which those up to a time may have substitute timestamps. */
  static Track after(NavigableMap<Long, Batch.Sample> points, long substitutedUntil) {
    var track = new Track();
    NavigableMap<Long, Batch.Sample> readings = new TreeMap<>(points);
    // The mark of a hole is no reading, so a value may replace it.
    readings.values().removeIf(point -> point.quality() == Quality.STALE && point.type() == null);
    track.stored = new StoredSamples(readings);
    track.lastTime = track.stored.lastUpTo(substitutedUntil);
    return track;
  }

  /** One timestamp from the future must not displace all later ones. */
  boolean isAheadOf(Reading reading, Window window) {
    return lastTime > window.now() + ClockOffsets.TOLERANCE
        && window.preferredTime(reading) <= window.now();
  }

  long lastLag() {
    return lastLag;
  }

  long ownTime(Reading reading, Window window) {
    return window.ownTime(reading, lastTime);
  }

  /** Returns whether the source time advances, and the value is no old first value of its item. */
  boolean mayKeep(ItemValue value, long own, Window window) {
    long lossFrom = window.lossBefore(value);
    return own > previousOwn && (!value.initial() || (lossFrom != Ticks.NONE && own >= lossFrom));
  }

  /** Adds a reading to a batch, and marks what may be lost before it. */
  Placement add(ItemValue value, Window window, Batch batch) {
    Reading reading = value.reading();
    long own = ownTime(reading, window);
    Optional<Loss> loss =
        Loss.before(value, own, own > previousOwn, stored.has(reading, own), window);
    // A rounded time could precede the values that were lost.
    long wanted = loss.isEmpty() ? roundedIfFree(value, own, window) : own;
    if (loss.isEmpty() && last != null && value.repeats(last)) {
      return new Placement(Ticks.NONE, Ticks.NONE, Ticks.NONE, false);
    }
    if (loss.isEmpty() && last == null && isLastPoint(value, wanted, window)) {
      lastTime = tail.lastTime();
      return new Placement(Ticks.NONE, lastTime, Ticks.NONE, false);
    }
    OptionalLong inTail = timeInTail(value, own, wanted, window);
    long time = inTail.isPresent() ? inTail.getAsLong() : afterPredecessor(value, wanted, window);
    // Points that already have this value are right from its own time on.
    long lostUntil =
        value.initial() && own != Ticks.NONE && tail.restates(reading) ? Math.min(own, time) : time;
    loss.ifPresent(one -> one.markUntil(lostUntil, tail, lastTime, window, batch));
    var placed =
        new Placement(
            time,
            value.initial() || time == window.rounded(own) ? Ticks.NONE : time,
            lagOf(value, own, time, window),
            !value.initial() && time != wanted && isWrongTime(reading, window));
    var sample =
        new Batch.Sample(
            value.variable(), time, reading.type(), reading.value(), reading.quality());
    long lastStored = stored.lastUpTo(Long.MAX_VALUE);
    if (inTail.isPresent()) {
      tail.insert(sample, window.step(), loss.isPresent(), batch.samples());
    } else {
      tail.add(sample, value.initial() && time != own);
      batch.samples().add(sample);
    }
    if (inTail.isPresent() || time > lastStored) {
      lastTime = Math.max(lastTime, lastStored);
      stored = StoredSamples.NONE;
    }
    remember(value, own, placed);
    return placed;
  }

  /** Returns whether the last point already holds the first reading of a connection. */
  private boolean isLastPoint(ItemValue value, long own, Window window) {
    boolean replayed = own > lastTime && stored.has(value.reading(), own);
    return !value.initial()
        && !replayed
        && window.rounded(own) <= tail.lastTime()
        && stored.has(value.reading(), tail.lastTime());
  }

  private OptionalLong timeInTail(ItemValue value, long own, long wanted, Window window) {
    if (mayKeep(value, own, window)
        && !mayBeResent(value, own, window)
        && tail.admits(wanted, window.step())) {
      doubling = false;
      return OptionalLong.of(wanted);
    }
    long next = tail.afterLastReading(window.step());
    doubling = mayBeStored(value, own, window) && tail.admits(next, window.step());
    return doubling ? OptionalLong.of(next) : OptionalLong.empty();
  }

  /**
   * Returns whether the first reading of a connection may be a constant that the server sends
   * again. The series has its value then, unless its points have expired.
   */
  private boolean mayBeResent(ItemValue value, long own, Window window) {
    Reading reading = value.reading();
    long expectedFrom = window.settled() - value.lag();
    if (previousOwn != Ticks.NONE || (!value.initial() && value.lag() > 0 && own >= expectedFrom)) {
      return false;
    }
    boolean knownBefore =
        own < value.item().since()
            || (reading.serverTime() != Ticks.NONE
                && window.recentTime(reading.serverTime(), lastTime) == Ticks.NONE);
    return tail.lastTime() == Ticks.NONE
        ? !value.initial() && knownBefore && own < expectedFrom - ClockOffsets.TOLERANCE
        : tail.restates(reading);
  }

  /**
   * Returns whether a late reading may have been stored before a crash. Its substitute must not
   * overtake the readings that follow it.
   */
  private boolean mayBeStored(ItemValue value, long own, Window window) {
    return (!value.initial() || value.replayed())
        && own < window.settled()
        && own <= lastTime
        && (previousOwn == Ticks.NONE
            ? stored.has(value.reading(), own) || stored.has(value.reading(), window.rounded(own))
            : doubling && own > previousOwn);
  }

  private long roundedIfFree(ItemValue value, long own, Window window) {
    long rounded = window.rounded(own);
    boolean free =
        rounded != own
            && !value.initial()
            && rounded > lastTime
            && (rounded > stored.lastUpTo(Long.MAX_VALUE)
                ? tail.admits(rounded, window.step())
                : stored.has(value.reading(), rounded));
    return free ? rounded : own;
  }

  /** Returns the time at which a reading is already stored, or else one after the last point. */
  private long afterPredecessor(ItemValue value, long own, Window window) {
    long time = timeOf(value, own, window);
    long lastStored = stored.lastUpTo(Long.MAX_VALUE);
    if (time > lastStored || stored.has(value.reading(), time)) {
      return time;
    }
    lastTime = Math.max(lastTime, lastStored);
    return timeOf(value, own, window);
  }

  private long timeOf(ItemValue value, long own, Window window) {
    Reading reading = value.reading();
    long since = value.item().since();
    if (value.initial() && !(value.replayed() && own > lastTime && stored.has(reading, own))) {
      return Math.max(Math.max(window.stored(since), own), lastTime + window.step());
    }
    boolean known = lastTime != Ticks.NONE;
    if (own > (known ? lastTime : window.settled())
        || (!known && stored.has(reading, own))
        || ((known || own > since) && isLateOnPurpose(reading, own, window))) {
      return own;
    }
    long time = arrival(reading, window);
    if (!known) {
      return Math.max(time, window.stored(window.confirmed()) + window.step());
    }
    if (previousOwn != Ticks.NONE
        && own > Math.max(previousOwn, window.settled() - value.lag() - ClockOffsets.TOLERANCE)) {
      // At half their speed, the substitutes fall back to the times of a late source.
      time = Math.min(time, lastTime + (own - previousOwn) / 2);
    } else if (reading.type() != null) {
      time -= lastLag;
    }
    // The stored points are known completely only from the settled time on.
    long previous =
        tail.isUnknownFrom(lastTime + 1)
            ? Math.max(lastTime, window.stored(window.settled()))
            : lastTime;
    return Math.max(window.stored(time), previous + window.step());
  }

  /** Returns when the server had a value. */
  private long arrival(Reading reading, Window window) {
    long time = window.recentTime(reading.serverTime(), lastTime);
    return time == Ticks.NONE ? window.stored(window.published()) : time;
  }

  /** Without corrections, a gateway may deliver old values, as long as its own clock advances. */
  private boolean isLateOnPurpose(Reading reading, long time, Window window) {
    return !window.options().correctsClock()
        && time != Ticks.NONE
        && time != lastTime
        && (lastTime == Ticks.NONE || !stored.points().containsKey(time))
        && (last == null || reading.sourceTime() != last.sourceTime())
        && (reading.serverTime() == Ticks.NONE
            || (reading.serverTime() >= Math.max(lastServerTime, window.settled())
                && window.stored(reading.serverTime()) > time));
  }

  /**
   * A change of quality can keep its timestamp, and some servers repeat all values after a
   * reconnection.
   */
  private boolean isWrongTime(Reading reading, Window window) {
    return lastTime != Ticks.NONE
        && window.preferredTime(reading) != Ticks.NONE
        && reading.type() != null
        && (last == null || last.quality() == reading.quality());
  }

  /** Only a source time that advances shows a lag. A constant can be sent again at any time. */
  private long lagOf(ItemValue value, long own, long time, Window window) {
    Reading reading = value.reading();
    if (reading.type() == null || previousOwn == Ticks.NONE || own <= previousOwn) {
      return Ticks.NONE;
    }
    long seen = Math.max(window.confirmed(), window.recentTime(reading.serverTime(), lastTime));
    return Math.max(0, seen - Math.max(own, time) - value.item().sampling());
  }

  private void remember(ItemValue value, long own, Placement placed) {
    Reading reading = value.reading();
    if (reading.type() != null && own != Ticks.NONE) {
      if (own > previousOwn && placed.time <= own) {
        lastLag = placed.lag > 0 ? placed.lag + value.item().sampling() : 0;
      }
      previousOwn = own;
    }
    lastTime = Math.max(lastTime, placed.time);
    lastServerTime = Math.max(lastServerTime, reading.serverTime());
    last =
        reading.value() instanceof Binary bytes && bytes.getLength() > COMPARED_BYTES_MAX
            ? null
            : reading;
  }

  /** The mark of a later overflow must follow a repeated value, or that would end its gap. */
  void repeatedAt(long time) {
    lastTime = Math.max(lastTime, time);
    tail.repeatedAt(time);
  }
}
