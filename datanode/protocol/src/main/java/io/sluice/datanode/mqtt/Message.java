package io.sluice.datanode.mqtt;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttQoS;
import io.sluice.datanode.ingest.WriteQueue;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** A received PUBLISH packet that waits to be written. */
final class Message implements WriteQueue.Entry {
  /** The approximate heap size of a message without its topic and payload. */
  private static final int OVERHEAD_BYTES = 64;

  final String topic;
  final byte[] payload;
  final MqttQoS qos;
  final int packetId;
  final boolean duplicate;
  final boolean retained;
  final ArrivalClock.Arrival arrival;
  final PacketFramer.Frame frame;

  /** Whether it only marks the end of a wait for a Sparkplug edge node. */
  final boolean silence;

  Message(MqttPublishMessage packet, ArrivalClock.Arrival arrival, PacketFramer.Frame frame) {
    this(packet, arrival, frame, /* silence= */ false);
  }

  private Message(
      MqttPublishMessage packet,
      ArrivalClock.Arrival arrival,
      PacketFramer.Frame frame,
      boolean silence) {
    this.silence = silence;
    this.topic = packet.variableHeader().topicName();
    this.payload = ByteBufUtil.getBytes(packet.payload());
    this.qos = packet.fixedHeader().qosLevel();
    this.packetId = packet.variableHeader().packetId();
    this.duplicate = packet.fixedHeader().isDup();
    this.arrival = arrival;
    this.frame = frame;
    this.retained = packet.fixedHeader().isRetain();
  }

  /** Returns the mark that nothing has arrived on a topic. */
  static Message silence(String topic, ArrivalClock.Arrival arrival) {
    MqttPublishMessage empty =
        MqttMessageBuilders.publish()
            .topicName(topic)
            .qos(MqttQoS.AT_MOST_ONCE)
            .payload(Unpooled.EMPTY_BUFFER)
            .build();
    return new Message(empty, arrival, new PacketFramer.Frame(0, () -> {}), /* silence= */ true);
  }

  @Override
  public boolean blocksSource() {
    return qos != MqttQoS.AT_MOST_ONCE;
  }

  @Override
  public long delayMs() {
    return arrival.delayMs();
  }

  @Override
  public int sizeBytes() {
    return OVERHEAD_BYTES + topic.length() + payload.length;
  }

  long topicHash() {
    return hash(topic.getBytes(StandardCharsets.UTF_8));
  }

  long payloadHash() {
    return hash(payload);
  }

  /** A name-based UUID is a digest of its bytes. */
  private static long hash(byte[] bytes) {
    UUID digest = UUID.nameUUIDFromBytes(bytes);
    return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
  }

  /** Returns the error text for a message that exceeds the size limit. */
  static String tooLarge(int bytes, int bytesMax) {
    return "a message of %d bytes exceeds mqtt_max_message_size=%d. Send smaller messages or raise the limit"
        .formatted(bytes, bytesMax);
  }
}
