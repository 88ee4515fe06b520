package io.sluice.datanode.loopback;

import io.sluice.datanode.internal.client.ThriftPeers;
import io.sluice.datanode.internal.server.FakePipeControl;
import io.sluice.datanode.internal.server.InternalService;
import io.sluice.datanode.routing.DiskSpace;
import io.sluice.datanode.routing.FakeEntryBytes;
import io.sluice.datanode.routing.FakeReader;
import io.sluice.datanode.routing.FakeRegions;
import io.sluice.datanode.routing.RegionRoutes;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** A cluster whose nodes have fake regions and short timeouts. */
public final class ClusterOfFakes extends LoopbackCluster<ClusterOfFakes.Node> {
  public static final RegionRoutes.Options ROUTES =
      new RegionRoutes.Options(5_000, 30_000, 6_000, 20, 300, 4, 64);
  public static final InternalService.Options SERVICE = new InternalService.Options(3, 60_000, 20);

  public static final ThriftPeers.Options PEERS =
      new ThriftPeers.Options(5_000, 5_000, 1 << 20, 4_000, 20, 256);

  public final FakeEntryBytes entryBytes = new FakeEntryBytes();
  public final AtomicLong nowMs;

  public ClusterOfFakes(Path folder, int dataNodes) throws Exception {
    this(folder, dataNodes, new AtomicLong(1_000));
  }

  private ClusterOfFakes(Path folder, int dataNodes, AtomicLong nowMs) throws Exception {
    super(new Tuning(PEERS, ROUTES, SERVICE, nowMs::get), 1);
    this.nowMs = nowMs;
    for (int i = 0; i < dataNodes; i++) {
      nodes.add(new Node(folder.resolve("dn" + i)));
    }
    refresh();
    configNode.onRegion =
        region ->
            node(region.getReplicas().get(0))
                .regions
                .add(UUID.fromString(region.getUuid()), region.getDatabase());
  }

  /** One DataNode. */
  public final class Node extends LoopbackNode {
    public final FakeRegions regions;
    public final FakeReader reader = new FakeReader();
    public final FakePipeControl pipes = new FakePipeControl();
    public volatile boolean readOnly;

    Node(Path folder) throws Exception {
      super(ClusterOfFakes.this, folder, 0);
      regions = new FakeRegions(folder);
      route(new RegionRoutes.Local(id, regions, reader, entryBytes, disk(), null));
      serve(pipes);
    }

    /** Reports a nearly full disk while {@link #readOnly}, without caching. */
    private DiskSpace disk() {
      AtomicLong later = new AtomicLong();
      return new DiskSpace(() -> readOnly ? 10 : 1_000, 50, () -> later.addAndGet(3_600_000));
    }
  }
}
