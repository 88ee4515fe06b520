package io.sluice.datanode.restore;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.Source;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.request.SyncStateRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.merge.TsFileConverter;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter.Facts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Compares some times of a share with its region, and proposes the points that it lacks. */
final class RestoreAttempt {
  static final TsFileCutter CUTTER = new ChunkCutter(SealOptions.DEFAULT);

  private final ClusterRegions regions;
  private final Share share;
  private final RegionAccess region;
  private final TimeRange times;
  private final PresentPoints existing;
  private final Map<String, TimeRange> unexpired = new HashMap<>();

  /** The definitions in the region that differ from those in the file. */
  private final Map<SeriesKey, SeriesInfo> differing = new HashMap<>();

  /** Contains the points that the region lacks. */
  private TimeRange missing;

  private long proposed;

  /** The devices of a file that belong to one region. */
  record Share(RegionAccess region, SealedFile file, Map<String, List<SeriesInfo>> devices) {}

  RestoreAttempt(ClusterRegions regions, RegionReader reader, Share share, TimeRange times) {
    this.regions = regions;
    this.share = share;
    this.region = share.region();
    this.times = times;
    this.missing = times;
    this.existing = new PresentPoints(region.withExpiredPoints(), reader, share.file());
  }

  TimeRange missing() {
    return missing;
  }

  /** Returns the number of points that were proposed. */
  long proposed() {
    return proposed;
  }

  /** Returns the number of points whose series had a value at their time. */
  long present() {
    return existing.count();
  }

  /** Returns a mismatch also if the times are too many for one comparison. */
  ApplyResult run() throws IOException, StatusException {
    ApplyResult flushed = region.flush().join();
    if (!(flushed instanceof ApplyResult.Applied compared)) {
      return flushed;
    }
    for (Map.Entry<String, List<SeriesInfo>> device : share.devices().entrySet()) {
      TimeRange shown =
          times.intersect(new TimeRange(regions.firstShownTime(device.getKey()), Long.MAX_VALUE));
      unexpired.put(device.getKey(), shown);
      if (!shown.empty() && !existing.compare(pairs(device.getKey(), device.getValue()), shown)) {
        return new ApplyResult.AppliedPositionMismatch(null);
      }
    }
    Path part = share.file().path().resolveSibling(UUID.randomUUID() + ".tsfile");
    Path converted = part.resolveSibling(UUID.randomUUID() + ".tsfile");
    try {
      Optional<Facts> facts = cut(part);
      if (facts.isEmpty()) {
        return compared;
      }
      missing = facts.get().times();
      proposed = facts.get().points();
      return differing.isEmpty()
          ? propose(part, facts.get(), compared.index())
          : propose(converted, convert(part, facts.get(), converted), compared.index());
    } finally {
      Files.deleteIfExists(part);
      Files.deleteIfExists(converted);
    }
  }

  private List<PresentPoints.Pair> pairs(String device, List<SeriesInfo> series)
      throws StatusException {
    Map<SeriesKey, SeriesInfo> defined = new HashMap<>();
    region
        .ask(new SeriesRequest(List.of(PathPattern.parse(device).child("*"))))
        .forEach(one -> defined.put(one.key(), one.with(SeriesProperties.NONE)));
    List<PresentPoints.Pair> pairs = new ArrayList<>();
    for (SeriesInfo stored : series) {
      SeriesInfo here = defined.get(stored.key());
      if (here == null) {
        throw new StatusException(
            StatusCode.PATH_NOT_EXIST, stored.key().path() + " was deleted during the restore.");
      } else if (!ExactConversion.convertible(stored.spec().type(), here.spec().type())) {
        throw RestoredSeries.conflict(
            "%s has the type %s, but %s in the backup"
                .formatted(here.key().path(), here.spec().type(), stored.spec().type()));
      } else if (here.spec().type() != stored.spec().type() || here.aligned() != stored.aligned()) {
        differing.put(here.key(), here);
      }
      pairs.add(new PresentPoints.Pair(stored, here));
    }
    return pairs;
  }

  private Optional<Facts> cut(Path target) throws IOException {
    return CUTTER.cut(
        share.file().path(),
        target,
        unexpired::containsKey,
        Long.MIN_VALUE,
        key -> DeletedRanges.of(existing.of(key)).butOnly(unexpired.get(key.device())).ranges());
  }

  private Facts convert(Path source, Facts facts, Path target) throws IOException, StatusException {
    List<String> misfits = new ArrayList<>();
    Optional<Facts> copy =
        TsFileConverter.convert(
            new FileKey(source, facts.lengthBytes(), facts.crc32c()),
            target,
            key -> Optional.ofNullable(differing.get(key)),
            (key, point) -> {
              if (misfits.isEmpty()) {
                misfits.add(
                    "The type %s of %s cannot represent the value %s at time %d"
                        .formatted(
                            differing.get(key).spec().type(),
                            key.path(),
                            point.value(),
                            point.time()));
              }
            });
    if (!misfits.isEmpty()) {
      throw RestoredSeries.conflict(misfits.get(0));
    }
    return copy.orElseThrow();
  }

  /** The epoch is random, because a region takes a known position for a repeated entry. */
  private ApplyResult propose(Path file, Facts facts, long comparedIndex)
      throws IOException, StatusException {
    Route route = share.file().route();
    Source source =
        route.isHere()
            ? Source.LOAD
            : Source.ofFetch(route.clusters().get(route.clusters().size() - 1));
    String stagedName = "restore-" + file.getFileName();
    region.stage(file, stagedName);
    var entry =
        new LogEntry.LoadFile(
            source,
            route.isHere() ? route : route.beforeLast(),
            region.ask(new SyncStateRequest(source)).applied(),
            new AppliedPosition(
                AppliedPosition.COPY,
                ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE),
                1,
                comparedIndex),
            stagedName,
            facts.lengthBytes(),
            facts.crc32c(),
            CUTTER.series(file),
            facts.times());
    return region.propose(entry).join();
  }
}
