package io.sluice.it.containers;

import java.util.ArrayDeque;
import java.util.Deque;

/** A container network and the clusters on it. Tests obtain it from {@code TestClusters}. */
public final class ContainerNetwork implements AutoCloseable {
  private final Deque<SluiceCluster> clusters = new ArrayDeque<>();
  private final TestNetwork network = TestNetwork.open();
  private final NetworkFaults faults = new NetworkFaults();

  TestNetwork network() {
    return network;
  }

  NetworkFaults faults() {
    return faults;
  }

  /** Describes a cluster on this network. Once started, it is removed with the network. */
  SluiceCluster.Plan named(String name) {
    return new SluiceCluster.Plan(name, network, clusters::push);
  }

  /** Prints the last log lines of each node. */
  public void printLogEnds() {
    clusters.forEach(SluiceCluster::printEnds);
  }

  @Override
  public void close() {
    while (!clusters.isEmpty()) {
      clusters.pop().close();
    }
    network.close();
  }
}
