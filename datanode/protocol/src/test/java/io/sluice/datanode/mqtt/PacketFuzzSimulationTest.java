package io.sluice.datanode.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.mqtt.MqttDecoder;
import io.netty.handler.codec.mqtt.MqttEncoder;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.sluice.common.FuzzCases;
import io.sluice.datanode.rpc.InFlightBytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Messages that the network delivers in any pieces. */
class PacketFuzzSimulationTest {
  private static final int BYTES_MAX = 70_000;

  @Test
  void splittingTheStreamAtAnyByteChangesNoMessage() throws Exception {
    FuzzCases.run(
        getClass(),
        200,
        random -> {
          List<String> sent = new ArrayList<>();
          var stream = new ByteArrayOutputStream();
          var encoder = new EmbeddedChannel(MqttEncoder.INSTANCE);
          for (int id = 1; id <= 4; id++) {
            String topic = "t" + random.text("a/é", 5);
            String payload = random.text("1{\"é\n", random.oneOf(3, 130, 130, 30_000));
            encoder.writeOutbound(MqttPeer.message(random.nextInt(3), id, topic, payload));
            ByteBuf packet = encoder.readOutbound();
            stream.writeBytes(ByteBufUtil.getBytes(packet));
            packet.release();
            sent.add(topic + " " + payload);
          }
          byte[] bytes = stream.toByteArray();
          List<String> received = new ArrayList<>();
          EmbeddedChannel channel = receiver(received);

          for (int at = 0; at < bytes.length; ) {
            int length =
                Math.min(bytes.length - at, random.oneOf(1, 1, 2, 5, 1 + random.nextInt(300)));
            channel.writeInbound(Unpooled.copiedBuffer(bytes, at, length));
            at += length;
          }

          channel.finishAndReleaseAll();
          assertThat(received).isEqualTo(sent);
        });
  }

  private static EmbeddedChannel receiver(List<String> received) {
    var framer =
        new PacketFramer(
            new InFlightBytes(BYTES_MAX), 30_000, (fault, cause) -> received.add(cause));
    framer.open(BYTES_MAX);
    var channel = new EmbeddedChannel();
    channel.freezeTime();
    channel
        .pipeline()
        .addLast(
            framer,
            new MqttDecoder(Integer.MAX_VALUE, Integer.MAX_VALUE),
            new SimpleChannelInboundHandler<MqttPublishMessage>() {
              @Override
              protected void channelRead0(ChannelHandlerContext unused, MqttPublishMessage packet) {
                framer.claim().release().run();
                received.add(
                    packet.variableHeader().topicName()
                        + " "
                        + packet.payload().toString(StandardCharsets.UTF_8));
              }
            });
    return channel;
  }
}
