package io.sluice.datanode.internal.client;

import io.sluice.common.rpc.ReceivedPipe;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.datanode.catalog.CatalogCache;
import io.sluice.datanode.internal.message.ReceivedPipeRows;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.routing.RegionRoutes;
import io.sluice.storage.region.replica.LocalRegions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** What the whole cluster receives: every DataNode's rows, merged, for SHOW PIPES. Thread-safe. */
public final class ReceivingCluster {
  private final OtherDataNodes others;
  private final LocalRegions localRegions;
  private final Predicate<SourceCheckpoint.PipeFacts> refused;

  /**
   * @param refused which senders are not let in here
   */
  public ReceivingCluster(
      int selfId,
      CatalogCache catalog,
      LocalRegions localRegions,
      RegionRoutes routes,
      Predicate<SourceCheckpoint.PipeFacts> refused) {
    this.others = new OtherDataNodes(selfId, catalog, routes);
    this.localRegions = localRegions;
    this.refused = refused;
  }

  /**
   * One row per pipe, sender address and database, by creation time. DataNodes that do not answer
   * are left out and logged.
   */
  public List<ReceivedPipe> pipes() {
    List<ReceivedPipe> rows = new ArrayList<>(ReceivedPipeRows.here(localRegions, refused));
    rows.addAll(
        others.ask(
            "SHOW PIPES",
            client -> client.receivedPipes(),
            answer -> {
              RemoteFailure.check(answer.getStatus());
              return answer.getPipes();
            }));
    return ReceivedPipeRows.merge(rows);
  }
}
