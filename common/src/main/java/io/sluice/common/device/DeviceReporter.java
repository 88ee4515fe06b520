package io.sluice.common.device;

import io.sluice.common.device.DeviceEntry.State;
import io.sluice.common.path.PatternSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tells a receiver how a {@link DeviceWatch} differs from the receiver's list. It assumes that each
 * report arrives, because the receiver sends its list again otherwise. Thread-safe.
 */
public final class DeviceReporter {
  private final DeviceWatch watch;
  private final int node;

  /**
   * What the receiver knows, by key. Each entry has the time of its last reading instead of the
   * time since then.
   */
  private final Map<String, DeviceEntry> told = new TreeMap<>();

  private long serial;
  private volatile boolean asked;
  private boolean scoped;

  public DeviceReporter(DeviceWatch watch, int node) {
    this.watch = watch;
    this.node = node;
  }

  /**
   * Sets the series that the pipe sends or summarizes. The receiver learns of no others. No change
   * is reported before the first call.
   */
  public synchronized void restrictTo(PatternSet scope) {
    watch.restrictTo(scope);
    scoped = true;
  }

  /** Continues with the receiver's list, and throws if that is malformed. */
  public synchronized void received(KnownDevices known) throws IOException {
    if (known.serial() == serial) {
      return;
    }
    List<DeviceEntry> entries = DeviceEntry.decode(known.entries());
    watch.inherit(entries, Math.max(1, known.limitMsMin()));
    told.clear();
    entries.forEach(entry -> told.put(entry.key(), entry));
    serial = known.serial();
    asked = true;
  }

  /** Returns whether the receiver waits for the answer to its list. */
  public boolean isAsked() {
    return asked;
  }

  /**
   * Returns the report that must precede a heartbeat, if any.
   *
   * @param first whether it is the first heartbeat of its connection
   */
  public synchronized Optional<DeviceReport> next(boolean first) {
    List<DeviceEntry> changes = serial == 0 || !scoped ? List.of() : changes();
    if (changes.isEmpty() && !first && !asked) {
      return Optional.empty();
    }
    asked = false;
    serial += changes.isEmpty() ? 0 : 1;
    return Optional.of(new DeviceReport(node, serial, DeviceEntry.encode(changes)));
  }

  /** Removals make room at the receiver, so they travel before the other changes. */
  private List<DeviceEntry> changes() {
    DeviceWatch.Snapshot snapshot = watch.snapshot();
    List<DeviceEntry> present = snapshot.entries();
    Set<String> keys = new HashSet<>();
    present.forEach(entry -> keys.add(entry.key()));
    List<DeviceEntry> changes = new ArrayList<>();
    told.forEach(
        (key, entry) -> {
          if (!keys.contains(key)) {
            changes.add(entry.with(State.RETIRED, 0));
          }
        });
    told.keySet().retainAll(keys);
    if (changes.stream().mapToInt(DeviceEntry::weight).sum() < DeviceEntry.WEIGHT_MAX / 10) {
      for (DeviceEntry entry : present) {
        // A quiet device can have delivered and paused again between two heartbeats.
        DeviceEntry timeless =
            entry.quietMs() == 0
                ? entry
                : entry.with(entry.state(), snapshot.nowMs() - entry.quietMs());
        if (!timeless.equals(told.put(entry.key(), timeless))) {
          changes.add(entry);
        }
      }
    }
    return changes;
  }
}
