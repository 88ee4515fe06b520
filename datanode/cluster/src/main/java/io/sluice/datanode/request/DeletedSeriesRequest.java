package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.SeriesQuery;
import io.sluice.common.rpc.SeriesResp;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.thrift.TException;

/**
 * Asks for the series that were deleted from a region and not created again, ordered by key. A
 * leader of version 0.2.0 or earlier returns none.
 */
public record DeletedSeriesRequest() implements RegionRequest<List<SeriesKey>> {
  @Override
  public List<SeriesKey> answer(LedRegion leader) {
    RegionImage image = leader.region().image();
    List<SeriesKey> deleted = new ArrayList<>();
    image
        .hidden()
        .forEach(
            (key, tombstones) -> {
              if (image.series(key).isEmpty()) {
                deleted.add(key);
              }
            });
    return deleted;
  }

  @Override
  public Reply<List<SeriesKey>> ask(DataNodeService.Iface node, String region) throws TException {
    SeriesResp answer = node.findSeries(new SeriesQuery(region, List.of()).setDeleted(true));
    return new Reply<>(answer.getStatus(), () -> fromWire(answer));
  }

  /** Encodes the answer for another node. */
  public static SeriesResp toWire(List<SeriesKey> deleted) {
    Map<String, List<String>> byDevice = new HashMap<>();
    for (SeriesKey key : deleted) {
      byDevice.computeIfAbsent(key.device(), device -> new ArrayList<>()).add(key.measurement());
    }
    return new SeriesResp(RegionMessages.OK).setDeleted(byDevice);
  }

  private static List<SeriesKey> fromWire(SeriesResp answer) {
    if (!answer.isSetDeleted()) {
      return List.of();
    }
    return answer.getDeleted().entrySet().stream()
        .flatMap(
            device -> device.getValue().stream().map(name -> new SeriesKey(device.getKey(), name)))
        .sorted()
        .toList();
  }
}
