package io.sluice.sync.sender.core;

import io.sluice.common.config.HostPort;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognizes a sink that leads to the receiver through a tunnel, a proxy or a mapped port. Its
 * senders must not go around it, even if the receiver's own addresses happen to answer.
 */
public final class SinkRoute {
  private static final Pattern LOOPBACK = Pattern.compile("127\\.[0-9.]+|localhost|[0:]*:0*1");
  private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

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
    boolean elsewhere =
        isLoopback(sink) && !isLoopback(node) && IP_ADDRESS.matcher(node.host()).matches();
    return sink.port() == node.port() && !elsewhere;
  }

  private static boolean isLoopback(HostPort address) {
    return LOOPBACK.matcher(address.host()).matches();
  }
}
