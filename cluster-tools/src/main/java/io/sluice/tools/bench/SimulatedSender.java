package io.sluice.tools.bench;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.sluice.common.device.DeviceEntry;
import io.sluice.common.device.DeviceReport;
import io.sluice.common.problem.Finding;
import io.sluice.common.sync.HeartbeatInterval;
import io.sluice.common.sync.PipeCondition;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameDecoder;
import io.sluice.common.sync.frame.FrameEncoder;
import io.sluice.common.sync.frame.Opening;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.sync.manage.Outcomes;
import io.sluice.common.sync.manage.SenderStatus;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A managed edge without data, which sends each heartbeat over a new connection. */
public final class SimulatedSender {
  private static final int TIMEOUT_MS = 60_000;
  private static final long FREE_DISK_BYTES = 8L << 30;

  private final int number;
  private final Map<String, String> settings = new LinkedHashMap<>();
  private Outcomes outcomes = Outcomes.NONE;
  private List<Finding> findings = List.of();

  /** Null unless it reports devices. It is sent once the receiver has answered with its list. */
  private ByteBuffer deviceChanges;

  private long serial;

  public SimulatedSender(int number) {
    this.number = number;
    settings.put(Directive.Setting.SELECTION, "root.**");
  }

  /** Sets the problems that the following heartbeats report. */
  public void report(Finding... problems) {
    findings = List.of(problems);
  }

  /** Reports changes of its devices with one of the following heartbeats. */
  public void report(List<DeviceEntry> changes) {
    deviceChanges = DeviceEntry.encode(changes);
  }

  /** Returns whether the changes of its devices have yet to be sent. */
  public boolean hasDeviceChanges() {
    return deviceChanges != null && deviceChanges.hasRemaining();
  }

  /** Returns whether a receiver has changed this attribute. */
  boolean has(String attribute) {
    return settings.containsKey(attribute);
  }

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
        new Frame.Status(new SenderStatus("root.**", settings, outcomes, FREE_DISK_BYTES, 0)),
        bytes);
    if (deviceChanges != null) {
      ByteBuffer none = ByteBuffer.allocate(0);
      boolean due = serial != 0 && hasDeviceChanges();
      serial += due ? 1 : 0;
      FrameEncoder.write(
          new Frame.Devices(new DeviceReport(1, serial, due ? deviceChanges : none)), bytes);
      deviceChanges = due ? none : deviceChanges;
    }
    FrameEncoder.write(new Frame.Problems(System.currentTimeMillis(), 0, findings), bytes);
    FrameEncoder.write(
        new Frame.Heartbeat(new PipeCondition(PipeCondition.State.CURRENT, "", backlog)), bytes);
    return ByteBufUtil.getBytes(bytes);
  }

  private void awaitAck(Socket socket) throws IOException {
    EmbeddedChannel decoder = new EmbeddedChannel(new FrameDecoder(false));
    byte[] buffer = new byte[256];
    try {
      for (Frame frame = null;
          !(frame instanceof Frame.HeartbeatAck);
          frame = decoder.readInbound()) {
        if (frame instanceof Frame.Refused refused) {
          throw new IOException("the receiver refused a heartbeat: " + refused.text());
        } else if (frame instanceof Frame.Directives directives) {
          directives.open().forEach(this::apply);
        } else if (frame instanceof Frame.DeviceList list) {
          serial = list.known().serial();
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

  private void apply(Directive directive) {
    if (directive instanceof Directive.Setting setting) {
      settings.put(setting.attribute(), setting.value());
      outcomes = outcomes.with(Outcome.of(setting, Outcome.State.DONE, ""));
    }
  }
}
