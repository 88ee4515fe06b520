package io.sluice.datanode.request;

import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.SeriesQuery;
import io.sluice.common.rpc.SeriesResp;
import io.sluice.storage.point.SeriesInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.thrift.TException;

/**
 * Asks for the series of the devices that one cluster's pipes have written. A leader of version
 * 0.2.0 or earlier returns all series.
 */
public record BroughtSeriesRequest(UUID origin) implements RegionRequest<List<SeriesInfo>> {
  @Override
  public List<SeriesInfo> answer(LedRegion leader) {
    List<SeriesInfo> series = new ArrayList<>();
    leader
        .region()
        .image()
        .schema()
        .forEach(
            (name, device) -> {
              if (device.origins().contains(origin)) {
                device.specs().values().forEach(spec -> series.add(device.info(spec)));
              }
            });
    return series;
  }

  @Override
  public Reply<List<SeriesInfo>> ask(DataNodeService.Iface node, String region) throws TException {
    SeriesResp answer =
        node.findSeries(
            new SeriesQuery(region, List.of("root.**")).setBroughtBy(origin.toString()));
    return new Reply<>(
        answer.getStatus(), () -> answer.getSeries().stream().map(SeriesRequest::series).toList());
  }
}
