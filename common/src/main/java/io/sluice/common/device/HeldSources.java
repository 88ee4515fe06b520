package io.sluice.common.device;

import io.sluice.common.device.DeviceEntry.Source;
import io.sluice.common.value.Quality;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What the sources of held series have said about themselves since the node started. Thread-safe.
 */
public final class HeldSources {
  private static final int PATHS_MAX = 50_000;

  /** The latest value of each {@code @online}, by device. */
  private final Map<String, Boolean> online = new ConcurrentHashMap<>();

  /** The devices that have a {@code @sequence}. */
  private final Set<String> collectors = ConcurrentHashMap.newKeySet();

  private final Set<String> deselected = ConcurrentHashMap.newKeySet();
  private volatile boolean anyQuality;

  /**
   * What is known about the source of a device.
   *
   * @param offline whether an {@code @online} at the device or above it is false
   */
  record Status(Source source, boolean offline) {}

  /** Notes a stored value, if its series describes a source. */
  public void stored(String device, String measurement, Object value) {
    if (measurement.charAt(0) != '@') {
      return;
    }
    if (measurement.equals(Quality.ONLINE) && value instanceof Boolean connected) {
      if (online.size() < PATHS_MAX || online.containsKey(device)) {
        online.put(device, connected);
      }
    } else if (measurement.equals(Quality.SEQUENCE) && collectors.size() < PATHS_MAX) {
      collectors.add(device);
    }
  }

  void qualityStored() {
    anyQuality = true;
  }

  /** Notes that the operator has removed a series from its collector. */
  public void deselect(String series) {
    if (deselected.size() < PATHS_MAX) {
      deselected.add(series);
    }
  }

  boolean isDeselected(String device, String measurement) {
    return !deselected.isEmpty() && deselected.contains(device + "." + measurement);
  }

  void selected(String device, String measurement) {
    if (!deselected.isEmpty()) {
      deselected.remove(device + "." + measurement);
    }
  }

  Status above(String device) {
    boolean announced = false;
    boolean collected = false;
    boolean offline = false;
    for (int end = device.length(); end > 0; end = device.lastIndexOf('.', end - 1)) {
      String path = device.substring(0, end);
      Boolean connected = online.get(path);
      announced |= connected != null;
      offline |= Boolean.FALSE.equals(connected);
      collected |= collectors.contains(path);
    }
    return new Status(
        collected ? Source.COLLECTED : announced ? Source.ANNOUNCED : Source.PLAIN, offline);
  }

  /**
   * Returns whether the source that a device had before a restart runs again. A collector always
   * writes its {@code @sequence}, but a Sparkplug session can continue without an {@code @online}.
   */
  boolean runs(Source earlier, Status status) {
    return earlier == Source.COLLECTED
        ? status.source == Source.COLLECTED
        : anyQuality || status.source != Source.PLAIN;
  }
}
