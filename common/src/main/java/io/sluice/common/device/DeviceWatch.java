package io.sluice.common.device;

import io.sluice.common.device.DeviceEntry.State;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.value.Quality;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** Watches the devices that concern one pipe, at one DataNode. Thread-safe. */
public final class DeviceWatch {
  /** Applies until a receiver names its own minimum. */
  private static final long LIMIT_MS_MIN_DEFAULT = 120_000;

  private static final long CLEANUP_MS = 60_000;
  private static final int IGNORED_MAX = 20_000;

  private final HeldSources sources;

  /** The oldest first. Each has at least one series. */
  private final Map<String, WatchedDevice> devices = new LinkedHashMap<>();

  /** Paths of series that do not concern the pipe, which saves matching them again. */
  private final Set<String> ignored = new HashSet<>();

  private PatternSet scope = new PatternSet(List.of(PathPattern.parse("root.**")));
  private Moment at;
  private int weight;
  private boolean refused;
  private boolean full;
  private long cleanedAtMs;

  /**
   * Creates a watch of all series.
   *
   * @param ticksPerMs the precision of timestamps
   */
  public DeviceWatch(HeldSources sources, long ticksPerMs, long nowMs, long epochMs) {
    this.sources = sources;
    this.at = Moment.of(nowMs, epochMs, ticksPerMs, LIMIT_MS_MIN_DEFAULT);
    this.cleanedAtMs = nowMs;
  }

  /** Notes a stored row. */
  public synchronized void stored(
      String path, long time, List<String> measurements, List<Object> values) {
    WatchedDevice device = devices.get(path);
    for (int i = 0; i < measurements.size(); i++) {
      String name = measurements.get(i);
      WatchedSeries series = device == null ? null : device.series.get(name);
      if (series != null) {
        series.value(time, values.get(i), values.size(), at.current());
      } else if (Quality.isReserved(name)) {
        storedQuality(path, time, name, values.get(i));
        device = device == null ? devices.get(path) : device;
      } else if ((series = admit(path, name)) != null) {
        series.value(time, values.get(i), values.size(), at.current());
        device = devices.get(path);
      }
    }
    if (device != null) {
      device.written = true;
    }
  }

  private void storedQuality(String path, long time, String name, Object value) {
    String measurement = Quality.subjectOf(name);
    if (measurement.isEmpty() || !(value instanceof Number quality)) {
      return;
    }
    sources.qualityStored();
    if (!Quality.isUnknown(quality.doubleValue())) {
      sources.selected(path, measurement);
    }
    WatchedSeries series = admit(path, measurement);
    if (series != null) {
      devices.get(path).hasQualities = true;
      series.quality(time, quality.doubleValue(), at.current());
    }
  }

  /** Returns a series, which is added if it concerns the pipe and there is room; otherwise null. */
  private WatchedSeries admit(String path, String name) {
    WatchedDevice device = devices.get(path);
    WatchedSeries series = device == null ? null : device.series.get(name);
    if (series != null || !isOfConcern(path, name)) {
      return series;
    }
    if (!reserve(DeviceEntry.weightOf(name) + (device == null ? DeviceEntry.weightOf(path) : 0))) {
      return null;
    }
    series = new WatchedSeries();
    devices.computeIfAbsent(path, WatchedDevice::new).series.put(name, series);
    return series;
  }

  private boolean isOfConcern(String path, String name) {
    String series = path + "." + name;
    if (ignored.contains(series)) {
      return false;
    } else if (DeviceEntry.canName(series) && scope.matches(series)) {
      return true;
    }
    if (ignored.size() == IGNORED_MAX) {
      ignored.clear();
    }
    ignored.add(series);
    return false;
  }

  private boolean reserve(int added) {
    boolean fits = weight + added <= DeviceEntry.WEIGHT_MAX;
    weight += fits ? added : 0;
    refused |= !fits;
    return fits;
  }

  /** Limits the watch to some series, and forgets the others. */
  public synchronized void restrictTo(PatternSet other) {
    scope = other;
    ignored.clear();
    devices
        .values()
        .forEach(device -> forget(device, (name, one) -> !scope.matches(device.path + "." + name)));
    removeEmpty();
  }

  private void forget(WatchedDevice device, BiPredicate<String, WatchedSeries> unwanted) {
    for (var all = device.series.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<String, WatchedSeries> series = all.next();
      if (unwanted.test(series.getKey(), series.getValue())) {
        weight -= DeviceEntry.weightOf(series.getKey());
        all.remove();
      }
    }
  }

  private void removeEmpty() {
    for (Iterator<WatchedDevice> all = devices.values().iterator(); all.hasNext(); ) {
      WatchedDevice device = all.next();
      if (device.series.isEmpty()) {
        weight -= DeviceEntry.weightOf(device.path);
        all.remove();
      }
    }
  }

  /** Notes the readings since the previous call, which should be a second ago. */
  public synchronized void tick(long nowMs, long epochMs) {
    at = Moment.of(nowMs, epochMs, at.ticksPerMs(), at.limitMsMin());
    for (WatchedDevice device : devices.values()) {
      forget(device, (name, one) -> sources.isDeselected(device.path, name));
      device.examine(at, sources);
      device.judge(at);
    }
    if (nowMs - cleanedAtMs >= CLEANUP_MS) {
      cleanedAtMs = nowMs;
      full = refused && !makeRoom();
      refused = false;
    }
    removeEmpty();
  }

  /** Forgets the oldest of what has delivered only briefly, as topics with a unique ID do. */
  private boolean makeRoom() {
    int before = weight;
    for (WatchedDevice device : devices.values()) {
      if (before - weight < DeviceEntry.WEIGHT_MAX / 8) {
        boolean whole = device.isExpendable(at);
        forget(device, (name, one) -> whole || device.isExpendable(one));
      }
    }
    return before - weight > DeviceEntry.WEIGHT_MAX / 100;
  }

  /** Returns whether series are not watched for lack of room. */
  public synchronized boolean isFull() {
    return full;
  }

  /** Continues with what the receiver knows, and forgets the quiet entries that it has retired. */
  synchronized void inherit(List<DeviceEntry> known, long limitMsMin) {
    at = new Moment(at.nowMs(), at.current(), at.ticksPerMs(), limitMsMin);
    known.stream()
        .filter(entry -> !entry.isDevice() && entry.state() != State.RETIRED)
        .forEach(entry -> admit(entry.device(), entry.series()));
    for (DeviceEntry entry : known) {
      WatchedDevice device = devices.get(entry.device());
      if (device != null && entry.isDevice()) {
        inherit(device, entry);
      } else if (device != null && device.series.containsKey(entry.series())) {
        inherit(device, device.series.get(entry.series()), entry);
      }
    }
    removeEmpty();
  }

  private void inherit(WatchedDevice device, DeviceEntry known) {
    if (known.state() != State.RETIRED) {
      device.inherit(known, at);
    } else if (device.isQuiet()) {
      forget(device, (name, one) -> true);
    }
  }

  private void inherit(WatchedDevice device, WatchedSeries series, DeviceEntry known) {
    if (known.state() != State.RETIRED) {
      device.inherit(series, known, at);
    } else if (series.state.isQuiet()) {
      device.series.remove(known.series());
      weight -= known.weight();
    }
  }

  /**
   * What is watched at one moment.
   *
   * @param entries the series of a device follow it
   */
  record Snapshot(long nowMs, List<DeviceEntry> entries) {}

  synchronized Snapshot snapshot() {
    List<DeviceEntry> entries = new ArrayList<>();
    devices.values().forEach(device -> device.addTo(entries, at));
    return new Snapshot(at.nowMs(), entries);
  }
}
