package io.sluice.tools.bench;

import io.sluice.common.net.TcpForwarder;
import java.io.IOException;
import java.util.concurrent.atomic.LongAdder;

/** Forwards connections to a port on this machine and counts the TCP payload in each direction. */
final class CountingProxy implements AutoCloseable {
  private final LongAdder sentBytes = new LongAdder();
  private final LongAdder returnedBytes = new LongAdder();
  private final TcpForwarder forwarder;

  CountingProxy(int targetPort) throws IOException {
    var pumps = new TcpForwarder.Pumps(counting(sentBytes), counting(returnedBytes));
    forwarder = TcpForwarder.to(() -> targetPort, () -> pumps);
  }

  private static TcpForwarder.Pump counting(LongAdder total) {
    return TcpForwarder.Pump.through(
        (bytes, count) -> {
          total.add(count);
          return true;
        });
  }

  int port() {
    return forwarder.port();
  }

  long sentBytes() {
    return sentBytes.sum();
  }

  long returnedBytes() {
    return returnedBytes.sum();
  }

  @Override
  public void close() throws IOException {
    forwarder.close();
  }
}
