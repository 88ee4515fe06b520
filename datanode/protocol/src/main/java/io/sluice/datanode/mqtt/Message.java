package io.sluice.datanode.mqtt;

import io.netty.buffer.ByteBufUtil;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;

/** A received PUBLISH packet that waits to be written. */
final class Message {
  /** The approximate heap size of a message without its topic and payload. */
  private static final int OVERHEAD_BYTES = 64;

  final String topic;
  final byte[] payload;
  final MqttQoS qos;
  final int packetId;
  final boolean duplicate;
  final ArrivalClock.Arrival arrival;
  final PacketFramer.Frame frame;

  /** Whether the message repeats an old value, which must not be stored as a new one. */
  final boolean stale;

  Message(
      MqttPublishMessage packet,
      ArrivalClock.Arrival arrival,
      PacketFramer.Frame frame,
      boolean stale) {
    this.topic = packet.variableHeader().topicName();
    this.payload = ByteBufUtil.getBytes(packet.payload());
    this.qos = packet.fixedHeader().qosLevel();
    this.packetId = packet.variableHeader().packetId();
    this.duplicate = packet.fixedHeader().isDup();
    this.arrival = arrival;
    this.frame = frame;
    this.stale = stale;
  }

  int sizeBytes() {
    return OVERHEAD_BYTES + topic.length() + payload.length;
  }

  /** Returns the error text for a message that exceeds the size limit. */
  static String tooLarge(int bytes, int bytesMax) {
    return "a message of %d bytes exceeds mqtt_max_message_size=%d. Send smaller messages or raise the limit"
        .formatted(bytes, bytesMax);
  }
}
