package io.sluice.datanode.collector.core;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A subscription as the server has granted it.
 *
 * @param generation counts the subscriptions of a collector
 * @param terms the settings with which it was created
 * @param sessionTimeout the time until its unattended session expires; 0 if that is unknown, or if
 *     the subscription can do without that session
 * @param nextHandle no item has had this handle or a higher one
 * @param items by handle
 * @param memory what the next subscription inherits
 */
public record Subscription(
    long generation,
    long id,
    Host host,
    String terms,
    Timing timing,
    long sessionTimeout,
    int nextHandle,
    Map<Integer, Item> items,
    Memory memory) {
  /** Items with a longer interval do not move the gaps of faster ones. */
  private static final long SHARED_SAMPLING_MAX = 30 * Ticks.SECOND;

  /**
   * One run of a server. After a restart, the ID of a subscription can belong to another client.
   */
  public record Host(String url, long startTime, List<String> namespaces) {
    /** Returns whether the IDs of an earlier time still have their meaning. */
    public boolean continues(Host earlier) {
      return url.equals(earlier.url) && startTime == earlier.startTime && keepsNamespaces(earlier);
    }

    /** Returns whether the server has certainly not restarted. */
    public boolean isSameRun(Host earlier) {
      return url.equals(earlier.url) && startTime == earlier.startTime && startTime != Ticks.NONE;
    }

    public boolean keepsNamespaces(Host earlier) {
      return Collections.indexOfSubList(namespaces, earlier.namespaces) == 0;
    }
  }

  /**
   * The intervals of messages with and without values, and the time until an unattended
   * subscription expires. All three are {@link Ticks}.
   */
  public record Timing(long publishing, long keepAlive, long lifetime) {}

  /**
   * What a collector has learned about its server.
   *
   * @param missing the browse paths of variables that have disappeared
   */
  public record Memory(Set<String> missing, Identities identities, Lateness lateness) {
    public static final Memory NONE = new Memory(Set.of(), Identities.NONE, Lateness.NONE);

    public Memory with(Lateness other) {
      return new Memory(missing, identities, other);
    }
  }

  /**
   * A monitored item.
   *
   * @param since the time of its creation
   * @param firstMessage the number of the message with its initial value; 0 until that has arrived
   * @param qualifier a hash of the namespaces of the names in its path; 0 if unknown
   * @param elements the greatest length of its value; 0 unless it is an array
   */
  public record Item(
      Variable variable,
      long id,
      long since,
      long sampling,
      long queueSize,
      long firstMessage,
      int qualifier,
      int elements) {
    /** Returns its variable, or the elements of that. */
    public List<Variable> series() {
      return elements == 0
          ? List.of(variable)
          : IntStream.range(0, elements).mapToObj(variable::element).toList();
    }

    /** Returns whether its queue holds all samples of an interval, apart from jitter. */
    public boolean bridges(long interval) {
      return interval <= sampling * queueSize + sampling / 10;
    }

    /** Returns whether the server has reported the removal of its node. */
    public boolean isOrphaned() {
      return variable.nodeId().isEmpty();
    }

    public Item qualifiedBy(int other) {
      return new Item(variable, id, since, sampling, queueSize, firstMessage, other, elements);
    }

    /** Applies a message with values of this item. */
    Item after(long message, int length) {
      return new Item(
          variable,
          id,
          since,
          sampling,
          queueSize,
          firstMessage == 0 ? message : firstMessage,
          qualifier,
          Math.max(elements, length));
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
          firstMessage,
          qualifier,
          elements);
    }
  }

  public Subscription with(Map<Integer, Item> otherItems, Memory otherMemory) {
    return new Subscription(
        generation, id, host, terms, timing, sessionTimeout, nextHandle, otherItems, otherMemory);
  }

  public Subscription with(Timing other, long otherTimeout) {
    return new Subscription(
        generation, id, host, terms, other, otherTimeout, nextHandle, items, memory);
  }

  /** Reserves handles for variables that were found while the server had these namespaces. */
  public Subscription reserving(int handles, List<String> namespaces) {
    return new Subscription(
        generation,
        id,
        new Host(host.url, host.startTime, namespaces),
        terms,
        timing,
        sessionTimeout,
        nextHandle + handles,
        items,
        memory);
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

  /** Returns the outage that the queues, the subscription and its session all survive. */
  public long outageMax() {
    return Math.min(
        buffer(),
        sessionTimeout == 0 ? timing.lifetime : Math.min(sessionTimeout, timing.lifetime));
  }

  /**
   * Returns a sampling interval with which all queues would suffice, or 0 if they do. A queue of
   * one has no overflow flag, so it must also bridge the time between two keep-alives.
   */
  public long neededSampling() {
    long needed = 0;
    for (Item item : items.values()) {
      long pause = item.queueSize == 1 ? timing.keepAlive : timing.publishing;
      if (!item.bridges(pause)) {
        needed = Math.max(needed, Math.max(pause, 2 * timing.publishing) / item.queueSize);
      }
    }
    return needed;
  }

  /** Returns how much older than a message a change can be that the server has yet to sample. */
  long samplingDelay() {
    long fastest = items.values().stream().mapToLong(Item::sampling).min().orElse(0);
    return 2
        * items.values().stream()
            .mapToLong(Item::sampling)
            .filter(sampling -> sampling <= SHARED_SAMPLING_MAX)
            .max()
            .orElse(fastest);
  }

  /** Returns how much older than those of the other items the next values of an item can be. */
  long lagOf(Item item, long samplingDelay) {
    return memory.lateness.of(item.variable) + Math.max(0, 2 * item.sampling - samplingDelay);
  }
}
