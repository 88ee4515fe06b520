package io.sluice.datanode.request;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.HorizonsReq;
import io.sluice.common.rpc.HorizonsResp;
import io.sluice.common.rpc.SeriesHorizonInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.change.HorizonScan;
import io.sluice.storage.change.SeriesHorizon;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.image.RegionImage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.thrift.TException;

/**
 * Asks how far their senders have delivered some series of a region.
 *
 * @param after the position to which {@link SeriesHorizon#advanced} refers
 */
public record HorizonsRequest(List<SeriesKey> series, LogPosition after, TimePrecision precision)
    implements RegionRequest<List<SeriesHorizon>> {
  @Override
  public List<SeriesHorizon> answer(LedRegion leader) throws StatusException {
    RegionImage image = leader.region().image();
    LogPosition since = after.isIn(image.epochs(), image.index()) ? after : LogPosition.START;
    try (RegionView view = leader.region().view()) {
      var scan = new HorizonScan(image, view, leader.reader(), precision, since.index());
      List<SeriesHorizon> horizons = new ArrayList<>();
      for (SeriesKey one : series) {
        horizons.add(scan.of(one));
      }
      return horizons;
    }
  }

  @Override
  public Reply<List<SeriesHorizon>> ask(DataNodeService.Iface node, String region)
      throws TException {
    HorizonsResp answer =
        node.horizons(
            new HorizonsReq(
                region,
                series.stream().map(SeriesKey::device).toList(),
                series.stream().map(SeriesKey::measurement).toList(),
                after.index(),
                after.epoch(),
                precision.code()));
    return new Reply<>(
        answer.getStatus(),
        () -> answer.getSeries().stream().map(HorizonsRequest::fromWire).toList());
  }

  /** Decodes the request of another node. */
  public static HorizonsRequest of(HorizonsReq wire) {
    return new HorizonsRequest(
        IntStream.range(0, wire.getDevicesSize())
            .mapToObj(i -> new SeriesKey(wire.getDevices().get(i), wire.getMeasurements().get(i)))
            .toList(),
        new LogPosition(wire.getAfterIndex(), wire.getAfterEpoch()),
        TimePrecision.ofCode(wire.getPrecision()).orElseThrow());
  }

  /** Encodes the answer for another node. */
  public static HorizonsResp toWire(List<SeriesHorizon> horizons) {
    return new HorizonsResp(RegionMessages.OK)
        .setSeries(
            horizons.stream()
                .map(
                    one ->
                        new SeriesHorizonInfo(
                            one.last(), one.ends(), one.advanced().first(), one.advanced().last()))
                .toList());
  }

  private static SeriesHorizon fromWire(SeriesHorizonInfo wire) {
    return new SeriesHorizon(
        wire.getLast(),
        wire.getEnds(),
        new TimeRange(wire.getAdvancedFirst(), wire.getAdvancedLast()));
  }
}
