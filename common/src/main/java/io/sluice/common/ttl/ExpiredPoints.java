package io.sluice.common.ttl;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The timestamps before which TTLs may have removed points from a region.
 *
 * @param ofAll applies to every device; {@link Long#MIN_VALUE} if nothing was removed, and {@link
 *     Long#MAX_VALUE} if it is unknown
 * @param byDevice the later ones of single devices, by the hash code of their paths
 */
public record ExpiredPoints(long ofAll, Map<Integer, Long> byDevice) {
  public static final ExpiredPoints NONE = before(Long.MIN_VALUE);

  /** Omits the devices that {@code ofAll} covers. */
  public ExpiredPoints {
    byDevice =
        byDevice.entrySet().stream()
            .filter(one -> one.getValue() > ofAll)
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  public static ExpiredPoints before(long time) {
    return new ExpiredPoints(time, Map.of());
  }

  public static ExpiredPoints before(long time, Set<String> devices) {
    return new ExpiredPoints(
        Long.MIN_VALUE,
        devices.stream().collect(Collectors.toMap(String::hashCode, device -> time, Math::max)));
  }

  public long ofDevice(String device) {
    return byDevice.getOrDefault(device.hashCode(), ofAll);
  }

  /** Returns a timestamp above all removed points. */
  public long ofAny() {
    return byDevice.values().stream().reduce(ofAll, Math::max);
  }

  public ExpiredPoints union(ExpiredPoints other) {
    Map<Integer, Long> both = new HashMap<>(byDevice);
    other.byDevice.forEach((device, time) -> both.merge(device, time, Math::max));
    return new ExpiredPoints(Math.max(ofAll, other.ofAll), both);
  }
}
