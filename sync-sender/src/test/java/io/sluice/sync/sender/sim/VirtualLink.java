package io.sluice.sync.sender.sim;

import io.netty.channel.Channel;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Carries TCP connections in simulated time. It has queues without a limit, and no congestion
 * control.
 */
public final class VirtualLink {
  static final int SEGMENT_BYTES = 1_400;
  private static final int HEADER_BYTES = 40;
  private static final double FIRST_SYN_RETRY_MS = 1_000;

  private final VirtualLoop loop;
  private final LinkProfile profile;
  private final Consumer<Channel> server;
  private final Direction upstream = new Direction();
  private final Direction downstream = new Direction();
  private final Set<VirtualSocket> sockets = new LinkedHashSet<>();
  private boolean up = true;
  private long bytesPerSecond;
  private long bytes;
  private int connections;

  private record Segment(VirtualSocket from, int bytes, Runnable arrival) {}

  /** Creates a link. {@code server} adds its handlers to each accepted connection. */
  public VirtualLink(VirtualLoop loop, LinkProfile profile, Consumer<Channel> server) {
    this.loop = loop;
    this.profile = profile;
    this.bytesPerSecond = profile.bytesPerSecond();
    this.server = server;
  }

  /** Returns a socket that connects to the server, whatever address it is given. */
  public Channel newSocket() {
    return new VirtualSocket(this, upstream);
  }

  /** Returns the bytes that have crossed the link in both directions, without headers. */
  public long bytes() {
    return bytes;
  }

  /** Returns the number of connections that have been established. */
  public int connections() {
    return connections;
  }

  boolean isUp() {
    return up;
  }

  public void changeRate(long newBytesPerSecond) {
    bytesPerSecond = newBytesPerSecond;
  }

  /** Makes the link silent. Connections survive this unless an end closes them. */
  public void goDown() {
    up = false;
  }

  public void comeUp() {
    up = true;
    upstream.transmit();
    downstream.transmit();
  }

  /** Ends all connections at both ends. */
  public void reset() {
    List.copyOf(sockets).forEach(VirtualSocket::abort);
  }

  void connect(VirtualSocket client, Runnable connected) {
    sendSyn(client, connected, FIRST_SYN_RETRY_MS);
  }

  private void sendSyn(VirtualSocket client, Runnable connected, double retryMs) {
    if (up) {
      upstream.send(
          client, 0, () -> downstream.send(client, 0, () -> establish(client, connected)));
    } else if (client.isOpen()) {
      loop.after(retryMs, () -> sendSyn(client, connected, 2 * retryMs));
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The loop registers a channel at once.
  private void establish(VirtualSocket client, Runnable connected) {
    if (!client.isOpen()) {
      return;
    }
    connections++;
    var accepted = new VirtualSocket(this, downstream);
    client.pairWith(accepted);
    List<VirtualSocket> ends = List.of(client, accepted);
    sockets.addAll(ends);
    server.accept(accepted);
    loop.register(accepted);
    if (profile.lifeMs() > 0) {
      loop.after((double) profile.lifeMs(), () -> ends.forEach(VirtualSocket::abort));
    }
    connected.run();
  }

  void closed(VirtualSocket socket) {
    sockets.remove(socket);
  }

  /** The bottleneck in one direction. */
  final class Direction {
    /** In the order of their turns. */
    private final Map<Object, Queue<Segment>> queues = new LinkedHashMap<>();

    private boolean busy;

    void send(VirtualSocket from, int length, Runnable arrival) {
      queues
          .computeIfAbsent(profile.fair() ? from : this, any -> new ArrayDeque<>())
          .add(new Segment(from, length, arrival));
      transmit();
    }

    void discard(VirtualSocket from) {
      queues.values().forEach(queue -> queue.removeIf(segment -> segment.from().equals(from)));
      queues.values().removeIf(Queue::isEmpty);
    }

    private void transmit() {
      if (busy || !up || queues.isEmpty()) {
        return;
      }
      Object owner = queues.keySet().iterator().next();
      Queue<Segment> queue = queues.remove(owner);
      Segment segment = queue.remove();
      if (!queue.isEmpty()) {
        queues.put(owner, queue);
      }
      busy = true;
      loop.after(
          1_000.0 * (segment.bytes() + HEADER_BYTES) / bytesPerSecond,
          () -> {
            busy = false;
            bytes += segment.bytes();
            loop.after(profile.roundTripMs() / 2.0, segment.arrival());
            transmit();
          });
    }
  }
}
