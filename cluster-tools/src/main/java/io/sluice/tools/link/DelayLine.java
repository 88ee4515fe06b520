package io.sluice.tools.link;

import io.sluice.common.net.TcpForwarder;
import io.sluice.common.thread.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * One direction of a connection in which bytes arrive later than they were sent, and in order.
 *
 * @param batchBytes the size of the largest read
 * @param schedule gives the times for a read of this many bytes
 */
public record DelayLine(int batchBytes, IntFunction<Times> schedule) implements TcpForwarder.Pump {
  /** The receive window of a connection. */
  private static final int WINDOW_BYTES = 8 << 20;

  /** When the next read may begin, and when this one arrives, by {@link System#nanoTime}. */
  public record Times(long nextReadNs, long arrivalNs) {}

  /** Bytes on their way. None stand for the end of the stream. */
  private static final class Batch {
    final byte[] bytes;
    final long arrivalNs;

    Batch(byte[] bytes, long arrivalNs) {
      this.bytes = bytes;
      this.arrivalNs = arrivalNs;
    }
  }

  @Override
  public void run(InputStream from, OutputStream to) throws IOException, InterruptedException {
    BlockingQueue<Batch> batches = new LinkedBlockingQueue<>();
    var window = new Semaphore(WINDOW_BYTES);
    Thread reader = DaemonThreads.named("delay-line").newThread(() -> read(from, window, batches));
    reader.start();
    try {
      Batch batch;
      do {
        batch = batches.take();
        sleepUntil(batch.arrivalNs);
        to.write(batch.bytes);
        window.release(batch.bytes.length);
      } while (batch.bytes.length > 0);
    } finally {
      reader.interrupt();
    }
  }

  private void read(InputStream from, Semaphore window, BlockingQueue<Batch> batches) {
    byte[] buffer = new byte[batchBytes];
    try {
      for (int count; (count = from.read(buffer)) > 0; ) {
        window.acquire(count);
        Times times = schedule.apply(count);
        batches.add(new Batch(Arrays.copyOf(buffer, count), times.arrivalNs()));
        sleepUntil(times.nextReadNs());
      }
    } catch (IOException | InterruptedException e) {
      // A broken connection ends the stream too, after the bytes that are on their way.
    }
    batches.add(new Batch(new byte[0], schedule.apply(1).arrivalNs()));
  }

  static void sleepUntil(long nanoTime) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(nanoTime - System.nanoTime());
  }
}
