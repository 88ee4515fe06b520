package io.sluice.datanode.mqtt.sparkplug.core;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a host knows of one edge node. Its devices are named by their IDs, and the node itself by
 * the empty string.
 *
 * @param confirmed the devices for which no birth can have been missed since the last known one
 * @param births the last known birth of each device
 * @param held the values that wait for a birth, oldest first
 */
public record EdgeNode(
    Position position, Set<String> confirmed, Map<String, Birth> births, List<Held> held) {
  /** An edge node of which no message has been received. */
  public static final EdgeNode UNKNOWN =
      new EdgeNode(new Position(Status.DEAD, -1, 0, -1, false), Set.of(), Map.of(), List.of());

  private static final int OVERHEAD_BYTES = 1_000;

  /** Whether the host needs a birth. */
  public enum Status {
    SYNCHRONIZED,
    NEEDS_BIRTH,
    DEAD
  }

  /**
   * Where the host is in the node's messages.
   *
   * @param seq of the last message; -1 if it is unknown
   * @param unreadable data messages since then whose numbers are unknown
   * @param bdSeq of the node's last birth; -1 if it is unknown
   * @param queued whether all messages since that birth had QoS 1, which a broker keeps for a
   *     subscriber that is away
   */
  public record Position(Status status, int seq, int unreadable, long bdSeq, boolean queued) {}

  /**
   * A value whose name or type is not certain.
   *
   * @param sentMs the timestamp of its message; {@link Metric#NO_TIME} if there is none, or if its
   *     device has died since
   * @param sinceMs on the monotonic clock
   */
  public record Held(String device, Metric metric, long sentMs, long sinceMs) {}

  /**
   * Returns the state after the host has connected to the broker.
   *
   * @param resumed whether the broker continues exactly where this state ends
   */
  public EdgeNode reconnected(boolean resumed) {
    return resumed && position.queued() ? this : unconfirmed();
  }

  /** Returns the state in which any number of messages may have been missed. */
  public EdgeNode unconfirmed() {
    Status status = position.status() == Status.DEAD ? Status.DEAD : Status.NEEDS_BIRTH;
    Position unknown = new Position(status, -1, 0, position.bdSeq(), false);
    return unknown.equals(position) && confirmed.isEmpty()
        ? this
        : new EdgeNode(unknown, Set.of(), births, held);
  }

  /** Returns an estimate of the heap that the state occupies. */
  public long heapBytes() {
    return OVERHEAD_BYTES
        + births.entrySet().stream()
            .mapToLong(birth -> birth.getKey().length() + birth.getValue().heapBytes())
            .sum()
        + held.stream().mapToLong(value -> value.metric().heapBytes()).sum();
  }
}
