package io.sluice.datanode.mqtt.sparkplug.core;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a host knows of one edge node. Its devices are named by their IDs, and the node itself by
 * the empty string.
 *
 * @param confirmed the devices for which no birth can have been missed since the last known one
 * @param births the last known birth of each device
 * @param held the values that wait for a birth, oldest first
 * @param recent is not saved, like {@code gap}
 * @param heardAt the timestamp of the latest message or of the latest point of the node's
 *     {@code @online}; or {@link Absence#NEVER}
 */
public record EdgeNode(
    Position position,
    Set<String> confirmed,
    Map<String, Birth> births,
    List<Held> held,
    Recent recent,
    Optional<Reordering.Gap> gap,
    long heardAt) {
  /** An edge node of which no message has been received. */
  public static final EdgeNode UNKNOWN =
      new EdgeNode(new Position(Status.DEAD, -1, 0, -1, false), Set.of(), Map.of(), List.of());

  private static final int OVERHEAD_BYTES = 1_000;

  /** Creates the state of a node from its saved parts. */
  public EdgeNode(
      Position position, Set<String> confirmed, Map<String, Birth> births, List<Held> held) {
    this(
        position,
        confirmed,
        births,
        held,
        new Recent(Presence.UNKNOWN, confirmed, -1, Optional.empty()),
        Optional.empty(),
        Absence.NEVER);
  }

  /**
   * What this process has seen.
   *
   * @param unbroken the devices since whose last birth no message is missing, even if that birth
   *     has ended
   * @param formerBdSeq of the connection before the present one; -1 if it is unknown
   */
  public record Recent(
      Presence presence, Set<String> unbroken, long formerBdSeq, Optional<Death> death) {
    Recent with(Presence other, Set<String> stillUnbroken) {
      return new Recent(other, stillUnbroken, formerBdSeq, death);
    }
  }

  /**
   * The latest death of the node or of a device.
   *
   * @param seq of the last message that was sent before it; -1 if it is unknown
   */
  public record Death(long atMs, int seq) {
    /** Returns whether a message that arrives now may have been sent earlier. */
    boolean mayHaveOvertaken(long nowMs) {
      return nowMs - atMs < Reordering.WAIT_MS;
    }
  }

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
  public record Position(Status status, int seq, int unreadable, long bdSeq, boolean queued) {
    /** Returns whether no message is missing before the one with this number. */
    boolean precedes(int received) {
      return seq >= 0
          && received >= 0
          && Math.floorMod(received - seq - 1, Transition.SEQ_COUNT) <= unreadable;
    }

    /** Returns whether the message with this number seems to be older than the last one. */
    boolean follows(int received) {
      return seq >= 0
          && received >= 0
          && Math.floorMod(seq - received - 1, Transition.SEQ_COUNT) < Reordering.DISTANCE_MAX;
    }
  }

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
  public EdgeNode reconnected(boolean resumed, long nowMs) {
    EdgeNode node = resumed && position.queued() ? this : unconfirmed();
    // A broker that has crashed publishes no wills, even if it has kept our session.
    List<String> doubted =
        position.status() == Status.DEAD
            ? List.of()
            : births.keySet().stream()
                .filter(device -> device.isEmpty() || !node.confirmed.contains(device))
                .toList();
    Presence presence =
        new Presence(recent.presence().states(), Map.of())
            .doubting(doubted, nowMs + Presence.ANSWER_WAIT_MS);
    return new EdgeNode(
        node.position,
        node.confirmed,
        births,
        held,
        recent.with(presence, node.recent.unbroken()),
        Optional.empty(),
        heardAt);
  }

  EdgeNode with(Optional<Reordering.Gap> other) {
    return new EdgeNode(position, confirmed, births, held, recent, other, heardAt);
  }

  /** Returns this state with another {@link #heardAt}. */
  public EdgeNode heard(long time) {
    return new EdgeNode(position, confirmed, births, held, recent, gap, time);
  }

  /** Returns whether time alone can lead to a rebirth request or a change of the state. */
  public boolean isWaiting() {
    return position.status() == Status.NEEDS_BIRTH
        || gap.isPresent()
        || !recent.presence().deadlinesMs().isEmpty();
  }

  /** Returns whether {@link Transition#ofSilence} would change the state. */
  public boolean isOverdue(long nowMs) {
    return gap.map(one -> !one.isOpen(nowMs))
        .orElseGet(() -> !recent.presence().overdue(nowMs).isEmpty());
  }

  /** Returns whether to ask for the births. With fixed aliases, only an unknown one is a reason. */
  public boolean needsBirth(long nowMs, boolean fixedAliases) {
    if (gap.filter(one -> one.isOpen(nowMs)).isPresent()) {
      return false;
    }
    boolean missing = position.status() == Status.NEEDS_BIRTH;
    return fixedAliases
        ? missing && !held.isEmpty()
        : missing || recent.presence().needsAnswer(nowMs);
  }

  /** Returns the state in which any number of messages may have been missed. */
  public EdgeNode unconfirmed() {
    Status status = position.status() == Status.DEAD ? Status.DEAD : Status.NEEDS_BIRTH;
    Position unknown = new Position(status, -1, 0, position.bdSeq(), false);
    return new EdgeNode(
        unknown,
        Set.of(),
        births,
        held,
        recent.with(recent.presence(), Set.of()),
        Optional.empty(),
        heardAt);
  }

  /** Returns an estimate of the heap that the state occupies. */
  public long heapBytes() {
    return OVERHEAD_BYTES
        + waitingHeapBytes()
        + births.entrySet().stream()
            .mapToLong(birth -> birth.getKey().length() + birth.getValue().heapBytes())
            .sum();
  }

  /** Returns the part of it that is not for births. */
  public long waitingHeapBytes() {
    return gap.map(Reordering.Gap::heapBytes).orElse(0L)
        + held.stream().mapToLong(value -> value.metric().heapBytes()).sum();
  }
}
