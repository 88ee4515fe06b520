package io.sluice.sync.sender.core;

import io.sluice.common.config.HostPort;
import java.util.List;

/**
 * Recognizes a sink that leads to the receiver through a tunnel, a proxy or a mapped port. Its
 * senders must not go around it, even if the receiver's own addresses happen to answer.
 */
public final class SinkRoute {
  private static final String LOOPBACK = "127\\.[0-9.]+|localhost|[0:]*:0*1";
  private static final String IP_ADDRESS = "[0-9.]+|.*:.*";

  private SinkRoute() {}

  /**
   * Returns the addresses that may be used besides the sink's.
   *
   * @param named the receiver's addresses, as the node behind the sink's address has named them
   */
  public static List<HostPort> usable(HostPort sink, List<HostPort> named) {
    boolean direct =
        named.contains(sink)
            || (named.size() > 1 && named.stream().anyMatch(node -> mayBeSameNode(sink, node)));
    return direct ? named : List.of();
  }

  /** A node can have several addresses and names, but a loopback address is not on another host. */
  private static boolean mayBeSameNode(HostPort sink, HostPort node) {
    boolean elsewhere = isLoopback(sink) && !isLoopback(node) && node.host().matches(IP_ADDRESS);
    return sink.port() == node.port() && !elsewhere;
  }

  private static boolean isLoopback(HostPort address) {
    return address.host().matches(LOOPBACK);
  }
}
