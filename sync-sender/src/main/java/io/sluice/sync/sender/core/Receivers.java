package io.sluice.sync.sender.core;

import io.sluice.common.config.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Chooses the node of the receiver that one feed connects to. The feed leaves a node that fails at
 * once, and moves back to a preferred one when nothing is under way. Before it moves, the address
 * is probed over a separate connection, so that an unreachable one never disturbs the feed. Pure;
 * owned by one feed.
 */
final class Receivers {
  private final Addresses addresses;
  private final List<FeedEffect> effects;

  /** The receiving cluster, as the node at the sink's address names it; null before that. */
  private UUID clusterId;

  /** The address being probed; null for none. */
  private HostPort probing;

  /**
   * A better address that has answered; null for none. The feed moves there once nothing is under
   * way.
   */
  private HostPort goal;

  Receivers(UUID region, HostPort sink, List<FeedEffect> effects) {
    this.addresses = new Addresses(region, sink);
    this.effects = effects;
  }

  HostPort current() {
    return addresses.current();
  }

  String currentText() {
    return text(addresses.current());
  }

  private static String text(HostPort address) {
    return address.host() + ":" + address.port();
  }

  boolean atSink() {
    return addresses.current().equals(addresses.sink());
  }

  /** How many addresses there are to try. */
  int size() {
    return addresses.size();
  }

  boolean hasAlternative() {
    return addresses.hasAlternative();
  }

  /** The address to connect to now. */
  HostPort choose(long nowMs) {
    HostPort before = addresses.current();
    HostPort chosen = addresses.choose(nowMs);
    if (!chosen.equals(before)) {
      log(false, "going on through " + text(chosen) + " instead of " + text(before));
    }
    return chosen;
  }

  /** For a log line: empty when the next try goes to the same address. */
  String nextText(long nowMs) {
    HostPort before = addresses.current();
    HostPort next = addresses.choose(nowMs);
    addresses.moveTo(before);
    return next.equals(before) ? "" : " through " + text(next);
  }

  /** A heartbeat or another feed has learned the receiver's nodes. */
  void heardOf(UUID cluster, List<HostPort> receivers) {
    if (clusterId == null || clusterId.equals(cluster)) {
      clusterId = cluster;
      addresses.learn(receivers);
    }
  }

  /**
   * @return false when the node at the current address is of another cluster than the sink's
   */
  boolean greetedBy(UUID cluster) {
    if (atSink()) {
      if (clusterId != null && !clusterId.equals(cluster)) {
        addresses.learn(List.of());
      }
      clusterId = cluster;
    }
    return cluster.equals(clusterId);
  }

  /** The receiver names its nodes. */
  void named(List<HostPort> receivers) {
    addresses.answers(addresses.current());
    List<HostPort> usable = atSink() ? SinkRoute.usable(addresses.sink(), receivers) : receivers;
    addresses.learn(usable);
    effects.add(new FeedEffect.Learned(clusterId, usable));
  }

  /** Avoids the current address for a while. */
  void leaveAside(long nowMs) {
    addresses.leaveAside(addresses.current(), nowMs);
  }

  /** The current node has applied data, or none is left to apply. */
  void takesData() {
    addresses.takesData(addresses.current());
  }

  /** Probes a better address if there is one and no probe is under way. */
  void lookForBetter(long nowMs) {
    if (probing == null && goal == null) {
      Optional<HostPort> better = addresses.better(nowMs);
      if (better.isPresent()) {
        probing = better.get();
        effects.add(new FeedEffect.Probe(probing));
      }
    }
  }

  /** Probes the current address over a new connection, unless a probe is under way. */
  void probeCurrent() {
    if (probing == null) {
      probing = addresses.current();
      effects.add(new FeedEffect.Probe(probing));
    }
  }

  /** Handles the result of a probe, and returns whether the current address has answered it. */
  boolean probed(FeedEvent.Probed probed, long nowMs) {
    if (!probed.address().equals(probing)) {
      return false;
    }
    probing = null;
    if (probed.address().equals(addresses.current())) {
      return probed.clusterId() != null;
    }
    probedBetter(probed, nowMs);
    return false;
  }

  private void probedBetter(FeedEvent.Probed probed, long nowMs) {
    HostPort address = probed.address();
    if (clusterId != null && clusterId.equals(probed.clusterId())) {
      addresses.answers(address);
      goal = address;
      return;
    }
    boolean news = !addresses.failedLast(address);
    long waitMs = addresses.leaveAside(address, nowMs);
    if (news) {
      String why =
          probed.clusterId() == null ? probed.text() : "it is of cluster " + probed.clusterId();
      log(
          false,
          "staying with "
              + currentText()
              + ": "
              + text(address)
              + ", which the receiver named, is of no use from here ("
              + why
              + "); looked at again in "
              + waitMs
              + " ms and then less often");
    }
  }

  boolean wantsToMove() {
    return goal != null;
  }

  /** Makes the better address that has answered the current one. */
  void move() {
    log(false, "moving from " + currentText() + " to " + text(goal) + ", its place, which answers");
    addresses.moveTo(goal);
    goal = null;
  }

  void disconnected() {
    probing = null;
    goal = null;
  }

  private void log(boolean warn, String text) {
    effects.add(new FeedEffect.Log(warn, text));
  }
}
