package io.sluice.datanode.mqtt;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.mqtt.MqttMessageType;
import io.sluice.datanode.rpc.InFlightBytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * Passes complete packets to Netty's MQTT decoder, one at a time. It adds what that decoder lacks:
 * it can pause between two packets, reserves memory before it collects a large packet, detects a
 * stalled peer, and can skip an oversized message. Event loop only.
 */
final class PacketFramer extends ChannelInboundHandlerAdapter {
  /** Larger packets need a login and a share of the node's budget. */
  static final int SMALL_PACKET_BYTES = 16 << 10;

  private static final int LENGTH_BYTES_MAX = 4;
  private static final int QOS_BITS = 0x06;

  /** Holds the longest topic, the identifier and an empty list of properties. */
  private static final int TRUNCATED_BYTES = 2 + 65_535 + 2 + 1;

  /** An incomplete packet must grow by this much in each stall interval. */
  private static final int PROGRESS_BYTES_MIN = 1_024;

  /** While others wait for memory, a large packet must arrive within this many stall intervals. */
  private static final int CONTENDED_INTERVALS_MAX = 10;

  private final InFlightBytes budget;
  private final long stallMs;
  private final BiConsumer<Fault, String> onFault;
  private final Deque<ByteBuf> input = new ArrayDeque<>(2);
  private ChannelHandlerContext ctx;

  /** Zero before {@link #open}. */
  private int messageBytesMax;

  private boolean paused;
  private boolean stopped;
  private boolean draining;
  private long restMs;
  private boolean resting;
  private long consumedBytes;
  private Future<?> stallCheck;

  // The packet that is being read.
  private int firstByte;
  private int headerBytes;
  private int length;
  private boolean lengthKnown;
  private int skippedBytes;
  private InFlightBytes.Reservation reservation;
  private ByteBuf packet;

  private int bytesToSkip;
  private Frame unclaimed;

  /**
   * Describes the packet that was just decoded.
   *
   * @param oversizedBytes the length of a packet whose payload was cut off; otherwise 0
   * @param release returns the packet's memory to the budget
   */
  record Frame(int oversizedBytes, Runnable release) {}

  PacketFramer(InFlightBytes budget, long stallMs, BiConsumer<Fault, String> onFault) {
    this.budget = budget;
    this.stallMs = stallMs;
    this.onFault = onFault;
  }

  /**
   * Admits packets of the full size, after the login. A larger message is passed on in truncated
   * form, because a client that is disconnected for it would send it again for ever.
   */
  void open(int messageBytesMax) {
    this.messageBytesMax = messageBytesMax;
  }

  /** Must be called once for each decoded packet. The caller must release the frame. */
  Frame claim() {
    Frame frame = unclaimed;
    unclaimed = null;
    return frame;
  }

  /** Stops or resumes reading. */
  void pause(boolean paused) {
    if (this.paused != paused) {
      this.paused = paused;
      drain();
    }
  }

  /** Sets for how long the socket stays unread after the input that is available now. */
  void restAfterRead(long ms) {
    restMs = ms;
  }

  /** Ignores all further input. */
  void stop() {
    stopped = true;
  }

  /** Returns whether the connection is not read for lack of memory. */
  boolean awaitsMemory() {
    return reservation != null && !reservation.granted();
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    ctx = context;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    input.add((ByteBuf) bytes);
    drain();
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    // Not passed on, because the decoder would request more input while the framer is paused.
    if (restMs > 0 && !resting) {
      rest(true);
      var unused = ctx.executor().schedule(() -> rest(false), restMs, TimeUnit.MILLISECONDS);
      restMs = 0;
    }
  }

  private void rest(boolean begins) {
    resting = begins;
    drain();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    drain();
    stop();
    input.forEach(ByteBuf::release);
    input.clear();
    if (reservation != null) {
      reservation.release();
    }
    if (stallCheck != null) {
      stallCheck.cancel(false);
    }
    context.fireChannelInactive();
  }

  private boolean mayRead() {
    boolean lastInput = messageBytesMax > 0 && !ctx.channel().isActive();
    return !stopped && !awaitsMemory() && (!paused || lastInput);
  }

  private void drain() {
    if (draining) {
      return;
    }
    draining = true;
    try {
      while (!input.isEmpty() && mayRead()) {
        ByteBuf in = input.peek();
        int before = in.readableBytes();
        if (before > 0) {
          consume(in);
          consumedBytes += before - in.readableBytes();
        }
        if (!in.isReadable()) {
          input.remove().release();
        }
      }
    } finally {
      draining = false;
    }
    ctx.channel().config().setAutoRead(mayRead() && !resting);
    watchForStall();
  }

  private void consume(ByteBuf in) {
    if (bytesToSkip > 0) {
      int skipped = Math.min(bytesToSkip, in.readableBytes());
      in.skipBytes(skipped);
      bytesToSkip -= skipped;
      return;
    }
    if (!lengthKnown) {
      readHeaderByte(in.readUnsignedByte());
    }
    if (lengthKnown && !awaitsMemory()) {
      if (packet == null) {
        packet = newPacket();
      }
      packet.writeBytes(in, Math.min(in.readableBytes(), packet.writableBytes()));
      if (!packet.isWritable()) {
        emit();
      }
    }
  }

  private void readHeaderByte(int value) {
    if (headerBytes++ == 0) {
      firstByte = value;
      if (messageBytesMax == 0 && !is(MqttMessageType.CONNECT) && !is(MqttMessageType.CONNACK)) {
        fail(Fault.PROTOCOL, "it does not speak MQTT, or only one side uses TLS");
      }
      return;
    }
    length |= (value & 0x7F) << (7 * (headerBytes - 2));
    if (value < 0x80) {
      admit();
    } else if (headerBytes > LENGTH_BYTES_MAX) {
      fail(Fault.PROTOCOL, "it sent a packet with an invalid length");
    }
  }

  private boolean is(MqttMessageType type) {
    return firstByte >> 4 == type.value()
        && (type == MqttMessageType.PUBLISH || firstByte % 16 == 0);
  }

  private void admit() {
    boolean message = is(MqttMessageType.PUBLISH);
    if (!message && length > SMALL_PACKET_BYTES) {
      fail(
          Fault.TOO_LARGE,
          "it sent a control packet of more than " + SMALL_PACKET_BYTES + " bytes");
      return;
    }
    if (message && length > messageBytesMax) {

      skippedBytes = Math.max(0, length - TRUNCATED_BYTES);
    }
    lengthKnown = true;
    if (length - skippedBytes > SMALL_PACKET_BYTES) {
      reservation =
          budget.reserve(length - skippedBytes, () -> ctx.executor().execute(this::drain));
    }
  }

  /** Starts a packet whose header has the length without the skipped bytes. */
  private ByteBuf newPacket() {
    int kept = length - skippedBytes;
    ByteBuf started = Unpooled.wrappedBuffer(new byte[1 + LENGTH_BYTES_MAX + kept]).clear();
    started.writeByte(firstByte);
    for (int i = 0; i < LENGTH_BYTES_MAX; i++) {
      started.writeByte(((kept >> (7 * i)) & 0x7F) | (i + 1 < LENGTH_BYTES_MAX ? 0x80 : 0));
    }
    return started;
  }

  private void emit() {
    ByteBuf complete = packet;
    boolean oversized = is(MqttMessageType.PUBLISH) && length > messageBytesMax;
    unclaimed =
        new Frame(oversized ? length : 0, reservation == null ? () -> {} : reservation::release);
    if (skippedBytes > 0) {
      dropProperties(complete);
    }
    bytesToSkip = skippedBytes;
    packet = null;
    reservation = null;
    lengthKnown = false;
    headerBytes = 0;
    length = 0;
    skippedBytes = 0;
    ctx.fireChannelRead(complete);
    if (unclaimed != null) {
      claim().release().run();
      fail(Fault.PROTOCOL, "it sent a packet whose fields exceed its length");
    }
  }

  /** They may have been cut off too. Before MQTT 5, this changes only the unused payload. */
  private void dropProperties(ByteBuf publish) {
    int topicAt = 1 + LENGTH_BYTES_MAX;
    int identifierBytes = (firstByte & QOS_BITS) == 0 ? 0 : Short.BYTES;
    publish.setByte(topicAt + Short.BYTES + publish.getUnsignedShort(topicAt) + identifierBytes, 0);
  }

  private void watchForStall() {
    boolean incomplete = headerBytes > 0 || bytesToSkip > 0;
    if (!incomplete || !mayRead()) {
      if (stallCheck != null) {
        stallCheck.cancel(false);
        stallCheck = null;
      }
    } else if (stallCheck == null) {
      long before = consumedBytes;
      stallCheck =
          ctx.executor().schedule(() -> checkProgress(before), stallMs, TimeUnit.MILLISECONDS);
    }
  }

  private void checkProgress(long before) {
    stallCheck = null;
    if (consumedBytes - before < PROGRESS_BYTES_MIN) {
      fail(Fault.TIMEOUT, "it did not complete a packet within " + stallMs + " ms");
    } else if (reservation != null
        && consumedBytes - before < (length - skippedBytes) / CONTENDED_INTERVALS_MAX
        && budget.isContended()) {
      fail(Fault.TIMEOUT, "it sent a large packet too slowly while others waited for memory");
    } else {
      watchForStall();
    }
  }

  private void fail(Fault fault, String cause) {
    stop();
    onFault.accept(fault, cause);
  }
}
