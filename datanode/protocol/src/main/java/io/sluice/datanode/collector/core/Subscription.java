package io.sluice.datanode.collector.core;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A subscription as the server has granted it.
 *
 * @param generation counts the subscriptions of a collector
 * @param terms the settings with which it was created
 * @param nextHandle no item has had this handle or a higher one
 * @param items by handle
 * @param missing the browse paths of variables that have disappeared
 */
public record Subscription(
    long generation,
    long id,
    Host host,
    String terms,
    Timing timing,
    int nextHandle,
    Map<Integer, Item> items,
    Set<String> missing) {
  /**
   * One run of a server. After a restart, the ID of a subscription can belong to another client.
   */
  public record Host(String url, long startTime, List<String> namespaces) {
    /** Returns whether the IDs of an earlier time still have their meaning. */
    public boolean continues(Host earlier) {
      return url.equals(earlier.url) && startTime == earlier.startTime && keepsNamespaces(earlier);
    }

    public boolean keepsNamespaces(Host earlier) {
      return Collections.indexOfSubList(namespaces, earlier.namespaces) == 0;
    }
  }

  /**
   * The intervals of messages with and without values, and the time until an unattended
   * subscription expires.
   */
  public record Timing(long publishing, long keepAlive, long lifetime) {}

  /**
   * A monitored item.
   *
   * @param since the time of its creation
   * @param firstMessage the number of the message with its initial value; 0 until that has arrived
   */
  public record Item(
      Variable variable, long id, long since, long sampling, long queueSize, long firstMessage) {
    Item beginningIn(long message) {
      return new Item(variable, id, since, sampling, queueSize, message);
    }

    /**
     * Forgets the node ID, so that the next search replaces the item, even if a new node has the
     * same ID.
     */
    Item orphaned() {
      return new Item(
          new Variable(variable.path(), "", variable.device(), variable.measurement()),
          id,
          since,
          sampling,
          queueSize,
          firstMessage);
    }
  }

  public Subscription with(Map<Integer, Item> otherItems, Set<String> otherMissing) {
    return new Subscription(
        generation, id, host, terms, timing, nextHandle, otherItems, otherMissing);
  }

  public Subscription with(Timing other) {
    return new Subscription(generation, id, host, terms, other, nextHandle, items, missing);
  }

  /** Reserves handles for variables that were found while the server had these namespaces. */
  public Subscription reserving(int handles, List<String> namespaces) {
    return new Subscription(
        generation,
        id,
        new Host(host.url, host.startTime, namespaces),
        terms,
        timing,
        nextHandle + handles,
        items,
        missing);
  }

  /** Returns the browse paths of the items. */
  public Set<String> paths() {
    return items.values().stream().map(item -> item.variable.path()).collect(Collectors.toSet());
  }

  /** Returns the time that the shortest queue can bridge. */
  public long buffer() {
    return items.values().stream()
        .mapToLong(item -> item.sampling * item.queueSize)
        .min()
        .orElse(timing.lifetime);
  }

  /** Returns how much older than a message a change can be that the server has yet to sample. */
  long samplingDelay() {
    return 2 * items.values().stream().mapToLong(Item::sampling).max().orElse(0);
  }
}
