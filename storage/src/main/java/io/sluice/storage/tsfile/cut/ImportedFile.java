package io.sluice.storage.tsfile.cut;

import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.NewTsFile;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A new file for a region, made of pages from other programs' TsFiles. It has format version 4, a
 * checksum, no deleted points, and the chunks of each series in time order. Not thread-safe.
 */
public final class ImportedFile implements AutoCloseable {
  private static final String TIME_COLUMN = "";

  private final NewTsFile out;
  private final Map<SeriesKey, SeriesInfo> series = new TreeMap<>();

  /** The last timestamp of each series, and of the time column of each aligned device. */
  private final Map<SeriesKey, Long> lastTimes = new HashMap<>();

  private String openDevice;
  private int chunks;

  /**
   * Consecutive pages of a series.
   *
   * @param pages null for a column of an aligned device that has no points in these rows
   */
  public record Column(SeriesSpec spec, ChunkLayout pages, DeletedRanges deleted) {}

  /**
   * Pages that are added together: one column of a device that is not aligned, or the same rows of
   * the columns of an aligned one.
   *
   * @param times the pages of the time column; null unless the device is aligned
   */
  public record Slice(OpenTsFile file, String device, ChunkLayout times, List<Column> columns) {
    private SeriesKey orderedKey() {
      return new SeriesKey(
          device, times == null ? columns.get(0).spec().measurement() : TIME_COLUMN);
    }

    private List<ChunkLayout.Page> orderedPages() {
      return (times == null ? columns.get(0).pages() : times).pages();
    }
  }

  /** How many points were added, and the smallest of their timestamps. */
  public record Points(long count, long firstTime) {
    static final Points NONE = new Points(0, Long.MAX_VALUE);

    private Points plus(Points other) {
      return new Points(count + other.count, Math.min(firstTime, other.firstTime));
    }
  }

  /** Starts a file, which gets the name {@code target} at {@link #commit}. */
  public ImportedFile(Path target) throws IOException {
    this.out = new NewTsFile(target);
  }

  /** Returns whether the slice is later than everything that this file has of its series. */
  public boolean accepts(Slice slice) {
    Long last = lastTimes.get(slice.orderedKey());
    return last == null || last < slice.orderedPages().get(0).firstTime();
  }

  /** Adds a slice that this file {@link #accepts}. The slice's outer pages must not be empty. */
  public Points add(Slice slice) throws IOException {
    if (!slice.device().equals(openDevice)) {
      out.writer().endChunkGroup();
      out.writer().startChunkGroup(DeviceIds.of(slice.device()));
      openDevice = slice.device();
    }
    List<ChunkLayout.Page> ordered = slice.orderedPages();
    lastTimes.put(slice.orderedKey(), ordered.get(ordered.size() - 1).lastTime());
    chunks += slice.columns().size();

    PageImport pages = new PageImport(slice.file(), out);
    List<long[]> rows = slice.times() == null ? null : pages.times(slice.times());
    Points all = Points.NONE;
    for (Column column : slice.columns()) {
      if (column.pages() == null) {
        out.writeEmptyColumn(column.spec());
        continue;
      }
      Points added = pages.values(column.spec(), column.pages(), rows, column.deleted());
      if (added.count() > 0) {
        SeriesInfo info = new SeriesInfo(slice.device(), rows != null, column.spec());
        series.putIfAbsent(info.key(), info);
        all = all.plus(added);
      }
    }
    return all;
  }

  /** Returns the series that have points, by key. */
  public List<SeriesInfo> series() {
    return List.copyOf(series.values());
  }

  /** Returns the number of chunks, whose index entries stay in memory until the file ends. */
  public int chunks() {
    return chunks;
  }

  /** Returns the bytes written so far. */
  public long lengthBytes() throws IOException {
    return out.writer().getPos();
  }

  /** Ends the file without syncing it, because staging does that. */
  public SealedFileWriter.Facts commit() throws IOException {
    out.writer().endChunkGroup();
    return out.commitWithoutSync();
  }

  /** Deletes the file unless it was committed. */
  @Override
  public void close() throws IOException {
    out.close();
  }
}
