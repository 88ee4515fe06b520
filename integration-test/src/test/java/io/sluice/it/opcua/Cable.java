package io.sluice.it.opcua;

import io.sluice.common.net.TcpForwarder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Forwards a loopback port. While it is unplugged, it discards the bytes, so that both ends believe
 * them to be sent.
 */
final class Cable implements AutoCloseable {
  private final AtomicInteger messagesUntilBreak = new AtomicInteger();
  private final TcpForwarder forwarder;
  private volatile boolean plugged = true;

  Cable(int target) throws IOException {
    var pump = TcpForwarder.Pump.through(this::passes);
    forwarder = TcpForwarder.to(() -> target, () -> new TcpForwarder.Pumps(pump, pump));
  }

  String url() {
    return "opc.tcp://127.0.0.1:" + forwarder.port();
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
  void plugIn() {
    forwarder.disconnectAll();
    plugged = true;
  }

  private boolean passes(byte[] bytes, int count) throws IOException {
    if (new String(bytes, 0, Math.min(count, 4), StandardCharsets.US_ASCII).equals("MSGF")
        && messagesUntilBreak.decrementAndGet() == 0) {
      throw new IOException("the cable breaks");
    }
    return plugged;
  }

  @Override
  public void close() throws IOException {
    forwarder.close();
  }
}
