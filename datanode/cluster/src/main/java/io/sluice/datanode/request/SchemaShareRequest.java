package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.SchemaShareResp;
import java.util.UUID;
import org.apache.thrift.TException;

/** Asks for the schema memory that a sending cluster may still take through a region. */
public record SchemaShareRequest(UUID sender) implements RegionRequest<Long> {
  @Override
  public Long answer(LedRegion leader) {
    return leader.region().schemaBytesFreeFor(sender);
  }

  @Override
  public Reply<Long> ask(DataNodeService.Iface node, String region) throws TException {
    SchemaShareResp answer = node.schemaShare(region, sender.toString());
    return new Reply<>(answer.getStatus(), answer::getBytes);
  }

  public static SchemaShareResp toWire(long bytes) {
    return new SchemaShareResp(RegionMessages.OK).setBytes(bytes);
  }
}
