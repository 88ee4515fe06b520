package io.sluice.tools.link;

import io.sluice.common.net.TcpForwarder;
import java.io.IOException;

/** Forwards loopback connections to a port as if they crossed a link. Thread-safe. */
final class ShapingProxy implements AutoCloseable {
  /**
   * Each connection may queue this much at the bottleneck, so that a late thread wastes nothing.
   */
  private static final long QUEUE_NS = 200_000_000;

  private final LinkProfile link;
  private final long createdAtNs = System.nanoTime();
  private final TcpForwarder forwarder;

  ShapingProxy(LinkProfile link, int targetPort) throws IOException {
    this.link = link;
    DelayLine up = through(new Bottleneck(link));
    DelayLine down = through(new Bottleneck(link));
    forwarder =
        TcpForwarder.to(
            () -> targetPort,
            () -> {
              // TCP's handshake takes one round trip.
              DelayLine.sleepUntil(up.schedule().apply(1).arrivalNs());
              DelayLine.sleepUntil(down.schedule().apply(1).arrivalNs());
              return new TcpForwarder.Pumps(up, down);
            });
  }

  private DelayLine through(Bottleneck bottleneck) {
    return new DelayLine(
        bottleneck.batchBytes(),
        bytes -> {
          Bottleneck.Passage passage = bottleneck.pass(bytes, nowNs());
          return new DelayLine.Times(
              createdAtNs + passage.leftAtNs() - QUEUE_NS, createdAtNs + passage.arrivesAtNs());
        });
  }

  int port() {
    return forwarder.port();
  }

  /** Returns for how many seconds the link has been up. */
  double upSeconds() {
    return link.upTimeNs(nowNs()) / 1e9;
  }

  private long nowNs() {
    return System.nanoTime() - createdAtNs;
  }

  @Override
  public void close() throws IOException {
    forwarder.close();
  }
}
