package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeLocation;
import io.sluice.common.rpc.Endpoint;
import io.sluice.common.rpc.ProposeResp;
import io.sluice.common.rpc.RefusedSeries;
import io.sluice.common.rpc.RegionPeer;
import io.sluice.common.rpc.Status;
import io.sluice.common.rpc.WriteIdentity;
import io.sluice.common.status.StatusCode;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.SharedDevice;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.RegionMember;
import io.sluice.storage.region.ReplicaState;
import io.sluice.storage.region.WriteId;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Converts writes, their results and the states of replicas to and from the structs of {@code
 * cluster.thrift}. Methods that read a peer's struct throw IllegalArgumentException when it is
 * invalid.
 */
public final class RegionMessages {
  public static final Status OK = new Status(StatusCode.SUCCESS, "");

  private RegionMessages() {}

  public static ProposeResp toWire(ApplyResult result) {
    if (result instanceof ApplyResult.Applied applied) {
      ProposeResp answer = new ProposeResp(OK).setIndex(applied.index());
      SharedDevice shared = applied.shared();
      return shared == null
          ? answer
          : answer
              .setSharedDevice(shared.device())
              .setSharedWith(shared.otherClusterId().toString());
    }
    if (result instanceof ApplyResult.Refused refused) {
      return new ProposeResp(new Status(refused.code(), refused.message())).setLogged(true);
    }
    if (result instanceof ApplyResult.AppliedPositionMismatch mismatch) {
      Status status = new Status(StatusCode.RECORD_MISMATCH, "the region has another record");
      return new ProposeResp(status).setActualRecord(SyncStateBytes.of(mismatch.actual()));
    }
    if (result instanceof ApplyResult.Conflicts refused) {
      Status status = new Status(StatusCode.METADATA_ERROR, "the schema refuses the piece");
      List<RefusedSeries> series = new ArrayList<>(refused.conflicts().size());
      for (SeriesConflict one : refused.conflicts()) {
        series.add(new RefusedSeries(one.device(), one.measurement(), one.reason()));
      }
      return new ProposeResp(status).setConflicts(series).setLogged(true);
    }
    ApplyResult.Unavailable unavailable = (ApplyResult.Unavailable) result;
    return new ProposeResp(new Status(unavailable.code(), unavailable.message())).setLogged(false);
  }

  public static io.sluice.common.rpc.ReplicaState toWire(ReplicaState state) {
    List<RegionPeer> members = new ArrayList<>(state.members().size());
    for (RegionMember member : state.members()) {
      members.add(new RegionPeer(member.nodeId(), new Endpoint(member.host(), member.raftPort())));
    }
    return new io.sluice.common.rpc.ReplicaState(
            state.region().toString(),
            state.leads(),
            state.term(),
            state.running(),
            members,
            state.appliedIndex(),
            state.durableIndex())
        .setImpairment(state.impairment())
        .setFormerMembers(state.formerMembers());
  }

  public static RegionMember member(DataNodeLocation node) {
    return member(node.getId(), node.getRegionRaft());
  }

  public static RegionMember member(RegionPeer peer) {
    return member(peer.getNode(), peer.getRaft());
  }

  private static RegionMember member(int nodeId, Endpoint raft) {
    return new RegionMember(nodeId, raft.getHost(), raft.getPort());
  }

  public static ProposeResp refusedPropose(Status status) {
    return new ProposeResp(status).setLogged(false);
  }

  public static WriteIdentity toWire(WriteId write) {
    return new WriteIdentity(write.writer().toString(), write.number(), write.again());
  }

  /** The write's id; null from a node of 0.1.0, which sends none. */
  public static WriteId fromWire(WriteIdentity write) {
    return write == null
        ? null
        : new WriteId(UUID.fromString(write.getWriterUuid()), write.getNumber(), write.isAgain());
  }

  public static ApplyResult fromWire(ProposeResp answer) {
    Status status = answer.getStatus();
    if (status.getCode() == StatusCode.SUCCESS) {
      SharedDevice shared =
          answer.isSetSharedDevice() && answer.isSetSharedWith()
              ? new SharedDevice(answer.getSharedDevice(), UUID.fromString(answer.getSharedWith()))
              : null;
      return new ApplyResult.Applied(answer.getIndex(), shared);
    }
    if (status.getCode() == StatusCode.RECORD_MISMATCH && answer.isSetActualRecord()) {
      return new ApplyResult.AppliedPositionMismatch(
          SyncStateBytes.record(answer.getActualRecord()));
    }
    if (answer.isSetConflicts()) {
      List<SeriesConflict> conflicts = new ArrayList<>(answer.getConflicts().size());
      for (RefusedSeries one : answer.getConflicts()) {
        conflicts.add(new SeriesConflict(one.getDevice(), one.getMeasurement(), one.getReason()));
      }
      return new ApplyResult.Conflicts(conflicts);
    }
    return answer.isLogged()
        ? new ApplyResult.Refused(status.getCode(), status.getMessage())
        : new ApplyResult.Unavailable(status.getCode(), status.getMessage());
  }
}
