package io.sluice.it;

import io.sluice.common.net.TcpForwarder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A local proxy that records all traffic it forwards. */
public final class Eavesdropper implements AutoCloseable {
  /** One stream per direction of each connection, so that a search never matches across streams. */
  private final Queue<ByteArrayOutputStream> heard = new ConcurrentLinkedQueue<>();

  private final TcpForwarder forwarder;

  public Eavesdropper(int target) throws IOException {
    forwarder =
        TcpForwarder.to(() -> target, () -> new TcpForwarder.Pumps(recording(), recording()));
  }

  private TcpForwarder.Pump recording() {
    var all = new ByteArrayOutputStream();
    heard.add(all);
    return TcpForwarder.Pump.through(
        (bytes, count) -> {
          all.write(bytes, 0, count);
          return true;
        });
  }

  public int port() {
    return forwarder.port();
  }

  public boolean heard(String text) {
    return heard.stream()
        .anyMatch(bytes -> bytes.toString(StandardCharsets.ISO_8859_1).contains(text));
  }

  /** Number of forwarded bytes. */
  public long bytes() {
    return heard.stream().mapToLong(ByteArrayOutputStream::size).sum();
  }

  @Override
  public void close() throws IOException {
    forwarder.close();
  }
}
