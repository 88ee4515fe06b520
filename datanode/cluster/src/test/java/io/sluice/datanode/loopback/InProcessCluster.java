package io.sluice.datanode.loopback;

import io.sluice.common.net.InternalServer;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.FakeConfigNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * DataNodes in this process, with a fake ConfigNode that keeps its catalog in memory. They
 * communicate through Thrift over loopback, like real ones. Node ids start at 1.
 *
 * <p>The {@link NodeFactory} determines what a node contains: fake regions ({@link
 * FakeRegionsNode}), real regions ({@link RegionNode}), or real regions and pipes ({@code PipeNode}
 * in the pipe module).
 */
public final class InProcessCluster<N extends LoopbackNode> implements AutoCloseable {
  public final String clusterId = UUID.randomUUID().toString();
  public final FakeConfigNode configNode = new FakeConfigNode(clusterId);

  /** All nodes in the order of their ids, including stopped ones. */
  public final List<N> nodes = new CopyOnWriteArrayList<>();

  private final Path folder;
  private final NodeFactory<N> factory;
  private final InternalServer configNodeServer;

  /** Creates a node without starting it. */
  @FunctionalInterface
  public interface NodeFactory<N extends LoopbackNode> {
    N create(InProcessCluster<N> cluster, int id) throws IOException;
  }

  /** Starts only the ConfigNode. Use {@link #startNode} to add DataNodes. */
  public InProcessCluster(Path folder, NodeFactory<N> factory) throws Exception {
    this.folder = folder;
    this.factory = factory;
    configNode.onRegion = region -> node(region.getReplicas().get(0)).createRegion(region);
    configNodeServer =
        new InternalServer(
            "fake-confignode",
            "127.0.0.1",
            0,
            NodeTls.OFF,
            new ConfigNodeService.Processor<>(configNode));
    configNodeServer.start();
  }

  /** Starts the ConfigNode and the given number of DataNodes. */
  public static <N extends LoopbackNode> InProcessCluster<N> start(
      Path folder, int dataNodes, NodeFactory<N> factory) throws Exception {
    InProcessCluster<N> cluster = new InProcessCluster<>(folder, factory);
    for (int id = 1; id <= dataNodes; id++) {
      cluster.startNode(id);
    }
    return cluster;
  }

  /** Restarts a stopped node, or adds a node if {@code id} is the next unused one. */
  public N startNode(int id) throws Exception {
    if (id == nodes.size() + 1) {
      nodes.add(factory.create(this, id));
    }
    N node = node(id);
    node.start();
    return node;
  }

  public N node(int id) {
    return nodes.get(id - 1);
  }

  public List<N> runningNodes() {
    return nodes.stream().filter(node -> node.alive).toList();
  }

  public List<Integer> runningIds() {
    return runningNodes().stream().map(node -> node.id).toList();
  }

  /** Returns the data directory of a node, which need not exist yet. */
  public Path folder(int id) {
    return folder.resolve("node-" + id);
  }

  Endpoint configNodeAddress() {
    return new Endpoint("127.0.0.1", configNodeServer.port());
  }

  /** Gives all running nodes the current catalog. */
  public void refresh() throws StatusException {
    for (N node : runningNodes()) {
      node.catalog.refresh();
    }
  }

  @Override
  public void close() {
    nodes.forEach(LoopbackNode::close);
    configNodeServer.close();
  }
}
