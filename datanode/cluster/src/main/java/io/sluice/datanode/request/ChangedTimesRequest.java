package io.sluice.datanode.request;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.rpc.ChangedTimesReq;
import io.sluice.common.rpc.ChangedTimesResp;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.SeriesChangedTimes;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.change.ChangeScan;
import io.sluice.storage.change.ChangedTimes;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import java.io.IOException;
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
          .read(leader.region().expiredBefore());
    } catch (IOException e) {
      throw new StatusException(StatusCode.INTERNAL_ERROR, FileTrouble.textOf(e), e);
    }
  }

  @Override
  public Reply<ChangedTimes> ask(DataNodeService.Iface node, String region) throws TException {
    List<ChangedTimes.Scan> scans = query.scans();
    ChangedTimesResp answer =
        node.changedTimes(
            new ChangedTimesReq(
                region,
                scans.stream().map(scan -> scan.series().device()).toList(),
                scans.stream().map(scan -> scan.series().measurement()).toList(),
                scans.stream().map(ChangedTimes.Scan::fromMs).toList(),
                query.after().index(),
                query.after().epoch(),
                query.allFromMs(),
                query.lastMs(),
                query.gapMs(),
                query.windowMs()));
    return new Reply<>(answer.getStatus(), () -> fromWire(answer));
  }

  /** Decodes the request of another node. */
  public static ChangedTimesRequest of(ChangedTimesReq wire) {
    List<ChangedTimes.Scan> scans = new ArrayList<>();
    for (int i = 0; i < wire.getDevicesSize(); i++) {
      var series = new SeriesKey(wire.getDevices().get(i), wire.getMeasurements().get(i));
      scans.add(new ChangedTimes.Scan(series, wire.getFromMs().get(i)));
    }
    var after = new LogPosition(wire.getAfterIndex(), wire.getAfterEpoch());
    return new ChangedTimesRequest(
        new ChangedTimes.Query(
            scans,
            after,
            wire.getAllFromMs(),
            wire.getLastMs(),
            wire.getGapMs(),
            wire.getWindowMs()));
  }

  /** Encodes the answer for another node. */
  public static ChangedTimesResp toWire(ChangedTimes changes) {
    return new ChangedTimesResp(RegionMessages.OK)
        .setIndex(changes.position().index())
        .setEpoch(changes.position().epoch())
        .setExpiredBeforeMs(changes.expiredBefore())
        .setSeries(
            changes.series().stream()
                .map(
                    one ->
                        new SeriesChangedTimes(
                            limits(one.written()),
                            limits(one.deleted()),
                            limits(one.gone()),
                            one.local(),
                            one.resumeMs()))
                .toList());
  }

  private static ChangedTimes fromWire(ChangedTimesResp wire) {
    return new ChangedTimes(
        new LogPosition(wire.getIndex(), wire.getEpoch()),
        wire.getExpiredBeforeMs(),
        wire.getSeries().stream()
            .map(
                one ->
                    new ChangedTimes.OfSeries(
                        ranges(one.getWritten()),
                        ranges(one.getDeleted()),
                        ranges(one.getGone()),
                        one.isLocal(),
                        one.getResumeMs()))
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
