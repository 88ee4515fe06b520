package io.sluice.confignode.controller;

import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.DataNodeMember;
import io.sluice.confignode.core.metadata.Region;
import io.sluice.confignode.core.region.ReplicaSeen;
import java.util.Optional;
import org.apache.thrift.TApplicationException;
import org.apache.thrift.TException;

/**
 * Records the end of a deleted region in its shared log. A region that was never written has no
 * other entry there, so a DataNode with an outdated catalog could still begin it (ADR 37).
 */
record RegionEnds(DataNodeCalls calls, NodeHealth health) {
  /** Returns whether the leader of the log has committed the end. Blocks. */
  boolean write(ClusterImage image, Region region) {
    Region log = image.databases().logOf(region);
    Optional<DataNodeMember> leader =
        ReplicaSeen.leader(health.replicas(log))
            .map(seen -> image.nodes().dataNodes().get(seen.dataNode()));
    if (leader.isEmpty() || image.balance().isSplitting(region.id())) {
      return false;
    }
    try {
      Status answer =
          calls.operate(
              leader.get(),
              client -> client.endRegion(region.uuid().toString(), log.uuid().toString()));
      return answer.getCode() == StatusCode.SUCCESS;
    } catch (TException e) {
      // An older DataNode cannot do this, and DELETE DATABASE must work during an upgrade.
      return e instanceof TApplicationException unknown
          && unknown.getType() == TApplicationException.UNKNOWN_METHOD;
    }
  }
}
