package io.sluice.confignode.controller;

import io.sluice.common.node.CatalogLease;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The progress of telling all DataNodes about a catalog version. Thread-safe. */
final class CatalogDelivery {
  /** What is known about one DataNode. */
  enum Outcome {
    /** The node has not answered, or not yet. It may be running. */
    UNANSWERED,
    /** The node has answered, but has not got the catalog. */
    FAILED,
    /** No process listens. A node that starts gets the current catalog before it serves. */
    REFUSED,
    /** The node has the catalog. */
    DELIVERED
  }

  private final Map<Integer, Outcome> outcomes = new ConcurrentHashMap<>();
  private final CountDownLatch undelivered;

  CatalogDelivery(Set<Integer> nodes) {
    nodes.forEach(node -> outcomes.put(node, Outcome.UNANSWERED));
    undelivered = new CountDownLatch(nodes.size());
  }

  /** Records a node's outcome. Call this once for each node. */
  void record(int node, Outcome outcome) {
    outcomes.put(node, outcome);
    if (outcome == Outcome.DELIVERED) {
      undelivered.countDown();
    }
  }

  /** Returns the ids of the nodes that have one of these outcomes. */
  SortedSet<Integer> nodes(Outcome... wanted) {
    SortedSet<Integer> nodes = new TreeSet<>(outcomes.keySet());
    nodes.removeIf(node -> !List.of(wanted).contains(outcomes.get(node)));
    return nodes;
  }

  /**
   * Returns when all nodes have the catalog, or the {@link CatalogLease} of the others has ended.
   */
  void awaitLeases() throws InterruptedException {
    undelivered.await(CatalogLease.DURATION_MS, TimeUnit.MILLISECONDS);
  }
}
