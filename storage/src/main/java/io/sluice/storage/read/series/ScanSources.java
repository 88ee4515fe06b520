package io.sluice.storage.read.series;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.thread.Cancellation;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.rollup.Bucket;
import io.sluice.storage.rollup.BucketCoder;
import io.sluice.storage.rollup.SeriesRollups;
import io.sluice.storage.tsfile.read.ChunkSpan;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.PageScan;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;

/**
 * The memtables and files that may hold points for one request. A series opens a file only when its
 * scan reaches the times of that file. Not thread-safe.
 */
public final class ScanSources {
  /** Looking into this many files is cheaper than finding out which of them have a series. */
  private static final int FEW_FILES = 16;

  private final RegionView view;
  private final SealedFileReader reader;
  private final FileKnowledge knowledge;
  private final FileList files;
  private final List<RegionView.Memory> memory;
  private final ScanOrder order;
  private final Reservation reserved;
  private TimeRange times;
  private DeletedRanges outside;

  /** The positions of the files that overlap the times, by their first key. */
  private int[] candidates;

  /** The device that was asked for last, or null. */
  private DeviceFiles device;

  /** Remembers which candidates are known to lack a device. */
  private record DeviceFiles(String path, Predicate<FileKey> mayHold, BitSet lacking) {}

  /** Creates the sources, whose points are counted in {@code reserved}. */
  public ScanSources(
      RegionView view,
      SealedFileReader reader,
      FileKnowledge knowledge,
      TimeRange times,
      ScanOrder order,
      Reservation reserved) {
    this.reserved = reserved;
    this.view = view;
    this.reader = reader;
    this.knowledge = knowledge;
    this.files = knowledge.filesOf(view, times);
    this.memory =
        view.memory().stream().sorted(Comparator.comparingLong(RegionView.Memory::end)).toList();
    this.order = order;
    this.times = times;
    this.outside = DeletedRanges.NONE.butOnly(times);
    this.candidates = files.within(times, order);
  }

  /**
   * Limits the scan to a part of its times. Series that were opened before must not be read any
   * more.
   */
  public void narrow(TimeRange part) {
    times = part;
    outside = DeletedRanges.NONE.butOnly(part);
    candidates = files.overlapping(candidates, part);
    device = null;
  }

  /** Returns the key at which the scan has passed so many files and reaches another. */
  public long keyAfterFiles(long count) {
    return count < candidates.length ? boundOf(candidates[(int) count]) : Long.MAX_VALUE;
  }

  public boolean hasManyFiles() {
    return candidates.length > FEW_FILES;
  }

  /** Returns the width of the finest buckets of rollups. */
  public long bucketTicks() {
    return knowledge.rollups().widths().get(0);
  }

  /** Prepares to find the first point of series. */
  public FirstPoints firstPoints() {
    return new FirstPoints(
        this, files, view.directory().orElse(null), knowledge.searches(), times, order);
  }

  /**
   * Merges the points of a series for a caller that uses at most {@code pointsWanted} at a time.
   */
  public MergedSeries merged(SeriesKey series, TSDataType type, int pointsWanted) {
    var own = new OfSeries(series, type);
    return own.merge(pointsWanted, own::inFile);
  }

  /**
   * Merges an ascending scan for {@link MergedSeries#nextStatistics}. The points of a run are valid
   * until the next call.
   *
   * @param querySeries the number of series that share the cache of pages in this query
   * @param needsRollup whether the rollup of a file with these times is worth reading
   */
  public MergedSeries summarized(
      SeriesKey series,
      TSDataType type,
      int querySeries,
      Bucket.Detail needed,
      Predicate<TimeRange> needsRollup) {
    var own = new OfSeries(series, type);
    PageScan scan = reader.scan(querySeries);
    return own.merge(
        Integer.MAX_VALUE, candidate -> own.summarizedIn(candidate, scan, needed, needsRollup));
  }

  int candidateCount() {
    return candidates.length;
  }

  int positionOf(int candidate) {
    return candidates[candidate];
  }

  /** Returns a lower bound for the keys that the scan finds in a file. */
  long boundOf(int position) {
    return Math.max(order.firstKey(files.files().get(position).times()), order.firstKey(times));
  }

  /**
   * Ranks leave room between two files, because a file can be newer than a memtable that is being
   * flushed.
   */
  static long rankOf(int position) {
    return (position + 1L) << Integer.SIZE;
  }

  private static FileKey keyOf(SealedFile file) {
    return new FileKey(file.path(), file.lengthBytes(), file.crc32c());
  }

  private DeviceFiles filesOf(String path) {
    if (device == null || !device.path().equals(path)) {
      device =
          new DeviceFiles(path, hasManyFiles() ? reader.mayHold(path) : file -> true, new BitSet());
    }
    return device;
  }

  private interface Opener {
    Optional<SeriesSource> open(int candidate) throws StatusException;
  }

  /** Creates the sources of one series. */
  final class OfSeries implements AutoCloseable {
    private final SeriesKey series;
    private final TSDataType type;
    private final List<RegionView.Hidden> deletions;
    private final Reservation points = reserved.part();
    private final Reservation segments = points.part();

    // These are null until a file is needed.
    private DeviceFiles deviceFiles;
    private SeriesRollups rollups;

    /**
     * Accepts the chunks that can belong to the series as it is now. A deletion that an old version
     * stored with a limited range can leave chunks of an earlier series with another type.
     */
    private Predicate<ChunkSpan> current;

    OfSeries(SeriesKey series, TSDataType type) {
      this.series = series;
      this.type = type;
      this.deletions = view.hidden(series);
    }

    List<RegionView.Hidden> deletions() {
      return deletions;
    }

    List<SeriesSource> inMemory() {
      List<SeriesSource> sources = new ArrayList<>();
      for (int i = 0; i < memory.size(); i++) {
        RegionView.Memory table = memory.get(i);
        if (table.holds(series.device())) {
          long rank = rankOf(files.countUpTo(table.end()) - 1) + 1 + i;
          sources.add(
              new MemorySource(
                  rank,
                  order.firstKey(times),
                  table,
                  series,
                  type,
                  hidden(table.end(), table.route(), times),
                  order,
                  points.part()));
        }
      }
      return sources;
    }

    /** Returns the first candidate from this one on that may have the device, or their number. */
    int nextCandidate(int from) {
      if (deviceFiles == null) {
        deviceFiles = filesOf(series.device());
        rollups = knowledge.rollups().of(view, series);
        boolean remnants = RegionView.Hidden.leaveRemnants(deletions);
        current = chunk -> !remnants || chunk.type() == type;
      }
      return deviceFiles.lacking().nextClearBit(from);
    }

    /**
     * Returns the source for a result of {@link #nextCandidate}, unless it is known to have no
     * point.
     */
    Optional<SeriesSource> inFile(int candidate) throws StatusException {
      return hiddenIn(candidate).map(hidden -> stored(candidates[candidate], hidden));
    }

    private Optional<SeriesSource> summarizedIn(
        int candidate, PageScan scan, Bucket.Detail needed, Predicate<TimeRange> needsRollup)
        throws StatusException {
      int position = candidates[candidate];
      SealedFile file = files.files().get(position);
      DeletedRanges hidden = hiddenIn(candidate).orElse(null);
      if (hidden == null) {
        return Optional.empty();
      }
      BucketCoder.Decoder buckets =
          needsRollup.test(file.times()) ? rollups.bucketsOf(file, needed).orElse(null) : null;
      segments.resize(rollups.loadedBytes());
      return Optional.of(
          buckets == null || buckets.type() != type
              ? stored(position, hidden).readingThrough(scan)
              : new RolledUpSource(
                  rankOf(position),
                  boundOf(position),
                  buckets,
                  hidden,
                  part -> stored(position, hidden.butOnly(part)).readingThrough(scan)));
    }

    private FileSource stored(int position, DeletedRanges hidden) {
      return new FileSource(
          rankOf(position),
          boundOf(position),
          reader,
          keyOf(files.files().get(position)),
          series,
          type,
          hidden,
          current,
          order,
          () -> view.seriesCount(series.device()),
          points.part());
    }

    /** Returns the hidden times of a file, or nothing if it cannot have a visible point. */
    private Optional<DeletedRanges> hiddenIn(int candidate) throws StatusException {
      SealedFile file = files.files().get(candidates[candidate]);
      if (hasManyFiles() && rollups.isAbsentFrom(file)) {
        return Optional.empty();
      }
      if (!deviceFiles.mayHold().test(keyOf(file))) {
        deviceFiles.lacking().set(candidate);
        return Optional.empty();
      }
      Cancellation.check();
      DeletedRanges hidden = hidden(file.end(), file.route(), file.times());
      return hidden.cover(file.times()) ? Optional.empty() : Optional.of(hidden);
    }

    private DeletedRanges hidden(long end, Route route, TimeRange stored) {
      List<TimeRange> ranges = new ArrayList<>();
      for (RegionView.Hidden deletion : deletions) {
        if (deletion.range().overlaps(stored) && deletion.hides(end, route)) {
          ranges.add(deletion.range());
        }
      }
      return ranges.isEmpty() ? outside : DeletedRanges.of(ranges).butOnly(times);
    }

    /** Releases the memory of all sources. */
    @Override
    public void close() {
      points.close();
    }

    private MergedSeries merge(int pointsWanted, Opener opener) {
      var merged = new MergedSeries(type, pointsWanted, points);
      inMemory().forEach(merged::add);
      merged.add(new UnopenedFiles(merged, opener));
      return merged;
    }

    /**
     * Stands for the files that a merge has not reached. Refining it adds the next one to the
     * merge.
     */
    private final class UnopenedFiles extends SeriesSource {
      private final MergedSeries merged;
      private final Opener opener;

      /** -1 until the merge begins. */
      private int next = -1;

      UnopenedFiles(MergedSeries merged, Opener opener) {
        super(0, Long.MIN_VALUE);
        this.merged = merged;
        this.opener = opener;
      }

      @Override
      boolean refine() throws StatusException {
        if (next < 0) {
          Cancellation.check();
        } else {
          opener.open(next).ifPresent(merged::add);
        }
        next = nextCandidate(next + 1);
        return hasMore();
      }

      @Override
      boolean hasMore() {
        raiseBound(keyAfterFiles(next));
        return next < candidates.length;
      }

      @Override
      boolean isLocated() {
        return false;
      }
    }
  }
}
