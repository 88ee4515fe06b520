package io.sluice.datanode.mqtt.payload;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.common.time.LocalReading;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Tells the two occurrences of a local time apart when daylight saving time ends. The time of
 * arrival decides for a live reading. In a backlog, the second occurrence begins where the device's
 * time steps back. A message that is read again gets the same result. Thread-safe.
 */
final class DeviceClocks {
  private static final int DEVICES_MAX = 20_000;

  /** Smaller steps back come from delayed readings that were overtaken or sent again. */
  private static final Duration STEP_BACK_MIN = Duration.ofMinutes(25);

  /** How much too early a device may set its clock back. */
  private static final Duration LEAD_MAX = Duration.ofMinutes(5);

  private final Cache<Night, Clock> clocks =
      Caffeine.newBuilder().executor(Runnable::run).maximumSize(DEVICES_MAX).build();

  /** One change of the clock of one device. */
  private record Night(String device, Instant change) {}

  /** The place of a reading among all that have arrived. */
  private record Position(Instant arrival, int index) {
    boolean isBefore(Position other) {
      return arrival.equals(other.arrival) ? index < other.index : arrival.isBefore(other.arrival);
    }
  }

  /**
   * The newest reading of the first occurrence or, once the clock was set back, the first one of
   * the second.
   */
  private record Clock(LocalReading time, Position position, boolean setBack) {
    Clock followedBy(Clock next) {
      if (setBack || !position.isBefore(next.position)) {
        return this;
      }
      boolean stepsBack =
          next.time.first().isBefore(time.first().minus(STEP_BACK_MIN))
              && !next.time.isFirstAt(next.position.arrival());
      // In a backlog, a reading that is an hour late only seems to be live.
      boolean wasLive = time.isFirstAt(position.arrival());
      return new Clock(next.time, next.position, stepsBack || (next.setBack && wasLive));
    }
  }

  /** Begins a message. Its arrival is asked for only around a repeated hour. */
  Readings ofMessage(Supplier<Instant> arrival, Consumer<String> notices) {
    return new Readings(arrival, notices);
  }

  /** The readings of one message, in their order. Not thread-safe. */
  final class Readings {
    private final Supplier<Instant> arrival;
    private final Consumer<String> notices;
    private int index;

    private Readings(Supplier<Instant> arrival, Consumer<String> notices) {
      this.arrival = arrival;
      this.notices = notices;
    }

    /**
     * Returns the instant that a device means.
     *
     * @param newest whether the message has no later time, so that this one can be live
     */
    Instant resolve(String device, LocalDateTime local, ZoneId zone, boolean newest) {
      LocalReading time = LocalReading.of(local, zone);
      if (time.skipped()) {
        notices.accept(
            "a timestamp does not exist in %s, because daylight saving time begins. Check the rule's time_zone"
                .formatted(zone));
      }
      if (!time.isRepeated()) {
        noteApproach(device, time.first(), zone);
        return time.first();
      }
      var position = new Position(arrival.get(), index++);
      var night = new Night(device, zone.getRules().nextTransition(time.first()).getInstant());
      boolean live =
          time.isSecondAt(position.arrival())
              && position.arrival().isAfter(night.change().minus(LEAD_MAX));
      Clock clock =
          clocks.asMap().merge(night, new Clock(time, position, live && newest), Clock::followedBy);
      if (time.isFirstAt(position.arrival())) {
        return time.first();
      }
      boolean second = clock.setBack() && !position.isBefore(clock.position());
      if (!(second && live)) {
        notices.accept(
            "a delayed timestamp occurs twice in %s, and was placed by the order of the readings. Send times with an offset"
                .formatted(zone));
      }
      return second ? time.second() : time.first();
    }

    /** The readings just before the repeated hour show whether the device is sending a backlog. */
    private void noteApproach(String device, Instant time, ZoneId zone) {
      ZoneOffsetTransition change = zone.getRules().nextTransition(time);
      if (change == null || change.isGap()) {
        return;
      }
      Duration repeated = change.getDuration().abs();
      if (!time.plus(repeated.multipliedBy(2)).isBefore(change.getInstant())) {
        var reading = new LocalReading(time, time.plus(repeated), /* skipped= */ false);
        clocks
            .asMap()
            .merge(
                new Night(device, change.getInstant()),
                new Clock(reading, new Position(arrival.get(), index++), /* setBack= */ false),
                (known, earlier) ->
                    known.setBack() || known.time().first().isAfter(time) ? known : earlier);
      }
    }
  }
}
