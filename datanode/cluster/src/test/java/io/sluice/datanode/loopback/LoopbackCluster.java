package io.sluice.datanode.loopback;

import io.sluice.common.net.InternalServer;
import io.sluice.common.net.NodeTls;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.datanode.internal.client.ThriftPeers;
import io.sluice.datanode.internal.server.InternalService;
import io.sluice.datanode.membership.FakeConfigNode;
import io.sluice.datanode.membership.LeaderConfigNode;
import io.sluice.datanode.routing.RegionRoutes;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * DataNodes in this process, with a fake ConfigNode that keeps its catalog in memory. They
 * communicate through Thrift over loopback, like real ones. Subclasses define their regions.
 */
public abstract class LoopbackCluster<N extends LoopbackNode> implements AutoCloseable {
  public static final LeaderConfigNode.Options QUICK =
      new LeaderConfigNode.Options(2_000, 10_000, 5_000, 3_000, 5_000, 5_000, 20);

  public final String clusterId = UUID.randomUUID().toString();
  public final FakeConfigNode configNode;
  public final List<N> nodes = new ArrayList<>();
  final Tuning tuning;
  private final InternalServer configNodeServer;

  /**
   * @param serviceClock the clock for closing idle scans of other nodes
   */
  public record Tuning(
      ThriftPeers.Options peers,
      RegionRoutes.Options routes,
      InternalService.Options service,
      MonotonicClock serviceClock) {
    /** The timeouts of real nodes. */
    public static final Tuning DEFAULT =
        new Tuning(
            ThriftPeers.Options.DEFAULT,
            RegionRoutes.Options.DEFAULT,
            InternalService.Options.DEFAULT,
            MonotonicClock.SYSTEM);
  }

  /**
   * @param regionsPerNode of each new database
   */
  protected LoopbackCluster(Tuning tuning, int regionsPerNode) throws Exception {
    this.tuning = tuning;
    configNode = new FakeConfigNode(clusterId, regionsPerNode);
    configNodeServer =
        new InternalServer(
            "fake-confignode",
            "127.0.0.1",
            0,
            NodeTls.OFF,
            new ConfigNodeService.Processor<>(configNode));
    configNodeServer.start();
  }

  public Endpoint configNodeAddress() {
    return new Endpoint("127.0.0.1", configNodeServer.port());
  }

  public N node(int id) {
    return nodes.stream().filter(node -> node.id == id).findFirst().orElseThrow();
  }

  /** Gives all running nodes the current catalog. */
  public void refresh() throws StatusException {
    for (N node : nodes) {
      if (node.alive) {
        node.catalog.refresh();
      }
    }
  }

  @Override
  public void close() {
    nodes.forEach(LoopbackNode::die);
    configNodeServer.close();
  }
}
