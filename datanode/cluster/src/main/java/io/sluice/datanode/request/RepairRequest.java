package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.RegionMendReq;
import io.sluice.common.rpc.RegionMendResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.storage.repair.BroughtRows;
import java.util.UUID;
import org.apache.thrift.TException;

/**
 * Brings the rows that one region of a sender has for a corrupt file, see {@link
 * io.sluice.storage.repair.Repairs#bring}. Their file was staged before.
 */
public record RepairRequest(BroughtRows brought) implements RegionRequest<Repaired> {
  @Override
  public boolean writes() {
    return true;
  }

  @Override
  public Repaired answer(LedRegion leader) throws StatusException {
    return leader.repairs().bring(leader.region(), brought);
  }

  @Override
  public Reply<Repaired> ask(DataNodeService.Iface node, String region) throws TException {
    RegionMendReq req =
        new RegionMendReq(
                region,
                brought.end(),
                brought.crc32c(),
                brought.source() == null ? "" : brought.source().clusterId().toString(),
                brought.source() == null ? "" : brought.source().regionId().toString(),
                brought.sentFromMs())
            .setForce(brought.force());
    if (brought.stagedName() != null) {
      req.setStagedName(brought.stagedName());
    }
    RegionMendResp answer = node.mendRegion(req);
    return new Reply<>(
        answer.getStatus(),
        () -> new Repaired(Repaired.State.ofId(answer.getState()), answer.getText()));
  }

  /**
   * @throws IllegalArgumentException when the request is invalid
   */
  public static RepairRequest of(RegionMendReq req) {
    String name = req.isSetStagedName() ? req.getStagedName() : null;
    if (name != null && !StagedName.legal(name)) {
      throw new IllegalArgumentException("not a name for a staged file");
    }
    Source source =
        req.getClusterId().isEmpty()
            ? null
            : new Source(
                UUID.fromString(req.getClusterId()), UUID.fromString(req.getSourceRegion()));
    return new RepairRequest(
        new BroughtRows(
            req.getEnd(), req.getCrc32c(), source, name, req.getSentFromMs(), req.isForce()));
  }

  public static RegionMendResp toWire(Repaired repaired) {
    return new RegionMendResp(RegionMessages.OK)
        .setState(repaired.state().id())
        .setText(repaired.text());
  }
}
