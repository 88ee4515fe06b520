package io.sluice.datanode.http;

import io.netty.channel.Channel;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The connections that have no request in progress. At the connection limit, the oldest of them
 * makes room, so that silent clients cannot lock others out. Event loop only.
 */
final class IdleConnections {
  private final Set<Channel> oldestFirst = new LinkedHashSet<>();

  void add(Channel channel) {
    if (channel.isOpen()) {
      oldestFirst.add(channel);
    }
  }

  void remove(Channel channel) {
    oldestFirst.remove(channel);
  }

  /** Removes and returns the connection that has been idle longest, or returns null. */
  Channel takeOldest() {
    Iterator<Channel> channels = oldestFirst.iterator();
    Channel oldest = channels.hasNext() ? channels.next() : null;
    oldestFirst.remove(oldest);
    return oldest;
  }
}
