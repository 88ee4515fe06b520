package io.sluice.tools.bench;

import io.sluice.common.thread.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.LongAdder;

/** Forwards connections to a port on this machine and counts the TCP payload in each direction. */
final class CountingProxy implements AutoCloseable {
  private final ThreadFactory threads = DaemonThreads.named("counting-proxy");
  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final LongAdder sentBytes = new LongAdder();
  private final LongAdder returnedBytes = new LongAdder();

  CountingProxy(int targetPort) throws IOException {
    threads.newThread(() -> accept(targetPort)).start();
  }

  int port() {
    return listener.getLocalPort();
  }

  long sentBytes() {
    return sentBytes.sum();
  }

  long returnedBytes() {
    return returnedBytes.sum();
  }

  private void accept(int targetPort) {
    try {
      while (true) {
        Socket caller = listener.accept();
        Socket target = new Socket(listener.getInetAddress(), targetPort);
        threads.newThread(() -> forward(caller, target, sentBytes)).start();
        threads.newThread(() -> forward(target, caller, returnedBytes)).start();
      }
    } catch (IOException e) {
      if (!listener.isClosed()) {
        System.err.println("bench: the proxy cannot forward connections: " + e);
      }
    }
  }

  private static void forward(Socket from, Socket to, LongAdder count) {
    byte[] buffer = new byte[64 << 10];
    try (from;
        to) {
      to.setTcpNoDelay(true);
      for (int read; (read = from.getInputStream().read(buffer)) >= 0; ) {
        count.add(read);
        to.getOutputStream().write(buffer, 0, read);
      }
    } catch (IOException e) {
      // One end has closed its connection, and now both are closed.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
