package io.sluice.storage.upkeep;

import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.series.SeriesSegments;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.read.ChunkPages;
import io.sluice.storage.tsfile.read.ChunkSpan;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.read.PageScan;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.IDeviceID;

/** Reads a TsFile, and computes the segments among which its rollup can choose. */
final class FileSegments {
  /** A series can have this many times its share, if others leave room. */
  static final int SHARES_MAX = 4;

  /** A series is not decoded if it has less room than a single bucket needs. */
  private static final int SEGMENT_BYTES_MIN = 12;

  private static final long SEGMENT_BYTES_MAX = 4 << 20;

  /** More than the heap for a series with one chunk in a cached index. */
  private static final long CHUNK_BYTES = 512;

  private FileSegments() {}

  /**
   * A series that has points in the file.
   *
   * @param shareBytes its part of the room. Half of that is divided by points and half by series,
   *     so that rare values also get buckets.
   * @param segments by ascending width of their buckets
   */
  record Series(SeriesKey key, long points, double shareBytes, List<byte[]> segments) {
    /** Returns the finest segment that needs at most so many shares, or null. */
    byte[] finestWithin(double shares) {
      return segments.stream()
          .filter(segment -> segment.length <= shares * shareBytes)
          .findFirst()
          .orElse(null);
    }
  }

  private record Listed(SeriesKey key, TSDataType type, long points, int chunks) {}

  /** Returns every series of a file. Throws if it is corrupt or has more than {@code seriesMax}. */
  static List<Series> read(SealedFile file, List<Long> widths, double roomBytes, int seriesMax)
      throws IOException, StatusException {
    var key = new FileKey(file.path(), file.lengthBytes(), file.crc32c());
    List<Listed> listed = list(key, seriesMax);
    double points = (double) listed.stream().mapToLong(Listed::points).sum();
    List<Series> all = new ArrayList<>();
    try (var reader = new SealedFileReader(cachesFor(listed))) {
      for (Listed series : listed) {
        double share = roomBytes * ((double) series.points() / points + 1.0 / listed.size()) / 2;
        long bytesMax = Math.min(SEGMENT_BYTES_MAX, (long) (SHARES_MAX * share));
        all.add(
            new Series(
                series.key(),
                series.points(),
                share,
                bytesMax < SEGMENT_BYTES_MIN
                    ? List.of()
                    : summarize(
                        reader, key, series, new SeriesSegments(series.type(), widths, bytesMax))));
      }
    }
    return all;
  }

  /** The index of the largest device must fit, or it would be read again for each of its series. */
  private static ReadCacheOptions cachesFor(List<Listed> listed) {
    long chunks =
        listed.stream()
            .collect(
                Collectors.groupingBy(
                    series -> series.key().device(), Collectors.summingLong(Listed::chunks)))
            .values()
            .stream()
            .reduce(0L, Math::max);
    return new ReadCacheOptions((1 << 20) + chunks * CHUNK_BYTES, 256 << 10, 1 << 20, 1, true);
  }

  private static List<Listed> list(FileKey key, int seriesMax) throws IOException {
    List<Listed> listed = new ArrayList<>();
    try (OpenTsFile file = OpenTsFile.open(key.path())) {
      file.verifyReads(key);
      for (IDeviceID device : file.devices()) {
        String path = DeviceIds.pathOf(device);
        for (DeviceIndex.Series series : DeviceIndex.read(file, device).series()) {
          long points =
              series.chunks().stream().mapToLong(chunk -> chunk.getStatistics().getCount()).sum();
          if (points > 0) {
            listed.add(
                new Listed(
                    new SeriesKey(path, series.measurement()),
                    series.type(),
                    points,
                    series.chunks().size()));
          }
        }
        if (listed.size() > seriesMax) {
          throw new IOException(
              "it has more than the " + seriesMax + " series that this heap allows");
        }
      }
    }
    return listed;
  }

  private static List<byte[]> summarize(
      SealedFileReader reader, FileKey file, Listed series, SeriesSegments segments)
      throws StatusException {
    PageScan scan = reader.scan(Integer.MAX_VALUE);
    for (ChunkSpan chunk : reader.chunks(file, series.key())) {
      ChunkPages pages = reader.pages(chunk);
      for (int page = 0; page < pages.count(); page++) {
        segments.add(scan.read(pages, page));
      }
    }
    return segments.finish();
  }
}
