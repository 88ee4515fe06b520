package io.sluice.datanode.pipe.incoming;

import io.sluice.common.continuous.LogPosition;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Holdings;
import io.sluice.common.sync.digest.DigestLimits;
import io.sluice.common.sync.digest.DigestPart;
import io.sluice.common.sync.digest.DigestSpans;
import io.sluice.common.sync.digest.RangeHash;
import io.sluice.common.sync.digest.RowDigest;
import io.sluice.common.sync.digest.RowPage;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.common.time.TimeSet;
import io.sluice.common.ttl.ExpiredPoints;
import io.sluice.common.ttl.ExpiryCutoffs;
import io.sluice.datanode.request.CorruptFilesRequest;
import io.sluice.datanode.request.DigestRequest;
import io.sluice.datanode.request.RemovalHistoryRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.change.RemovalHistory;
import io.sluice.storage.digest.DigestAnswer;
import io.sluice.storage.digest.DigestQuery;
import io.sluice.storage.digest.SpanDigest;
import io.sluice.sync.receiver.port.TargetDigests;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.ToLongFunction;

/**
 * Computes digests of this cluster's data through the leader of each device's region. Expired rows,
 * which queries do not return, and corrupt files with the sender's rows are left out. Thread-safe.
 */
final class CatalogDigests implements TargetDigests {
  private final ClusterRegions regions;
  private final UUID sender;
  private final TimeScale scale;
  private volatile ToLongFunction<String> firstShownTime;

  CatalogDigests(ClusterRegions regions, UUID sender, TimeScale scale) {
    this.scale = scale;
    this.regions = regions;
    this.sender = sender;
    this.firstShownTime = device -> coarseFrom(regions.firstShownTime(device));
  }

  @Override
  public ExpiryCutoffs fixCutoffs(String database) {
    ExpiryCutoffs cutoffs = regions.cutoffs(database);
    firstShownTime = device -> cutoffs.firstShownTime(device, scale.coarse());
    return cutoffs;
  }

  @Override
  public Holdings holdings(String database, String path, long position)
      throws TargetUnavailableException {
    ExpiredPoints expired = ExpiredPoints.NONE;
    List<TimeRange> lost = new ArrayList<>();
    try {
      for (RegionAccess region : regions.regions(database)) {
        RemovalHistory history =
            region.ask(
                new RemovalHistoryRequest(
                    new RemovalHistory.Query(List.of(), LogPosition.START, 0)));
        // Old files do not record what has expired, and only the present TTL can tell.
        if (history.expired().ofAll() != Long.MAX_VALUE) {
          expired = expired.union(history.expired());
        }
        history.drops().forEach(drop -> lost.add(drop.rows()));
        region.ask(new CorruptFilesRequest(sender)).forEach(file -> lost.add(file.times()));
      }
    } catch (StatusException e) {
      throw new TargetUnavailableException("database " + database + ": " + e.getMessage(), e);
    }
    Map<Integer, Long> byDevice = new HashMap<>(expired.byDevice());
    byDevice.replaceAll((device, time) -> coarseFrom(time));
    return new Holdings(
        position,
        regions.cutoffs(database).below(path),
        new ExpiredPoints(coarseFrom(expired.ofAll()), byDevice),
        new TimeSet(lost.stream().map(scale::toCoarse).toList()));
  }

  /** Returns the first of the sender's timestamps that is not before a time of this cluster. */
  private long coarseFrom(long time) {
    return scale.toCoarse(new TimeRange(time, Long.MAX_VALUE)).first();
  }

  @Override
  public List<RangeHash> ranges(List<DigestSpans> parts) throws TargetUnavailableException {
    List<RangeHash> hashes = new ArrayList<>();
    long pointsAtMost = 0;
    for (DigestSpans part : parts) {
      List<TimeRange> spans = unexpired(part.part(), part.spans());
      hashes.addAll(Collections.nCopies(part.spans().size() - spans.size(), RangeHash.NONE));
      if (spans.isEmpty()) {
        continue;
      }
      Optional<DigestAnswer> answer = ask(DigestQuery.asAsked(part.part(), spans));
      if (answer.isEmpty()) {
        spans.forEach(span -> hashes.add(RangeHash.NONE));
        continue;
      }
      for (SpanDigest digest : answer.get().digests()) {
        hashes.add(digest.hash());
        long rows = digest.hash().counted() ? digest.hash().rows() : DigestLimits.ANSWER_POINTS;
        pointsAtMost += rows * part.part().measurements().size();
      }
      if (!answer.get().complete() || pointsAtMost >= DigestLimits.ANSWER_POINTS) {
        break;
      }
    }
    return hashes;
  }

  @Override
  public RowPage rows(DigestPart part, TimeRange span) throws TargetUnavailableException {
    List<TimeRange> spans = unexpired(part, List.of(span));
    Optional<DigestAnswer> answer =
        spans.isEmpty() ? Optional.empty() : ask(DigestQuery.rows(part, spans.get(0)));
    return answer.map(CatalogDigests::page).orElse(new RowPage(List.of(), true));
  }

  /** Removes the expired times from ascending spans, so that only leading spans can vanish. */
  private List<TimeRange> unexpired(DigestPart part, List<TimeRange> spans) {
    long first = firstShownTime.applyAsLong(part.device());
    return spans.stream()
        .filter(span -> span.last() >= first)
        .map(span -> new TimeRange(Math.max(span.first(), first), span.last()))
        .toList();
  }

  private static RowPage page(DigestAnswer answer) {
    List<RowDigest> rows =
        answer.digests().stream()
            .map(digest -> new RowDigest(digest.span().first(), digest.hash().high()))
            .toList();
    return new RowPage(rows, answer.complete());
  }

  /** Empty when no database holds the device. */
  private Optional<DigestAnswer> ask(DigestQuery query) throws TargetUnavailableException {
    try {
      return Optional.of(
          regions
              .regionOf(query.part().device())
              .ask(new DigestRequest(query.withoutCorruptOf(sender).scaled(scale))));
    } catch (StatusException e) {
      if (e.code() == StatusCode.DATABASE_NOT_EXIST) {
        return Optional.empty();
      }
      throw new TargetUnavailableException(query.part().device() + ": " + e.getMessage(), e);
    }
  }
}
