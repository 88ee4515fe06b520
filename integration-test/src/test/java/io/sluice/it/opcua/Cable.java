package io.sluice.it.opcua;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Forwards a loopback port. While it is unplugged, it discards the bytes, so that both ends believe
 * them to be sent.
 */
final class Cable implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
  private final AtomicInteger messagesUntilBreak = new AtomicInteger();
  private volatile boolean plugged = true;

  Cable(int target) throws IOException {
    start(
        () -> {
          while (true) {
            Socket near = server.accept();
            sockets.add(near);
            start(() -> connect(near, target));
          }
        });
  }

  /** A task ends with an exception when its socket is closed. */
  private void start(Callable<Void> task) {
    var unused = threads.submit(task);
  }

  String url() {
    return "opc.tcp://127.0.0.1:" + server.getLocalPort();
  }

  /**
   * Closes a connection instead of forwarding the request or response with this number, from now
   * on.
   */
  void breakAtMessage(int number) {
    messagesUntilBreak.set(number);
  }

  void unplug() {
    plugged = false;
  }

  /** Closes the connections, which have lost bytes. */
  void plugIn() throws IOException {
    for (Socket socket = sockets.poll(); socket != null; socket = sockets.poll()) {
      socket.close();
    }
    plugged = true;
  }

  private Void connect(Socket near, int target) throws IOException {
    try (near;
        var far = new Socket(InetAddress.getLoopbackAddress(), target)) {
      start(() -> forward(far, near));
      return forward(near, far);
    }
  }

  private Void forward(Socket from, Socket to) throws IOException {
    try (to) {
      byte[] buffer = new byte[8_192];
      for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
        if (new String(buffer, 0, 4, StandardCharsets.US_ASCII).equals("MSGF")
            && messagesUntilBreak.decrementAndGet() == 0) {
          break;
        }
        if (plugged) {
          to.getOutputStream().write(buffer, 0, count);
        }
      }
    }
    return null;
  }

  @Override
  public void close() throws IOException {
    server.close();
    plugIn();
    threads.shutdown();
  }
}
