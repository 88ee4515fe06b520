package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.RegionUsageResp;
import io.sluice.storage.region.image.DeviceSchema;
import java.util.Map;
import org.apache.thrift.TException;

/** Asks for the size of a region. The cost grows with its number of devices. */
public record UsageRequest() implements RegionRequest<SpaceUsage> {
  @Override
  public SpaceUsage answer(LedRegion leader) {
    Map<String, DeviceSchema> devices = leader.region().image().schema();
    long series = devices.values().stream().mapToLong(device -> device.specs().size()).sum();
    return new SpaceUsage(devices.size(), series, leader.region().figures().fileBytes());
  }

  @Override
  public Reply<SpaceUsage> ask(DataNodeService.Iface node, String region) throws TException {
    RegionUsageResp answer = node.regionUsage(region);
    return new Reply<>(
        answer.getStatus(),
        () -> new SpaceUsage(answer.getDevices(), answer.getSeries(), answer.getDiskBytes()));
  }

  public static RegionUsageResp toWire(SpaceUsage usage) {
    return new RegionUsageResp(RegionMessages.OK)
        .setDevices(usage.devices())
        .setSeries(usage.series())
        .setDiskBytes(usage.diskBytes());
  }
}
