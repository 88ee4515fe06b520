package io.sluice.datanode.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageIdVariableHeader;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.netty.handler.codec.mqtt.MqttPubReplyMessageVariableHeader;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttPublishVariableHeader;
import io.netty.handler.codec.mqtt.MqttQoS;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;

/** The other end of an MQTT connection, which a test drives packet by packet. */
final class MqttPeer implements AutoCloseable {
  private static final int ANSWER_MS_MAX = 60_000;

  private final Socket socket;
  private final EmbeddedChannel codec =
      new EmbeddedChannel(MqttEncoder.INSTANCE, new MqttDecoder());

  MqttPeer(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(ANSWER_MS_MAX);
    socket.setTcpNoDelay(true);
  }

  static MqttMessage message(int qos, int packetId, String topic, String payload) {
    return message(qos, packetId, topic, payload, false, false);
  }

  static MqttMessage message(
      int qos, int packetId, String topic, String payload, boolean duplicate, boolean retained) {
    return new MqttPublishMessage(
        new MqttFixedHeader(MqttMessageType.PUBLISH, duplicate, MqttQoS.valueOf(qos), retained, 0),
        new MqttPublishVariableHeader(topic, packetId),
        Unpooled.copiedBuffer(payload, UTF_8));
  }

  static MqttMessage duplicate(int qos, int packetId, String topic, String payload) {
    return message(qos, packetId, topic, payload, true, false);
  }

  static MqttMessage release(int packetId) {
    return new MqttMessage(
        new MqttFixedHeader(MqttMessageType.PUBREL, false, MqttQoS.AT_LEAST_ONCE, false, 0),
        MqttMessageIdVariableHeader.from(packetId));
  }

  byte[] encode(MqttMessage packet) {
    codec.writeOutbound(packet);
    ByteBuf encoded = codec.readOutbound();
    try {
      return ByteBufUtil.getBytes(encoded);
    } finally {
      encoded.release();
    }
  }

  void send(MqttMessage... packets) throws IOException {
    for (MqttMessage packet : packets) {
      sendBytes(encode(packet));
    }
  }

  void sendBytes(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  /** Returns the next packet, or null if the connection was closed. */
  MqttMessage receive() throws IOException {
    byte[] bytes = new byte[1_024];
    while (codec.inboundMessages().isEmpty()) {
      int count;
      try {
        count = socket.getInputStream().read(bytes);
      } catch (SocketException reset) {
        return null;
      }
      if (count < 0) {
        return null;
      }
      codec.writeInbound(Unpooled.wrappedBuffer(Arrays.copyOf(bytes, count)));
    }
    return codec.readInbound();
  }

  MqttMessage expect(MqttMessageType type) throws IOException {
    MqttMessage packet = receive();
    assertThat(packet).as("a %s packet", type).isNotNull();
    assertThat(packet.fixedHeader().messageType()).isEqualTo(type);
    return packet;
  }

  MqttPubReplyMessageVariableHeader expect(MqttMessageType type, int packetId) throws IOException {
    var header = (MqttPubReplyMessageVariableHeader) expect(type).variableHeader();
    assertThat(header.messageId()).isEqualTo(packetId);
    return header;
  }

  /** Checks that the node has read everything, and has sent nothing before its answer. */
  void ping() throws IOException {
    send(MqttMessage.PINGREQ);
    expect(MqttMessageType.PINGRESP);
  }

  void expectClosed() throws IOException {
    assertThat(receive()).isNull();
  }

  @Override
  public void close() throws IOException {
    socket.close();
    codec.finishAndReleaseAll();
  }
}
