package io.sluice.datanode.request;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.file.FileTrouble;
import io.sluice.common.path.StoredPatterns;
import io.sluice.common.rpc.DataNodeService;
import io.sluice.common.rpc.DeletionEffectInfo;
import io.sluice.common.rpc.DeletionEntryInfo;
import io.sluice.common.rpc.RemovalHistoryReq;
import io.sluice.common.rpc.RemovalHistoryResp;
import io.sluice.common.rpc.SeriesDeletions;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.storage.change.RemovalHistory;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.DeletionEffect;
import io.sluice.storage.region.image.RegionImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.thrift.TException;

/** Asks for a region's log position, and how some of its series have lost rows. */
public record RemovalHistoryRequest(RemovalHistory.Query query)
    implements RegionRequest<RemovalHistory> {
  /** Asks only for the position, from which a later {@link ChangedTimesRequest} can continue. */
  public static final RemovalHistoryRequest POSITION =
      new RemovalHistoryRequest(new RemovalHistory.Query(List.of(), LogPosition.START, 0));

  @Override
  public RemovalHistory answer(LedRegion leader) throws StatusException {
    RegionImage image = leader.region().image();
    if (equals(POSITION)) {
      leader.region().recentWrites().beginPeriod(image.index());
    }
    try {
      return RemovalHistory.of(image, leader.region().expiredPoints(), query);
    } catch (IOException e) {
      throw new StatusException(StatusCode.INTERNAL_ERROR, FileTrouble.textOf(e), e);
    }
  }

  @Override
  public Reply<RemovalHistory> ask(DataNodeService.Iface node, String region) throws TException {
    RemovalHistoryResp answer =
        node.removalHistory(
            new RemovalHistoryReq(
                    region,
                    StoredPatterns.writeWidened(query.patterns()),
                    query.after().index(),
                    query.after().epoch(),
                    query.knownDeletion())
                .setExactPatterns(StoredPatterns.write(query.patterns())));
    return new Reply<>(answer.getStatus(), () -> fromWire(answer));
  }

  /** Decodes the request of another node. */
  public static RemovalHistoryRequest of(RemovalHistoryReq wire) {
    return new RemovalHistoryRequest(
        new RemovalHistory.Query(
            StoredPatterns.read(
                wire.isSetExactPatterns() ? wire.getExactPatterns() : wire.getPatterns()),
            new LogPosition(wire.getAfterIndex(), wire.getAfterEpoch()),
            wire.getKnownDeletion()));
  }

  /** Encodes the answer for another node. */
  public static RemovalHistoryResp toWire(RemovalHistory history) {
    Map<List<RemovalHistory.Entry>, SeriesDeletions> groups = new HashMap<>();
    history
        .deletions()
        .forEach(
            (series, entries) ->
                groups
                    .computeIfAbsent(entries, RemovalHistoryRequest::emptyGroup)
                    .getMeasurementsByDevice()
                    .computeIfAbsent(series.device(), absent -> new ArrayList<>())
                    .add(series.measurement()));
    return new RemovalHistoryResp(RegionMessages.OK)
        .setIndex(history.position().index())
        .setEpoch(history.position().epoch())
        .setLastDeletion(history.lastDeletion())
        .setExpiredBefore(history.expired().ofAll())
        .setExpiredByDevice(history.expired().byDevice())
        .setDrops(history.drops().stream().map(RemovalHistoryRequest::info).toList())
        .setDeletions(List.copyOf(groups.values()));
  }

  private static SeriesDeletions emptyGroup(List<RemovalHistory.Entry> entries) {
    return new SeriesDeletions(
        new HashMap<>(),
        entries.stream()
            .map(
                one ->
                    new DeletionEntryInfo(
                        one.index(), one.isNew(), one.series(), info(one.effect())))
            .toList());
  }

  private static DeletionEffectInfo info(DeletionEffect effect) {
    return new DeletionEffectInfo(
        effect.kind().code(), effect.rows().first(), effect.rows().last(), effect.atMs());
  }

  private static RemovalHistory fromWire(RemovalHistoryResp wire) {
    Map<SeriesKey, List<RemovalHistory.Entry>> deletions = new HashMap<>();
    for (SeriesDeletions group : wire.getDeletions()) {
      List<RemovalHistory.Entry> entries =
          group.getEntries().stream()
              .map(
                  one ->
                      new RemovalHistory.Entry(
                          one.getIndex(), one.isFresh(), one.isSeries(), effect(one.getEffect())))
              .toList();
      group
          .getMeasurementsByDevice()
          .forEach(
              (device, names) ->
                  names.forEach(name -> deletions.put(new SeriesKey(device, name), entries)));
    }
    return new RemovalHistory(
        new LogPosition(wire.getIndex(), wire.getEpoch()),
        wire.getLastDeletion(),
        new ExpiredPoints(wire.getExpiredBefore(), wire.getExpiredByDevice()),
        wire.getDrops().stream().map(RemovalHistoryRequest::effect).toList(),
        deletions);
  }

  private static DeletionEffect effect(DeletionEffectInfo wire) {
    return new DeletionEffect(
        DeletionEffect.Kind.ofCode(wire.getKind()),
        new TimeRange(wire.getFirstRow(), wire.getLastRow()),
        wire.getAtMs());
  }
}
