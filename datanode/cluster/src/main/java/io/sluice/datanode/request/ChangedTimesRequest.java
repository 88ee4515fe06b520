package io.sluice.datanode.request;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.SeriesWrittenTimes;
import io.sluice.common.rpc.WrittenTimesReq;
import io.sluice.common.rpc.WrittenTimesResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeSet;
import io.sluice.storage.change.ChangeScan;
import io.sluice.storage.change.ChangedTimes;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.thrift.TException;

/** Asks at which times some series of a region have changed. */
public record ChangedTimesRequest(ChangedTimes.Query query) implements RegionRequest<ChangedTimes> {
  @Override
  public ChangedTimes answer(LedRegion leader) throws StatusException {
    try (RegionView view = leader.region().view()) {
      return new ChangeScan(view, leader.region().image(), leader.reader(), query)
          .read(leader.region().recentWrites());
    }
  }

  @Override
  public Reply<ChangedTimes> ask(DataNodeService.Iface node, String region) throws TException {
    List<ChangedTimes.Scan> scans = query.scans();
    WrittenTimesResp answer =
        node.writtenTimes(
            new WrittenTimesReq(
                region,
                scans.stream().map(scan -> scan.series().device()).toList(),
                scans.stream().map(scan -> scan.series().measurement()).toList(),
                scans.stream().map(ChangedTimes.Scan::from).toList(),
                query.after().index(),
                query.after().epoch(),
                query.allFrom(),
                query.lastTime(),
                query.gap(),
                query.pointsMax()));
    return new Reply<>(answer.getStatus(), () -> fromWire(answer));
  }

  /** Decodes the request of another node. */
  public static ChangedTimesRequest of(WrittenTimesReq wire) {
    List<ChangedTimes.Scan> scans = new ArrayList<>();
    for (int i = 0; i < wire.getDevicesSize(); i++) {
      var series = new SeriesKey(wire.getDevices().get(i), wire.getMeasurements().get(i));
      scans.add(new ChangedTimes.Scan(series, wire.getFirstTimes().get(i)));
    }
    var after = new LogPosition(wire.getAfterIndex(), wire.getAfterEpoch());
    return new ChangedTimesRequest(
        new ChangedTimes.Query(
            scans,
            after,
            wire.getAllFrom(),
            wire.getLastTime(),
            wire.getGap(),
            wire.getPointsMax()));
  }

  /** Encodes the answer for another node. */
  public static WrittenTimesResp toWire(ChangedTimes changes) {
    return new WrittenTimesResp(RegionMessages.OK)
        .setRecorded(changes.recorded())
        .setSeries(
            changes.series().stream()
                .map(
                    one ->
                        new SeriesWrittenTimes(
                            limits(one.written().ranges()), one.local(), one.resumeAt()))
                .toList());
  }

  private static ChangedTimes fromWire(WrittenTimesResp wire) {
    return new ChangedTimes(
        wire.isRecorded(),
        wire.getSeries().stream()
            .map(
                one ->
                    new ChangedTimes.OfSeries(
                        new TimeSet(ranges(one.getWritten())), one.isLocal(), one.getResumeAt()))
            .toList());
  }

  private static List<Long> limits(List<TimeRange> ranges) {
    return ranges.stream().flatMap(range -> Stream.of(range.first(), range.last())).toList();
  }

  private static List<TimeRange> ranges(List<Long> limits) {
    return IntStream.range(0, limits.size() / 2)
        .mapToObj(i -> new TimeRange(limits.get(2 * i), limits.get(2 * i + 1)))
        .toList();
  }
}
