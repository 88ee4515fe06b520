package io.sluice.sync.receiver;

import io.sluice.common.net.TcpForwarder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * Passes bytes on between a sender and a receiver, and cuts connections after a random number of
 * bytes in a random direction while it is told to.
 */
final class CuttingProxy implements AutoCloseable {
  private final TcpForwarder forwarder;
  private final Random random;
  private final int cutAfterBytesMax;
  private final AtomicInteger cuts = new AtomicInteger();
  private final AtomicLong bytesUp = new AtomicLong();
  private volatile boolean cutting = true;
  private volatile boolean flipping;
  private boolean frozen;
  private long allowedBytes = Long.MAX_VALUE;

  CuttingProxy(IntSupplier targetPort, long seed, int cutAfterBytesMax) throws IOException {
    this.random = new Random(seed);
    this.cutAfterBytesMax = cutAfterBytesMax;
    this.forwarder = TcpForwarder.to(targetPort, this::accepted);
  }

  int port() {
    return forwarder.port();
  }

  /** What senders have said so far, over all connections. */
  long bytesForwarded() {
    return bytesUp.get();
  }

  int cuts() {
    return cuts.get();
  }

  void stopCutting() {
    cutting = false;
  }

  /** Instead of cutting, turn one bit of what the sender says. */
  void flipBits() {
    flipping = true;
  }

  /** Accepts and holds connections and passes nothing on, as a paused process does. */
  synchronized void freeze(boolean freezes) {
    frozen = freezes;
    notifyAll();
  }

  /** Holds back what senders say beyond this total. */
  synchronized void allowBytes(long total) {
    allowedBytes = total;
    notifyAll();
  }

  /** Returns how many bytes to read next. */
  private synchronized int awaitAllowance(boolean up, int bytesMax) throws InterruptedException {
    awaitWhile(() -> up && bytesUp.get() >= allowedBytes);
    return up ? (int) Math.min(bytesMax, allowedBytes - bytesUp.get()) : bytesMax;
  }

  private synchronized void awaitWhile(BooleanSupplier blocked) throws InterruptedException {
    while (blocked.getAsBoolean()) {
      wait();
    }
  }

  private synchronized TcpForwarder.Pumps accepted() {
    boolean up = random.nextBoolean();
    int cutUp = up ? random.nextInt(cutAfterBytesMax) : Integer.MAX_VALUE;
    int cutDown = up ? Integer.MAX_VALUE : random.nextInt(400);
    return new TcpForwarder.Pumps(
        (in, out) -> pump(in, out, cutUp, true), (in, out) -> pump(in, out, cutDown, false));
  }

  private void pump(InputStream in, OutputStream out, int cutAfterBytes, boolean up)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[1 << 14];
    int left = cutAfterBytes;
    int count;
    while ((count = in.read(buffer, 0, awaitAllowance(up, buffer.length))) >= 0) {
      awaitWhile(() -> frozen);
      if (cutting && count >= left) {
        cuts.incrementAndGet();
        if (!flipping || !up) {
          out.write(buffer, 0, left);
          throw new IOException("the connection is cut");
        }
        buffer[left == count ? count - 1 : left] ^= 4;
        left = Integer.MAX_VALUE;
      } else {
        left -= count;
      }
      out.write(buffer, 0, count);
      if (up) {
        bytesUp.addAndGet(count);
      }
    }
  }

  @Override
  public void close() throws IOException {
    forwarder.close();
  }
}
