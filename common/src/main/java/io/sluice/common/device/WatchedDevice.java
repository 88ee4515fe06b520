package io.sluice.common.device;

import io.sluice.common.device.DeviceEntry.Source;
import io.sluice.common.device.DeviceEntry.State;
import io.sluice.common.device.WatchedSeries.Delivery;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The readings of one device and of its series. Not thread-safe. */
final class WatchedDevice {
  private static final long IDLE_MS = 600_000;

  final String path;
  final Map<String, WatchedSeries> series = new HashMap<>();

  final Cadence cadence = new Cadence();

  /** Whether anything was stored since the device was last examined. */
  boolean written;

  boolean hasQualities;

  private Source source = Source.PLAIN;
  private boolean offline;
  private State state = State.DELIVERING;
  private long storedLimitMs;

  /** Advances with the readings, but not during an outage. */
  private long clockMs;

  /** The first reading of its newest even series, on that clock. */
  private long seriesAddedMs = -1;

  /** Whether it was quiet before this process, and has had no reading since. */
  private boolean inheritedQuiet;

  WatchedDevice(String path) {
    this.path = path;
  }

  /** Notes the readings since the previous call. */
  void examine(Moment at, HeldSources sources) {
    boolean holds = holds(sources);
    if (!written && !holds) {
      return;
    }
    written = false;
    boolean delivering = cadence.isWatched() && state == State.DELIVERING;
    boolean continues = cadence.hasBegun() && state == State.DELIVERING;
    long advancedMs = clockMs + (continues ? at.nowMs() - cadence.lastMs() : 0);
    boolean any = false;
    for (WatchedSeries one : series.values()) {
      Delivery delivery = one.examine(at, holds);
      if (delivery == Delivery.READING
          || (delivery == Delivery.DOUBTFUL && delivering && one.state == State.DELIVERING)) {
        any = true;
        one.cadence.reading(advancedMs, at.limitMsMin());
        if (one.cadence.isEven(at.limitMsMin())) {
          seriesAddedMs = Math.max(seriesAddedMs, one.cadence.firstMs());
        }
        one.readingAtMs = OptionalLong.of(at.nowMs());
        one.state = State.DELIVERING;
        one.listed |= one.isExpected(holds && one.hasQuality, at.limitMsMin());
      }
    }
    if (any) {
      clockMs = advancedMs;
      cadence.reading(at.nowMs(), at.limitMsMin());
      state = State.DELIVERING;
      inheritedQuiet = false;
    }
  }

  private boolean holds(HeldSources sources) {
    if (!hasQualities && source == Source.PLAIN) {
      return false;
    }
    HeldSources.Status status = sources.above(path);
    source = status.source().compareTo(source) > 0 ? status.source() : source;
    offline = status.offline();
    // Sparkplug does not repeat a death after a restart, but a birth has values.
    boolean dead = inheritedQuiet && source == Source.ANNOUNCED;
    return source != Source.PLAIN && !offline && !dead && sources.runs(source, status);
  }

  /** Marks what is overdue as quiet. */
  void judge(Moment at) {
    if (state == State.DELIVERING && cadence.isOverdue(at.nowMs(), at.limitMsMin())) {
      state = cause();
    }
    for (WatchedSeries one : series.values()) {
      if (one.state == State.DELIVERING && one.cadence.isOverdue(clockMs, at.limitMsMin())) {
        one.listed |= wasReplaced(one, at.limitMsMin());
        one.state = one.listed ? one.cause() : one.state;
      }
    }
  }

  /** Returns whether an even series has ended when another began, as after a change of its name. */
  private boolean wasReplaced(WatchedSeries one, long limitMsMin) {
    long afterMs = seriesAddedMs - one.cadence.lastMs();
    return one.cadence.isEven(limitMsMin)
        && afterMs >= 0
        && afterMs <= Math.max(limitMsMin, one.cadence.limitMs());
  }

  private State cause() {
    if (offline) {
      return State.OFFLINE;
    }
    List<State> causes = series.values().stream().map(WatchedSeries::cause).toList();
    if (causes.contains(State.OLD_TIMES)) {
      return State.OLD_TIMES;
    }
    return causes.contains(State.BAD_QUALITY) && !causes.contains(State.SILENT)
        ? State.BAD_QUALITY
        : State.SILENT;
  }

  boolean isQuiet() {
    return state.isQuiet();
  }

  /** Continues with what the receiver knows about the device. Its series follow. */
  void inherit(DeviceEntry known, Moment at) {
    if (known.state() == State.LEARNING) {
      if (!cadence.isWatched() && known.ageMs() > cadence.storedAgeMs()) {
        cadence.inheritProgress(known.limitMs(), known.ageMs(), at.nowMs());
      }
      return;
    }
    if (!cadence.hasBegun() && !cadence.isWatched()) {
      state = known.state();
      inheritedQuiet = state.isQuiet();
    }
    source = known.source().compareTo(source) > 0 ? known.source() : source;
    if (!cadence.isWatched() || known.limitMs() > storedLimitMs) {
      storedLimitMs = known.limitMs();
      cadence.inherit(known.limitMs(), at.nowMs());
    }
  }

  /** Continues with what the receiver knows about a series. */
  void inherit(WatchedSeries one, DeviceEntry known, Moment at) {
    if (one.listed || known.state() == State.LEARNING) {
      return;
    }
    if (!one.cadence.hasBegun()) {
      one.state = known.state();
      one.readingAtMs = one.state.isQuiet() ? OptionalLong.empty() : OptionalLong.of(at.nowMs());
    }
    if (known.source() != Source.PLAIN) {
      one.assumeQuality(
          known.state() == State.DELIVERING
              && (state == State.DELIVERING || state == State.OFFLINE));
    }
    one.listed = true;
    one.storedLimitMs = known.limitMs();
    one.cadence.inherit(known.limitMs(), clockMs);
  }

  /** Adds the device and its watched series, if anything is worth storing. */
  void addTo(List<DeviceEntry> entries, Moment at) {
    if (cadence.isWatched()) {
      storedLimitMs = cadence.storedLimitMs(storedLimitMs, at.limitMsMin());
      long limitMs = isQuiet() ? exact(cadence) : storedLimitMs;
      long quietMs = isQuiet() && !inheritedQuiet ? at.nowMs() - cadence.lastMs() : 0;
      entries.add(new DeviceEntry(path, "", state, source, limitMs, quietMs, 0));
    } else if (cadence.storedAgeMs() > 0) {
      long limitMs = cadence.storedProgressMs(at.nowMs());
      entries.add(
          new DeviceEntry(path, "", State.LEARNING, source, limitMs, 0, cadence.storedAgeMs()));
    } else {
      return;
    }
    int before = entries.size();
    series.forEach(
        (name, one) -> {
          if (one.listed) {
            entries.add(entryOf(name, one, at));
          }
        });
    if (entries.size() == before) {
      // After a restart, only a series can tell whether the device still concerns the pipe.
      String name = Collections.min(series.keySet());
      entries.add(new DeviceEntry(path, name, State.LEARNING, Source.PLAIN, 0, 0, 0));
    }
  }

  private DeviceEntry entryOf(String name, WatchedSeries one, Moment at) {
    one.storedLimitMs = one.cadence.storedLimitMs(one.storedLimitMs, at.limitMsMin());
    boolean quiet = one.state.isQuiet();
    return new DeviceEntry(
        path,
        name,
        one.state,
        one.hasQuality ? source : Source.PLAIN,
        quiet ? exact(one.cadence) : one.storedLimitMs,
        quiet ? at.nowMs() - one.readingAtMs.orElse(at.nowMs()) : 0,
        0);
  }

  /** Returns whether it is neither watched nor on its way there. */
  boolean isExpendable(Moment at) {
    return !cadence.isWatched()
        && cadence.storedAgeMs() == 0
        && (cadence.isOneOff() || at.nowMs() - cadence.lastMs() > IDLE_MS);
  }

  boolean isExpendable(WatchedSeries one) {
    return series.size() > 1
        && !one.listed
        && (one.cadence.isOneOff() || clockMs - one.cadence.lastMs() > IDLE_MS);
  }

  /** The limit of a quiet entry does not change, so it needs no margin. */
  private static long exact(Cadence cadence) {
    return cadence.limitMs() / 1_000 * 1_000;
  }
}
