package io.sluice.datanode.mqtt;

import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.sluice.common.collect.LastUsed;
import java.util.Map;
import java.util.Objects;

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

  private final Map<Key, FirstDelivery> arrivals = new LastUsed<>(MESSAGES_MAX);

  private record Key(Scope scope, int packetId) {}

  private record FirstDelivery(ArrivalClock.Arrival arrival, int contentHash) {}

  /** Returns the state of a new MQTT session. */
  Scope newScope() {
    return new Scope();
  }

  /** The packet identifiers of one MQTT session, which can outlive a connection. */
  final class Scope {
    private Scope() {}

    /**
     * Returns the first arrival of a redelivered message, or else records {@code now}. Some clients
     * omit the DUP flag, on which QoS 2 must not depend.
     */
    ArrivalClock.Arrival arrival(MqttPublishMessage packet, ArrivalClock.Arrival now) {
      MqttFixedHeader header = packet.fixedHeader();
      boolean once = header.qosLevel() == MqttQoS.EXACTLY_ONCE;
      int hash = once ? Objects.hash(packet.variableHeader().topicName(), packet.payload()) : 0;
      return arrivals
          .merge(
              new Key(this, packet.variableHeader().packetId()),
              new FirstDelivery(now, hash),
              (first, next) ->
                  header.isDup() || (once && first.contentHash() == hash) ? first : next)
          .arrival();
    }

    void forget(int packetId) {
      arrivals.remove(new Key(this, packetId));
    }
  }
}
