package io.sluice.confignode.core.problem;

import io.sluice.common.device.Cadence;
import io.sluice.common.device.DeviceEntry;
import io.sluice.common.device.ListedDevice;
import io.sluice.common.time.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides which quiet devices and series have stopped. Those that stop together are one incident,
 * and thus one message. An incident ends only with readings, a retirement or new working hours.
 */
final class Incidents {
  /** Of devices, and again of series. Further ones join the newest. */
  private static final int INCIDENTS_MAX = 100;

  private final NavigableMap<String, ListedDevice> all;
  private final Expectations expected;
  private long nextDueMs = Long.MAX_VALUE;
  private boolean changed;

  private record Overdue(ListedDevice listed, long fromMs) {}

  /**
   * Updates the incidents of the entries. Times are in epoch milliseconds.
   *
   * @param rulesChanged whether the expectations are new. What they make overdue joins no incident
   *     whose message lacked it.
   * @param confirmedMs the entries are known to be true up to this time
   */
  Incidents(
      NavigableMap<String, ListedDevice> all,
      Expectations expected,
      boolean rulesChanged,
      long listeningSinceMs,
      long confirmedMs,
      long nowMs) {
    this.all = all;
    this.expected = expected;
    List<Overdue> overdue = new ArrayList<>();
    for (ListedDevice one : all.values().stream().filter(ListedDevice::isQuiet).toList()) {
      if (one.isStopped() && allowance(one, one.sinceMs()).last() <= nowMs) {
        continue;
      } else if (one.isStopped()) {
        put(one.in(0, 0));
      }
      ListedDevice device = all.get(one.entry().deviceKey());
      // A series is missed only while its device delivers.
      if (one.entry().isDevice() || !device.isQuiet()) {
        TimeRange allowance =
            allowance(one, Math.max(listeningSinceMs, Math.max(one.sinceMs(), device.sinceMs())));
        if (allowance.last() <= confirmedMs) {
          overdue.add(new Overdue(one, allowance.first()));
        } else {
          nextDueMs = Math.min(nextDueMs, allowance.last());
        }
      }
    }
    // The most frequent device knows best when the incident began.
    overdue.sort(
        Comparator.comparingLong(
                (Overdue one) -> Math.max(expected.limitMsMin(), one.listed.entry().limitMs()))
            .thenComparingLong(Overdue::fromMs));
    group(overdue, /* devices= */ true, rulesChanged);
    group(overdue, /* devices= */ false, rulesChanged);
  }

  private TimeRange allowance(ListedDevice one, long fromMs) {
    return expected.allowance(one.entry().path(), fromMs, one.entry().limitMs());
  }

  private void group(List<Overdue> overdue, boolean devices, boolean rulesChanged) {
    NavigableMap<Long, Integer> byBeginning = new TreeMap<>();
    Set<Integer> numbers = new HashSet<>(Set.of(0));
    for (ListedDevice one : all.values()) {
      if (one.isStopped() && one.entry().isDevice() == devices) {
        numbers.add(one.incident());
        byBeginning.put(one.stoppedMs(), one.incident());
      }
    }
    if (rulesChanged && numbers.size() <= INCIDENTS_MAX) {
      byBeginning.clear();
    }
    long toleranceMs = expected.limitMsMin() / 2;
    for (Overdue one : overdue) {
      DeviceEntry entry = one.listed.entry();
      if (entry.isDevice() != devices) {
        continue;
      }
      // It has stopped at some time between its last reading and the next one that was due.
      Long beganMs = byBeginning.ceilingKey(one.fromMs - toleranceMs);
      if (beganMs == null
          || beganMs > one.fromMs + entry.limitMs() / Cadence.STEADY_FACTOR + toleranceMs) {
        beganMs = numbers.size() <= INCIDENTS_MAX ? one.fromMs : byBeginning.lastKey();
      }
      if (!byBeginning.containsKey(beganMs)) {
        // A device that keeps failing gets the same number, so that its relapses are recognized.
        int number = entry.path().hashCode();
        while (!numbers.add(number)) {
          number++;
        }
        byBeginning.put(beganMs, number);
      }
      put(one.listed.in(byBeginning.get(beganMs), beganMs));
    }
  }

  private void put(ListedDevice one) {
    all.put(one.entry().key(), one);
    changed = true;
  }

  /** Returns when the next quiet entry will have stopped. */
  long nextDueMs() {
    return nextDueMs;
  }

  boolean haveChanged() {
    return changed;
  }
}
