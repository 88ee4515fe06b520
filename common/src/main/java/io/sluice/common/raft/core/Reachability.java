package io.sluice.common.raft.core;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds out whether other nodes can connect to this one. Raft cannot tell, because a leader uses
 * only connections that it has opened.
 *
 * <p>Normally one peer is asked each second, in turn. After a negative answer all are asked, and a
 * peer is asked again until its answer is positive. Not thread-safe.
 */
public final class Reachability {
  private static final long TURN_MS = 1_000;

  private final SortedMap<Integer, Peer> peers = new TreeMap<>();
  private long turnAtMs = Long.MIN_VALUE;
  private long turns;

  private static final class Peer {
    boolean asked;
    Optional<Boolean> connects = Optional.empty();
  }

  /** Returns the nodes to ask now. The caller reports each outcome to {@link #answered}. */
  public List<Integer> due(Set<Integer> nodes, long nowMs) {
    peers.keySet().retainAll(nodes);
    nodes.forEach(node -> peers.computeIfAbsent(node, first -> new Peer()));
    boolean turn = nowMs >= turnAtMs;
    if (turn) {
      turnAtMs = nowMs + TURN_MS;
      turns++;
    }
    boolean doubted = peers.keySet().stream().anyMatch(this::cannotConnect);
    List<Integer> due = new ArrayList<>();
    int position = 0;
    for (Map.Entry<Integer, Peer> entry : peers.entrySet()) {
      Peer peer = entry.getValue();
      boolean itsTurn = turn && (doubted || position == turns % peers.size());
      if (!peer.asked && (itsTurn || !peer.connects.orElse(false))) {
        peer.asked = true;
        due.add(entry.getKey());
      }
      position++;
    }
    return due;
  }

  /** Records whether a node could connect; empty if it did not answer. */
  public void answered(int node, Optional<Boolean> connects) {
    Peer peer = peers.get(node);
    if (peer != null) {
      peer.asked = false;
      peer.connects = connects;
    }
  }

  /**
   * Returns whether those other members of a log that cannot connect to this node are a quorum, so
   * that one of them could lead.
   */
  public boolean isCutOffFrom(Collection<Integer> others) {
    return 2 * others.stream().filter(this::cannotConnect).count() > others.size() + 1L;
  }

  private boolean cannotConnect(int node) {
    return peers.containsKey(node) && !peers.get(node).connects.orElse(true);
  }
}
