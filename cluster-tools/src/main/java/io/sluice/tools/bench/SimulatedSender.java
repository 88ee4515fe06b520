package io.sluice.tools.bench;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameDecoder;
import io.sluice.common.sync.frame.FrameEncoder;
import io.sluice.common.sync.frame.Opening;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Optional;
import java.util.UUID;

/** An edge that sends only heartbeats, each over a new connection. */
public record SimulatedSender(int number) {
  private static final int TIMEOUT_MS = 60_000;

  /** Sends one heartbeat to a receiver on this machine, and waits for the answer. */
  public void heartbeat(int port) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.setSoTimeout(TIMEOUT_MS);
      // Closing would otherwise block one local port for a minute.
      socket.setSoLinger(true, 0);
      socket.getOutputStream().write(frames());
      awaitAck(socket);
    }
  }

  private byte[] frames() throws IOException {
    String name = "site" + number;
    var backlog = Optional.of(new PipeCondition.Unsent(number, 0, 0));
    ByteBuf bytes = Unpooled.buffer();
    FrameEncoder.write(Opening.OURS, bytes);
    FrameEncoder.write(
        new Frame.Introduction(
            new UUID(1, number),
            name,
            "simulated",
            "to_cloud",
            1,
            0,
            "root." + name,
            HeartbeatInterval.DEFAULT),
        bytes);
    FrameEncoder.write(
        new Frame.Heartbeat(new PipeCondition(PipeCondition.State.CURRENT, "", backlog)), bytes);
    return ByteBufUtil.getBytes(bytes);
  }

  private static void awaitAck(Socket socket) throws IOException {
    EmbeddedChannel decoder = new EmbeddedChannel(new FrameDecoder(false));
    byte[] buffer = new byte[256];
    try {
      for (Frame frame = null;
          !(frame instanceof Frame.HeartbeatAck);
          frame = decoder.readInbound()) {
        if (frame instanceof Frame.Refused refused) {
          throw new IOException("the receiver refused a heartbeat: " + refused.text());
        } else if (frame == null) {
          int count = socket.getInputStream().read(buffer);
          if (count < 0) {
            throw new EOFException("the receiver closed the connection without an answer");
          }
          decoder.writeInbound(Unpooled.copiedBuffer(buffer, 0, count));
        }
      }
    } finally {
      decoder.finishAndReleaseAll();
    }
  }
}
