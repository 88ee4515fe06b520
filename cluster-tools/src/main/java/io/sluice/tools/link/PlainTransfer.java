package io.sluice.tools.link;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/**
 * The reference: sends bytes over one TCP connection, and waits until their arrival is confirmed.
 */
record PlainTransfer(LinkProfile link, long bytes) implements Callable<Double> {
  private static final int BUFFER_BYTES = 256 << 10;

  /** Returns the seconds that the link was up during the transfer. */
  @Override
  public Double call() throws Exception {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket server = new ServerSocket(0, 1, loopback);
        ShapingProxy proxy = new ShapingProxy(link, server.getLocalPort());
        Socket socket = new Socket(loopback, proxy.port())) {
      FutureTask<Long> received = new FutureTask<>(() -> receive(server));
      new Thread(received, "plain-receiver").start();
      byte[] buffer = new byte[BUFFER_BYTES];
      for (long left = bytes; left > 0; left -= buffer.length) {
        socket.getOutputStream().write(buffer, 0, (int) Math.min(left, buffer.length));
      }
      if (socket.getInputStream().read() < 0 || received.get() != bytes) {
        throw new IOException("the plain transfer was cut short");
      }
      return proxy.upSeconds();
    }
  }

  private long receive(ServerSocket server) throws IOException {
    try (Socket socket = server.accept()) {
      byte[] buffer = new byte[BUFFER_BYTES];
      long total = 0;
      for (int count; total < bytes && (count = socket.getInputStream().read(buffer)) > 0; ) {
        total += count;
      }
      socket.getOutputStream().write(1);
      return total;
    }
  }
}
