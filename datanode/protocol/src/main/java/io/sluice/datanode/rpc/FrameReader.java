package io.sluice.datanode.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.sluice.common.time.MonotonicClock;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Gathers the frames of one client connection, each in one array. While the node's budget is used
 * up or enough frames wait, the connection is not read. Belongs to the event loop.
 */
final class FrameReader {
  /** Whole frames that may wait behind the one being executed. */
  private static final int WAITING_FRAMES_MAX = 4;

  private static final int FRAME_BYTES_PER_MS_MIN = 16;

  private final ChannelHandlerContext ctx;
  private final Supplier<InFlightBytes> inFlight;
  private final MonotonicClock clock;
  private final IntSupplier frameBytesMax;
  private final Runnable onFrame;
  private final Consumer<String> refuse;

  private final Deque<ByteBuf> input = new ArrayDeque<>();
  private final Deque<Frame> waiting = new ArrayDeque<>();
  private final byte[] header = new byte[Integer.BYTES];
  private int headerFilled;
  private byte[] frame;
  private int frameFilled;

  /** Null until the frame's header is whole. */
  private InFlightBytes.Reservation reservation;

  private long frameStartedMs;
  private boolean closed;

  /**
   * @param reservation to be released once the frame is answered
   */
  record Frame(byte[] bytes, InFlightBytes.Reservation reservation) {}

  /**
   * @param inFlight asked for each frame: senders have a budget of their own
   * @param frameBytesMax asked for each frame: who has logged in may send longer ones
   * @param onFrame run when {@link #next} has another
   * @param refuse told why the connection is to end
   */
  FrameReader(
      ChannelHandlerContext ctx,
      Supplier<InFlightBytes> inFlight,
      MonotonicClock clock,
      IntSupplier frameBytesMax,
      Runnable onFrame,
      Consumer<String> refuse) {
    this.ctx = ctx;
    this.inFlight = inFlight;
    this.clock = clock;
    this.frameBytesMax = frameBytesMax;
    this.onFrame = onFrame;
    this.refuse = refuse;
  }

  /** Takes over {@code bytes}. */
  void add(ByteBuf bytes) {
    input.add(bytes);
    read();
  }

  /** The next whole frame; null for none. Once it is answered there is room to {@link #read}. */
  Frame next() {
    return waiting.poll();
  }

  boolean hasNext() {
    return !waiting.isEmpty();
  }

  /** Whether nothing has come that was not taken. */
  boolean isEmpty() {
    return headerFilled == 0 && input.isEmpty() && waiting.isEmpty();
  }

  /** Goes on with what has come, as far as there is room. */
  void read() {
    while (!closed && !input.isEmpty()) {
      ByteBuf bytes = input.peek();
      if (!bytes.isReadable()) {
        input.poll().release();
      } else if (reservation == null) {
        if (waiting.size() >= WAITING_FRAMES_MAX) {
          break;
        }
        takeHeader(bytes);
      } else if (!reservation.granted()) {
        break;
      } else {
        takeBody(bytes);
      }
    }
    if (!closed) {
      ctx.channel().config().setAutoRead(input.isEmpty());
    }
  }

  private void takeHeader(ByteBuf bytes) {
    if (headerFilled == 0) {
      frameStartedMs = clock.nowMs();
    }
    int take = Math.min(bytes.readableBytes(), header.length - headerFilled);
    bytes.readBytes(header, headerFilled, take);
    headerFilled += take;
    if (headerFilled < header.length) {
      return;
    }
    int lengthBytes = lengthBytes();
    int maxBytes = frameBytesMax.getAsInt();
    if (lengthBytes <= 0 || lengthBytes > maxBytes) {
      refuse.accept("a frame of " + lengthBytes + " bytes, at most " + maxBytes + " are taken");
      return;
    }
    reservation =
        inFlight.get().reserve(lengthBytes, () -> ctx.executor().execute(this::readGrantedFrame));
  }

  private int lengthBytes() {
    return ByteBuffer.wrap(header).getInt();
  }

  private void readGrantedFrame() {
    frameStartedMs = clock.nowMs();
    read();
  }

  private void takeBody(ByteBuf bytes) {
    if (frame == null) {
      frame = new byte[lengthBytes()];
    }
    int take = Math.min(bytes.readableBytes(), frame.length - frameFilled);
    bytes.readBytes(frame, frameFilled, take);
    frameFilled += take;
    if (frameFilled < frame.length) {
      return;
    }
    waiting.add(new Frame(frame, reservation));
    frame = null;
    frameFilled = 0;
    headerFilled = 0;
    reservation = null;
    onFrame.run();
  }

  /** Gives the frame that is being read its whole time again. */
  void restartDeadline() {
    frameStartedMs = clock.nowMs();
  }

  /**
   * Refuses a frame whose rest does not come, unless it is this node that does not read it.
   *
   * @param stallMs allowed for a frame of no length
   */
  void refuseStalled(long nowMs, long stallMs) {
    boolean inFrame = headerFilled > 0 && (reservation == null || reservation.granted());
    if (!inFrame || waiting.size() >= WAITING_FRAMES_MAX) {
      return;
    }
    long lengthBytes = frame == null ? 0 : frame.length;
    long allowedMs = stallMs + lengthBytes / FRAME_BYTES_PER_MS_MIN;
    if (nowMs - frameStartedMs > allowedMs) {
      refuse.accept("the rest of a frame did not come within " + allowedMs + " ms");
    }
  }

  void close() {
    closed = true;
    input.forEach(ByteBuf::release);
    input.clear();
    waiting.forEach(whole -> whole.reservation().release());
    waiting.clear();
    if (reservation != null) {
      reservation.release();
      reservation = null;
    }
    frame = null;
  }
}
