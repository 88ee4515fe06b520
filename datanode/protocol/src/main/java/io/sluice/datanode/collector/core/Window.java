package io.sluice.datanode.collector.core;

import java.util.List;
import java.util.stream.LongStream;

/**
 * The times around one message. The server has sampled its values after {@code confirmed}, and
 * their timestamps should follow {@code settled}.
 *
 * @param pause for how long the server may have kept the values in its queues
 * @param gaps as of this message
 * @param starts those of {@link Lateness}
 * @param losing whether values before this message are known to be lost
 */
record Window(
    Recorder.Options options,
    long settled,
    long confirmed,
    long published,
    long pause,
    long now,
    ClockOffsets offsets,
    Gaps gaps,
    List<Long> starts,
    boolean losing) {
  /** An older source time comes from a clock that was never set. */
  private static final long LATENESS_MAX = 366 * 86_400 * Ticks.SECOND;

  long step() {
    return options.step();
  }

  /** Returns the timestamp that the settings prefer, as the server has sent it. */
  long preferredTime(Reading reading) {
    return hasSourceTime(reading) ? reading.sourceTime() : reading.serverTime();
  }

  private boolean hasSourceTime(Reading reading) {
    return options.usesSourceTime() && reading.sourceTime() != Ticks.NONE;
  }

  /** Returns the corrected preferred time, or NONE if it cannot be right. */
  long ownTime(Reading reading, long previous) {
    long time = recentTime(preferredTime(reading), previous);
    if (time != Ticks.NONE || !hasSourceTime(reading)) {
      return time;
    }
    // A source need not share a wrong clock with its server. Its lateness then cannot be measured.
    long earliest =
        offsets.recent().equals(ClockOffsets.NONE.recent())
            ? now - LATENESS_MAX
            : settled - ClockOffsets.TOLERANCE;
    long source = reading.sourceTime();
    return source >= earliest && source <= now + ClockOffsets.TOLERANCE ? stored(source) : time;
  }

  /** Corrects a time of the server's clock, or returns NONE if it is not near this message. */
  long recentTime(long time, long previous) {
    return stored(
        options.correctsClock()
            ? offsets.correct(
                time,
                settled - ClockOffsets.TOLERANCE,
                now + ClockOffsets.TOLERANCE,
                Math.max(previous, settled))
            : time);
  }

  /** Returns a time in the precision of the series. */
  long stored(long time) {
    return Ticks.floor(time, step());
  }

  boolean repeatsAt(long time) {
    return options.repeat() > 0 && time % options.repeat() == 0;
  }

  boolean startsAt(long time) {
    return starts.stream().anyMatch(start -> stored(start) == time);
  }

  /**
   * Returns the latest times in a half-open interval at which first or repeated values are stored.
   */
  LongStream restatements(long from, long until) {
    long repeat = options.repeat();
    LongStream repetitions =
        repeat == 0
            ? LongStream.empty()
            : LongStream.iterate(
                Ticks.floor(until - 1, repeat), time -> time >= from, time -> time - repeat);
    return LongStream.concat(
        starts.stream().mapToLong(this::stored).filter(time -> time >= from && time < until),
        repetitions.limit(SeriesTail.PROVISIONAL_MAX));
  }

  /** Returns a time as the settings round it. */
  long rounded(long time) {
    return Ticks.floor(time, Math.max(step(), options.rounding()));
  }

  /** A queue of one has no overflow flag, so it counts whenever it can have had two samples. */
  boolean overflowedBefore(ItemValue value) {
    return value.followsOverflow()
        || (value.item().queueSize() == 1 && !value.initial() && !value.item().bridges(pause));
  }

  /**
   * Returns from when values of a lagging item may be missing because of a gap of the collector,
   * which begins too late for them. Returns NONE if the value follows no such loss.
   */
  long lossBefore(ItemValue value) {
    boolean follows =
        value.initial() ? value.item().since() <= gaps.lostUntil() : losing && value.leading();
    return value.lag() > 0 && follows
        ? (gaps.isOpen() ? gaps.offlineFrom() : gaps.last().start()) - value.lag()
        : Ticks.NONE;
  }
}
