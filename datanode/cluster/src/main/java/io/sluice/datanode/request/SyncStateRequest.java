package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.RegionSyncStateReq;
import io.sluice.common.rpc.RegionSyncStateResp;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.PropertyState;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.SourceHistory;
import java.util.UUID;
import org.apache.thrift.TException;

/** Asks for the region's state of a source. */
public record SyncStateRequest(Source source) implements RegionRequest<SyncStateRequest.SyncState> {
  /** Position and checkpoint are null when the region has none of this source. */
  public record SyncState(
      AppliedPosition applied,
      SourceCheckpoint checkpoint,
      SourceHistory history,
      PropertyState properties) {}

  @Override
  public SyncState answer(LedRegion leader) {
    return new SyncState(
        leader.region().image().appliedPositions().get(source),
        leader.region().image().checkpoints().get(source),
        leader.region().image().sourceHistories().getOrDefault(source, SourceHistory.NONE),
        leader.region().image().receivedProperties().state(source));
  }

  @Override
  public Reply<SyncState> ask(DataNodeService.Iface node, String region) throws TException {
    RegionSyncStateResp answer =
        node.regionSyncState(
            new RegionSyncStateReq(
                region, source.clusterId().toString(), source.regionId().toString()));
    return new Reply<>(
        answer.getStatus(),
        () ->
            new SyncState(
                answer.isSetRecord() ? SyncStateBytes.record(answer.getRecord()) : null,
                answer.isSetLedger() ? SyncStateBytes.checkpoint(answer.getLedger()) : null,
                answer.isSetSourceHistory()
                    ? SyncStateBytes.history(answer.getSourceHistory())
                    : SourceHistory.NONE,
                answer.isSetPropertyPosition()
                    ? new PropertyState(
                        SyncStateBytes.propertyPosition(answer.getPropertyPosition()),
                        answer.getPropertyWarning())
                    : PropertyState.NONE));
  }

  public static SyncStateRequest of(RegionSyncStateReq req) {
    return new SyncStateRequest(
        new Source(UUID.fromString(req.getClusterId()), UUID.fromString(req.getSourceRegion())));
  }

  public static RegionSyncStateResp toWire(SyncState state) {
    RegionSyncStateResp answer = new RegionSyncStateResp(RegionMessages.OK);
    if (state.applied() != null) {
      answer.setRecord(SyncStateBytes.of(state.applied()));
    }
    if (state.checkpoint() != null) {
      answer.setLedger(SyncStateBytes.of(state.checkpoint()));
    }
    if (!state.history().equals(SourceHistory.NONE)) {
      answer.setSourceHistory(SyncStateBytes.of(state.history()));
    }
    if (!state.properties().equals(PropertyState.NONE)) {
      answer.setPropertyPosition(SyncStateBytes.of(state.properties().position()));
      answer.setPropertyWarning(state.properties().warning());
    }
    return answer;
  }
}
