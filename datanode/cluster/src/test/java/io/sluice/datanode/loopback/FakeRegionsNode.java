package io.sluice.datanode.loopback;

import io.sluice.common.rpc.RegionInfo;
import io.sluice.datanode.internal.client.ThriftPeers;
import io.sluice.datanode.internal.server.FakePipeControl;
import io.sluice.datanode.internal.server.InternalService;
import io.sluice.datanode.routing.DiskSpace;
import io.sluice.datanode.routing.FakeEntryBytes;
import io.sluice.datanode.routing.FakeReader;
import io.sluice.datanode.routing.FakeRegions;
import io.sluice.datanode.routing.RegionRoutes;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/** A node with fake regions and short timeouts. */
public final class FakeRegionsNode extends LoopbackNode {
  public static final RegionRoutes.Options ROUTES =
      new RegionRoutes.Options(5_000, 30_000, 6_000, 20, 300, 4, 64);
  public static final InternalService.Options SERVICE = new InternalService.Options(3, 60_000, 20);
  private static final ThriftPeers.Options PEERS =
      new ThriftPeers.Options(5_000, 5_000, 1 << 20, 4_000, 20, 256);

  /** Shared by all nodes of the cluster. */
  public final FakeEntryBytes entryBytes;

  /** The clock by which this node closes idle scans and images. */
  public final AtomicLong nowMs = new AtomicLong(1_000);

  public final FakeRegions regions = new FakeRegions(folder);
  public final FakeReader reader = new FakeReader();
  public final FakePipeControl pipes = new FakePipeControl();
  public volatile boolean readOnly;

  private FakeRegionsNode(InProcessCluster<?> cluster, int id, FakeEntryBytes entryBytes) {
    super(cluster, id);
    this.entryBytes = entryBytes;
  }

  public static InProcessCluster.NodeFactory<FakeRegionsNode> factory() {
    FakeEntryBytes entryBytes = new FakeEntryBytes();
    return (cluster, id) -> new FakeRegionsNode(cluster, id, entryBytes);
  }

  @Override
  Tuning tuning() {
    return new Tuning(PEERS, ROUTES, SERVICE, nowMs::get);
  }

  @Override
  protected void open() {
    route(new RegionRoutes.Local(id, regions, reader, entryBytes, disk(), null));
    serve(pipes);
  }

  @Override
  protected void createRegion(RegionInfo region) {
    regions.add(UUID.fromString(region.getUuid()), region.getDatabase());
  }

  /** Reports a nearly full disk while {@link #readOnly}, without caching. */
  private DiskSpace disk() {
    AtomicLong later = new AtomicLong();
    return new DiskSpace(() -> readOnly ? 10 : 1_000, 50, () -> later.addAndGet(3_600_000));
  }
}
