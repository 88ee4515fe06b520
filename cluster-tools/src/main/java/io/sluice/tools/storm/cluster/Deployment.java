package io.sluice.tools.storm.cluster;

import io.sluice.common.file.StateFile;
import io.sluice.common.net.FreePorts;
import io.sluice.tools.local.LocalCluster;
import io.sluice.tools.local.LocalNode;
import io.sluice.tools.local.Place;
import io.sluice.tools.proxy.ProxyNetwork;
import io.sluice.tools.storm.model.Side;
import io.sluice.tools.storm.model.ViolationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An edge and a cloud as local processes. Apart from names, addresses and the replication factor,
 * the nodes run with the shipped configuration. Only one thread at a time may start or stop nodes.
 */
public final class Deployment implements AutoCloseable {
  private final Topology topology;
  private final boolean listeners;
  private final Path folder;
  private final FreePorts ports = new FreePorts();
  private final Optional<ProxyNetwork> network;
  private final Optional<Disks> disks;
  private final Map<Side, LocalCluster> clusters = new EnumMap<>(Side.class);

  /**
   * Prepares both clusters without starting them.
   *
   * @param partitionable whether the nodes reach each other through proxies that can be cut
   * @param listeners whether the DataNodes of the edge also serve MQTT and HTTP
   * @param fillable whether each node gets a disk that can be made full
   */
  public Deployment(
      Topology topology,
      boolean partitionable,
      boolean listeners,
      boolean fillable,
      Path folder,
      LocalNode.Launcher launcher)
      throws IOException {
    this.topology = topology;
    this.listeners = listeners;
    this.disks = fillable ? Optional.of(new Disks()) : Optional.empty();
    this.folder = folder;
    this.network = partitionable ? Optional.of(new ProxyNetwork()) : Optional.empty();
    Place.Network places = partitionable ? network() : Place.LOOPBACK;
    for (Side side : Side.values()) {
      Map<String, String> settings =
          Map.of(
              "data_replication_factor",
              Integer.toString(topology.replicas()),
              "timestamp_precision",
              topology.precisionOf(side).word());
      clusters.put(side, new LocalCluster(side.toString(), folder, launcher, settings, places));
    }
  }

  /** Starts both clusters side by side, and returns when all nodes serve. */
  public void start() throws IOException, InterruptedException {
    for (int i = 0; i < topology.configNodes(); i++) {
      start(
          List.of(
              withDisk(cluster(Side.EDGE).addConfigNode()),
              withDisk(cluster(Side.CLOUD).addConfigNode())));
    }
    for (int i = 0; i < topology.dataNodes(); i++) {
      start(List.of(addDataNode(Side.EDGE), addDataNode(Side.CLOUD)));
    }
  }

  static void start(List<LocalNode> nodes) throws IOException, InterruptedException {
    for (LocalNode node : nodes) {
      node.begin();
    }
    for (LocalNode node : nodes) {
      node.awaitReady();
    }
  }

  private LocalNode withDisk(LocalNode node) throws IOException, InterruptedException {
    if (disks.isPresent()) {
      disks.get().mount(node);
    }
    return node;
  }

  private LocalNode addDataNode(Side side) throws IOException, InterruptedException {
    LocalCluster cluster = cluster(side);
    LocalNode node = topology.configNodes() == 0 ? cluster.addStandalone() : cluster.addDataNode();
    trustClock(withDisk(node));
    if (listeners && side == Side.EDGE) {
      List<Integer> free = ports.take(2);
      node.set("enable_mqtt_service", "true");
      node.set("mqtt_host", node.place().address());
      node.set("mqtt_port", free.get(0).toString());
      node.set("enable_rest_service", "true");
      node.set("rest_service_port", free.get(1).toString());
    }
    return node;
  }

  /** Returns whether the DataNodes of the edge serve MQTT and HTTP. */
  public boolean hasListeners() {
    return listeners;
  }

  /**
   * A new node lets nothing expire during its first hour. This writes the file that a node has
   * after that hour ({@code docs/formats/trusted-time.md}), so that a TTL has its full effect.
   */
  private static void trustClock(LocalNode node) throws IOException {
    Path system = Files.createDirectories(node.home().resolve("data/datanode/system"));
    new StateFile(system.resolve("trusted-time"))
        .write("trusted_ms=" + System.currentTimeMillis() + "\n");
  }

  /** Returns the directory of this run, which all nodes can read. */
  public Path folder() {
    return folder;
  }

  public Topology topology() {
    return topology;
  }

  public LocalCluster cluster(Side side) {
    return clusters.get(side);
  }

  /** Returns the process with that name. */
  public LocalNode node(NodeName name) {
    return cluster(name.side()).nodes().stream()
        .filter(node -> node.home().endsWith(name.folder()))
        .findFirst()
        .orElseThrow();
  }

  List<LocalNode> nodes(List<NodeName> names) {
    return names.stream().map(this::node).toList();
  }

  Disks disks() {
    return disks.orElseThrow();
  }

  /** Makes the nodes' files outlast {@link #close}, if they are on disks in memory. */
  public void keepFiles() throws IOException, InterruptedException {
    if (disks.isPresent()) {
      disks.get().keep();
    }
  }

  ProxyNetwork network() {
    return network.orElseThrow();
  }

  /** Fails if a process has ended. No fault may be active. */
  public void requireAlive() throws ViolationException {
    for (NodeName name : topology.nodes()) {
      if (!node(name).alive()) {
        throw new ViolationException(name + " has ended without being killed");
      }
    }
  }

  /** Returns the lines of level ERROR in the logs of all nodes. */
  public List<String> loggedErrors() throws IOException {
    List<String> errors = new ArrayList<>();
    for (LocalCluster cluster : clusters.values()) {
      errors.addAll(LoggedErrors.of(cluster));
    }
    return errors;
  }

  /** Kills all nodes, which leaves their files as they were when the run ended. */
  @Override
  public void close() throws IOException, InterruptedException {
    for (LocalCluster cluster : clusters.values()) {
      for (LocalNode node : cluster.nodes()) {
        node.kill9();
      }
    }
    if (network.isPresent()) {
      network.get().close();
    }
    if (disks.isPresent()) {
      disks.get().close();
    }
    ports.close();
  }
}
