package io.sluice.common.net;

import io.sluice.common.thread.Lane;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards the TCP connections of a free port, for benchmarks and tests that count, delay, record
 * or damage the traffic. It owns the sockets and the threads, and a {@link Pump} for each direction
 * decides what happens to the bytes. Thread-safe.
 */
public final class TcpForwarder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(TcpForwarder.class);
  private static final int BACKLOG = 100;
  private static final int BUFFER_BYTES = 64 << 10;

  private final ServerSocket listener;
  private final Supplier<InetSocketAddress> target;
  private final Hook hook;
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final Lane threads = Lane.of("forwarder", Lane.UNLIMITED, 0);

  /**
   * Moves the bytes of one direction of a connection, on a thread of its own. If it returns, the
   * receiving socket is closed. If it throws, both are closed at once.
   */
  @FunctionalInterface
  public interface Pump {
    void run(InputStream from, OutputStream to) throws IOException, InterruptedException;

    /** Returns a pump that shows each read to a filter. */
    static Pump through(Filter filter) {
      return (from, to) -> {
        byte[] buffer = new byte[BUFFER_BYTES];
        for (int count; (count = from.read(buffer)) >= 0; ) {
          if (filter.passes(buffer, count)) {
            to.write(buffer, 0, count);
          }
        }
      };
    }
  }

  /** Decides whether the first {@code count} bytes are forwarded or discarded. */
  @FunctionalInterface
  public interface Filter {
    boolean passes(byte[] bytes, int count) throws IOException;
  }

  /** The two directions of a connection. {@code up} leads to the target. */
  public record Pumps(Pump up, Pump down) {}

  /** Is called for each connection before the target is contacted. It may wait. */
  @FunctionalInterface
  public interface Hook {
    Pumps accepted() throws InterruptedException;
  }

  /** Listens on {@code host}, and asks for the target at each connection. */
  public TcpForwarder(InetAddress host, Supplier<InetSocketAddress> target, Hook hook)
      throws IOException {
    this.listener = new ServerSocket(0, BACKLOG, host);
    this.target = target;
    this.hook = hook;
    threads.execute(this::acceptAll);
  }

  /** Forwards between two loopback ports. */
  public static TcpForwarder to(IntSupplier port, Hook hook) throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    return new TcpForwarder(loopback, () -> new InetSocketAddress(loopback, port.getAsInt()), hook);
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Closes the current connections. New ones are accepted. */
  public void disconnectAll() {
    sockets.forEach(this::discard);
  }

  private void acceptAll() {
    try {
      while (true) {
        Socket caller = listener.accept();
        sockets.add(caller);
        threads.execute(() -> serve(caller));
      }
    } catch (IOException | RejectedExecutionException e) {
      if (!listener.isClosed()) {
        LOG.warn("Port {} forwards no more connections", port(), e);
      }
      disconnectAll();
    }
  }

  private void serve(Socket caller) {
    var called = new Socket();
    sockets.add(called);
    try {
      Pumps pumps = hook.accepted();
      called.connect(target.get());
      threads.execute(() -> pump(pumps.down(), called, caller));
      pump(pumps.up(), caller, called);
    } catch (IOException | InterruptedException | RejectedExecutionException e) {
      discard(caller);
      discard(called);
    }
  }

  private void pump(Pump pump, Socket from, Socket to) {
    try {
      to.setTcpNoDelay(true);
      pump.run(from.getInputStream(), to.getOutputStream());
    } catch (IOException | InterruptedException e) {
      discard(from);
    } finally {
      discard(to);
    }
  }

  private void discard(Socket socket) {
    sockets.remove(socket);
    try {
      socket.close();
    } catch (IOException e) {
      LOG.debug("Cannot close a forwarded connection", e);
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    threads.shutdownNow();
    disconnectAll();
  }
}
