package io.sluice.datanode.restore;

import io.sluice.common.backup.BackupReader;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.thread.Backoff;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.restore.RestoreAttempt.Share;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.MergingRegionReader;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.read.DescendingPoints;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Adds the points of files to the regions, except where a series has a value. The leader rejects a
 * file if a write has reached its times since the comparison. The file is then divided by time, so
 * that a client or a pipe that keeps writing holds up only the points at its own timestamps.
 */
final class RestoredPoints implements AutoCloseable {
  private static final ReadCacheOptions CACHES =
      new ReadCacheOptions(4 << 20, 2 << 20, 4 << 20, 4, true);

  /** The limit for a single timestamp, and for a region that is unavailable. */
  private static final long RETRY_MS_MAX = 120_000;

  private static final long PAUSE_MS_MAX = 2_000;

  private final ClusterRegions regions;
  private final RestoredStates states;
  private final BackupReader.Waiting<StatusException> progress;
  private final SealedFileReader files = new SealedFileReader(CACHES);
  private final RegionReader reader = new MergingRegionReader(files, ReadOptions.DEFAULT);

  private long stored;
  private long present;
  private long expired;

  RestoredPoints(
      ClusterRegions regions,
      RestoredStates states,
      BackupReader.Waiting<StatusException> progress) {
    this.regions = regions;
    this.states = states;
    this.progress = progress;
  }

  long stored() {
    return stored;
  }

  /** Returns the number of points whose series had a value at their time. */
  long present() {
    return present;
  }

  /** Returns the number of points that a TTL of this cluster would hide. */
  long expired() {
    return expired;
  }

  /** Adds the missing points durably, and deletes the file. */
  void add(FileKey key, Route route) throws IOException, StatusException {
    // The copies get new checksums.
    key.check();
    TsFileCutter.Contents contents = RestoreAttempt.CUTTER.contents(key.path());
    var file =
        new SealedFile(0, 1, key.path(), key.lengthBytes(), key.crc32c(), contents.times(), route);
    Map<UUID, Share> shares = new LinkedHashMap<>();
    for (SeriesInfo series : contents.series()) {
      RegionAccess region = regions.regionOf(series.device());
      shares
          .computeIfAbsent(region.id(), id -> new Share(region, file, new LinkedHashMap<>()))
          .devices()
          .computeIfAbsent(series.device(), device -> new ArrayList<>())
          .add(series);
    }
    try (OpenTsFile open = OpenTsFile.open(key.path())) {
      states.read(new DescendingPoints(open, series -> List.of()), file.times());
    }
    long before = stored + present;
    for (Share share : shares.values()) {
      add(share, file.times());
    }
    expired += contents.points() - (stored + present - before);
    files.forget(key.path());
    Files.delete(key.path());
  }

  private void add(Share share, TimeRange times) throws IOException, StatusException {
    Backoff retries = Backoff.within(MonotonicClock.SYSTEM, RETRY_MS_MAX, PAUSE_MS_MAX);
    while (true) {
      progress.run();
      var attempt = new RestoreAttempt(regions, reader, share, times);
      ApplyResult result = attempt.run();
      TimeRange missing = attempt.missing();
      if (!(result instanceof ApplyResult.AppliedPositionMismatch)) {
        if (!isPassing(result) || retries.expired()) {
          RestoredSeries.requireApplied(result);
          stored += attempt.proposed();
          present += attempt.present();
          return;
        }
      } else if (missing.first() < missing.last()) {
        long middle = missing.first() + ((missing.last() - missing.first()) >>> 1);
        add(share, new TimeRange(times.first(), middle));
        add(share, new TimeRange(middle + 1, times.last()));
        return;
      } else if (retries.expired()) {
        throw new StatusException(
            StatusCode.WRITE_REJECTED,
            "Clients keep writing to the restored series at time "
                + missing.first()
                + ". Pause them, and repeat the statement.");
      }
      retries.pause(e -> new InterruptedIOException("The statement was stopped."));
    }
  }

  private static boolean isPassing(ApplyResult result) {
    return result instanceof ApplyResult.Unavailable unavailable
        && unavailable.code() != StatusCode.READ_ONLY
        && unavailable.code() != StatusCode.SERIES_LIMIT;
  }

  @Override
  public void close() {
    files.close();
  }
}
