package io.sluice.tools.link;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Forwards loopback connections to a port as if they crossed a link. Thread-safe. */
final class ShapingProxy implements AutoCloseable {
  /**
   * Each connection may queue this much at the bottleneck, so that a late thread wastes nothing.
   */
  private static final long QUEUE_NS = 200_000_000;

  /** The receive window of a connection. */
  private static final int WINDOW_BYTES = 8 << 20;

  private final LinkProfile link;
  private final int targetPort;
  private final Bottleneck up;
  private final Bottleneck down;
  private final ServerSocket server = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final long createdAtNs = System.nanoTime();

  /** Bytes on their way. None stand for the end of the stream. */
  private static final class Batch {
    final byte[] bytes;
    final long arrivesAtNs;

    Batch(byte[] bytes, long arrivesAtNs) {
      this.bytes = bytes;
      this.arrivesAtNs = arrivesAtNs;
    }
  }

  private interface Task {
    void run() throws IOException, InterruptedException;
  }

  ShapingProxy(LinkProfile link, int targetPort) throws IOException {
    this.link = link;
    this.targetPort = targetPort;
    this.up = new Bottleneck(link);
    this.down = new Bottleneck(link);
    start(this::accept, server);
  }

  int port() {
    return server.getLocalPort();
  }

  /** Returns for how many seconds the link has been up. */
  double upSeconds() {
    return link.upTimeNs(nowNs()) / 1e9;
  }

  private void accept() throws IOException {
    while (true) {
      Socket near = server.accept();
      sockets.add(near);
      start(() -> connect(near), near);
    }
  }

  private void connect(Socket near) throws IOException, InterruptedException {
    // TCP's handshake takes one round trip.
    sleepUntil(up.pass(1, nowNs()).arrivesAtNs());
    sleepUntil(down.pass(1, nowNs()).arrivesAtNs());
    Socket far = new Socket(InetAddress.getLoopbackAddress(), targetPort);
    sockets.add(far);
    forward(near, up, far);
    forward(far, down, near);
  }

  private void forward(Socket from, Bottleneck bottleneck, Socket to) throws IOException {
    to.setTcpNoDelay(true);
    BlockingQueue<Batch> batches = new LinkedBlockingQueue<>();
    Semaphore window = new Semaphore(WINDOW_BYTES);
    start(() -> read(from, bottleneck, window, batches), from);
    start(() -> write(batches, window, to), to);
  }

  private void read(
      Socket from, Bottleneck bottleneck, Semaphore window, BlockingQueue<Batch> batches)
      throws IOException, InterruptedException {
    byte[] buffer = new byte[bottleneck.batchBytes()];
    try {
      for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
        window.acquire(count);
        Bottleneck.Passage passage = bottleneck.pass(count, nowNs());
        batches.add(new Batch(Arrays.copyOf(buffer, count), passage.arrivesAtNs()));
        sleepUntil(passage.leftAtNs() - QUEUE_NS);
      }
    } finally {
      batches.add(new Batch(new byte[0], bottleneck.pass(1, nowNs()).arrivesAtNs()));
    }
  }

  private void write(BlockingQueue<Batch> batches, Semaphore window, Socket to)
      throws IOException, InterruptedException {
    Batch batch;
    do {
      batch = batches.take();
      sleepUntil(batch.arrivesAtNs);
      to.getOutputStream().write(batch.bytes);
      window.release(batch.bytes.length);
    } while (batch.bytes.length > 0);
    to.close();
  }

  /** Runs a task on a thread of its own. If it fails, the peer sees its socket close. */
  private void start(Task task, AutoCloseable socket) {
    var unused =
        threads.submit(
            () -> {
              try {
                task.run();
              } catch (IOException | InterruptedException e) {
                socket.close();
              }
              return null;
            });
  }

  private long nowNs() {
    return System.nanoTime() - createdAtNs;
  }

  private void sleepUntil(long atNs) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(atNs - nowNs());
  }

  @Override
  public void close() throws IOException {
    server.close();
    threads.shutdownNow();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
