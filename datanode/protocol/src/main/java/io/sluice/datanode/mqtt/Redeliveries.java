package io.sluice.datanode.mqtt;

import io.sluice.common.collect.LastUsed;
import java.util.Map;

/**
 * Remembers the arrival of messages that their sender may still deliver again. A redelivered
 * message gets its first timestamp, so writing it again adds no point. Event loop only.
 *
 * <p>A message is forgotten as soon as the sender may reuse its packet identifier. A new message
 * can therefore never be mistaken for an old one.
 */
final class Redeliveries {
  /** For all sessions together. Beyond it, a redelivered message can be stored twice. */
  private static final int MESSAGES_MAX = 50_000;

  private final Map<Key, ArrivalClock.Arrival> arrivals = new LastUsed<>(MESSAGES_MAX);

  private record Key(Scope scope, int packetId) {}

  /** Returns the state of a new MQTT session. */
  Scope newScope() {
    return new Scope();
  }

  /** The packet identifiers of one MQTT session, which can outlive a connection. */
  final class Scope {
    private Scope() {}

    /** Returns the first arrival of a redelivered message, or else records {@code now}. */
    ArrivalClock.Arrival arrival(int packetId, boolean duplicate, ArrivalClock.Arrival now) {
      return arrivals.merge(
          new Key(this, packetId), now, (first, next) -> duplicate ? first : next);
    }

    void forget(int packetId) {
      arrivals.remove(new Key(this, packetId));
    }
  }
}
