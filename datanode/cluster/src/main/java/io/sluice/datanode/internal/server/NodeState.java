package io.sluice.datanode.internal.server;

import io.sluice.common.feature.FeatureLevels;
import io.sluice.common.pipe.FindingConverter;
import io.sluice.common.rpc.HeartbeatResp;
import io.sluice.common.rpc.RegionInfo;
import io.sluice.common.rpc.ReplicaState;
import io.sluice.datanode.request.RegionMessages;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** What this node tells the leading ConfigNode of itself with each heartbeat. */
record NodeState(InternalService.Identity identity, InternalService.Ports ports) {
  HeartbeatResp answer() {
    List<Integer> led = new ArrayList<>();
    for (RegionInfo region : ports.catalog().index().hosted()) {
      if (!region.isSetLog() && leads(UUID.fromString(region.getUuid()))) {
        led.add(region.getId());
      }
    }
    return new HeartbeatResp(
            RegionMessages.OK,
            identity.nodeId(),
            ports.pipes().tableVersion(),
            led,
            ports.pipes().reports(),
            ports.local().disk().readOnly())
        .setReplicas(replicas(ports.local().regions()))
        .setReplicasMax(ports.local().regions().replicasMax())
        .setSchemaBytesFree(ports.local().regions().schemaBytesFree())
        .setProcessId(identity.processId())
        .setSharedLogs(true)
        .setWaitingCopy(ports.pipes().waitingCopy().orElse(null))
        .setFindings(FindingConverter.toWire(ports.problems().findings()))
        .setDisks(ports.local().regions().diskCount())
        .setFeatureLevel(FeatureLevels.SUPPORTED)
        .setClusterFeatureLevel(ports.catalog().features().current().level())
        .setDiskFreeBytes(ports.local().disk().freeBytes());
  }

  private boolean leads(UUID region) {
    return ports.local().regions().find(region).filter(LocalRegion::leads).isPresent();
  }

  private static List<ReplicaState> replicas(LocalRegions regions) {
    List<ReplicaState> states = new ArrayList<>();
    for (io.sluice.storage.region.ReplicaState log : regions.logs()) {
      ReplicaState state =
          RegionMessages.toWire(log).setSchemaBytes(regions.schemaBytes(log.region()));
      // A failure of a replica that does not run would have it replaced.
      regions.catchingUp(log.region()).filter(why -> log.running()).ifPresent(state::setFailure);
      states.add(state);
    }
    regions
        .failed()
        .forEach(
            (id, why) ->
                states.add(
                    new ReplicaState(id.toString(), false, 0, false, List.of(), 0, 0)
                        .setFailure(why)));
    return states;
  }
}
