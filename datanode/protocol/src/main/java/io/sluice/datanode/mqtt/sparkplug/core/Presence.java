package io.sluice.datanode.mqtt.sparkplug.core;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Which devices of an edge node are online. A device whose death may have been missed must show a
 * sign of life in time. Immutable, and not saved: a new connection doubts everything.
 *
 * @param states by device, for those whose {@code @online} this process has written
 * @param deadlinesMs by device, on the monotonic clock. That of the node applies to all its
 *     devices.
 */
public record Presence(Map<String, State> states, Map<String, Long> deadlinesMs) {
  static final Presence UNKNOWN = new Presence(Map.of(), Map.of());

  /** The births of the devices follow that of their node at once. */
  static final long BIRTH_WAIT_MS = 5_000;

  /** Leaves time for three rebirth requests. */
  static final long ANSWER_WAIT_MS = 20_000;

  /** What the last point of {@code @online} says, and why. */
  public enum State {
    ONLINE,
    DEAD,
    SILENT
  }

  /** Sets a deadline for those devices that may be online, unless they have an earlier one. */
  Presence doubting(Collection<String> devices, long deadlineMs) {
    Map<String, Long> all = new HashMap<>(deadlinesMs);
    devices.stream()
        .filter(this::mayBeOnline)
        .forEach(device -> all.merge(device, deadlineMs, Math::min));
    return new Presence(states, all);
  }

  boolean mayBeOnline(String device) {
    return states.getOrDefault(device, State.ONLINE) == State.ONLINE;
  }

  /** Records a sign of life. */
  Presence heard(String device) {
    return deadlinesMs.containsKey(device) ? new Presence(states, without(List.of(device))) : this;
  }

  Presence with(Collection<String> devices, State state) {
    Map<String, State> all = new HashMap<>(states);
    devices.forEach(device -> all.put(device, state));
    return new Presence(all, without(devices));
  }

  private Map<String, Long> without(Collection<String> devices) {
    Map<String, Long> rest = new HashMap<>(deadlinesMs);
    devices.forEach(rest::remove);
    return rest;
  }

  /** Returns the devices whose deadline has passed. */
  public List<String> overdue(long nowMs) {
    return deadlinesMs.keySet().stream()
        .filter(device -> deadlinesMs.get(device) <= nowMs)
        .sorted()
        .toList();
  }

  /** Returns whether a doubted node has used up half of its time, and should be asked. */
  boolean needsAnswer(long nowMs) {
    return deadlinesMs.getOrDefault("", Long.MAX_VALUE) - ANSWER_WAIT_MS / 2 <= nowMs;
  }
}
