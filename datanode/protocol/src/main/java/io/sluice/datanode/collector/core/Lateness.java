package io.sluice.datanode.collector.core;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a collector must remember about values that arrive late, also from one subscription to the
 * next.
 *
 * @param byDevice the lags that exceed {@link Progress#delay}
 * @param starts the latest times at which items were created. Their first values are stored there.
 */
public record Lateness(Map<String, Lag> byDevice, List<Long> starts) {
  public static final Lateness NONE = new Lateness(Map.of(), List.of());

  private static final int STARTS_MAX = 64;

  /** Every change rewrites the saved subscription. */
  private static final long KEPT_MIN = 600 * Ticks.SECOND;

  /**
   * How late the values of a device can be. It applies until its witness is punctual again.
   *
   * @param witness the browse path of the variable that has shown it
   */
  public record Lag(long duration, String witness, long seenAt) {}

  public Lateness withStart(long time) {
    return new Lateness(
        byDevice,
        Stream.concat(Stream.of(time), starts.stream()).distinct().limit(STARTS_MAX).toList());
  }

  /** Forgets the lags whose witnesses are no longer expected. */
  public Lateness retaining(Predicate<String> paths) {
    Map<String, Lag> lags = new HashMap<>(byDevice);
    lags.values().removeIf(lag -> !paths.test(lag.witness));
    return new Lateness(lags, starts);
  }

  long of(Variable variable) {
    Lag lag = byDevice.get(variable.device());
    return lag == null ? 0 : lag.duration;
  }

  /** Applies the lag of a value, which is 0 if it is short. A margin lets it vary. */
  Lateness after(Variable variable, long lag, long now) {
    Lag known = byDevice.get(variable.device());
    boolean grows = lag + lag / 4 > of(variable);
    boolean ends =
        known != null
            && lag < known.duration / 8
            && known.witness.equals(variable.path())
            && Math.abs(now - known.seenAt) > KEPT_MIN;
    if (!grows && !ends) {
      return this;
    }
    Map<String, Lag> lags = new HashMap<>(byDevice);
    lags.compute(
        variable.device(),
        (device, old) -> lag == 0 ? null : new Lag(2 * lag, variable.path(), now));
    return new Lateness(lags, starts);
  }
}
