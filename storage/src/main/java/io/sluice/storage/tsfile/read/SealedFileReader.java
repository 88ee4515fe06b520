package io.sluice.storage.tsfile.read;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Weigher;
import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.DeviceIds;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/**
 * Reads sealed files through caches, each bounded by bytes: index entries by device, positions of
 * pages by chunk, decoded pages. Bytes are compared with a checksum before they are interpreted,
 * since the library allocates whatever lengths it reads. For an unreadable or corrupt file a {@link
 * StatusException} names it. Thread-safe.
 */
public final class SealedFileReader implements AutoCloseable {
  private static final int READ_ATTEMPTS_MAX = 100;

  private static final int ENTRY_BYTES = 96;
  private static final int PAGE_ENTRY_BYTES = 152;
  private static final int CHUNK_ENTRY_BYTES = 208;
  private static final int SLICE_ENTRY_BYTES = 64;

  /** The library's objects for a series in the index of a file. */
  private static final int PARSED_SERIES_BYTES = 400;

  /**
   * Slices of a wide device that are cached when its index is read, so that reading its series in
   * order does not read the index again for each slice.
   */
  private static final int SLICES_AHEAD = 4;

  /** Cached slices, a few megabytes. */
  private static final int SLICES_MAX = 32;

  private final OpenFiles files;
  private final long pageBytesMax;
  private final KnownDevices devices = new KnownDevices();
  private volatile Consumer<Path> damage = path -> {};
  private final Cache<DeviceOfFile, DeviceChunks> indexes;

  /**
   * Slices of wide devices, the least recently used first. A cache by frequency would reject them,
   * since they are used one after another.
   */
  private final Map<DeviceOfFile, DeviceChunks> slices =
      Collections.synchronizedMap(
          new LinkedHashMap<>(2 * SLICES_MAX, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<DeviceOfFile, DeviceChunks> eldest) {
              return size() > SLICES_MAX;
            }
          });

  private final Cache<OffsetInFile, ChunkLayout> layouts;
  private final Cache<OffsetInFile, PointBatch> pages;

  /**
   * @param slice the first measurement of a slice of a wide device; empty for the device
   */
  private record DeviceOfFile(FileKey file, String device, String slice) {
    // The generated methods of a record are slow until they are fully compiled.
    @Override
    public boolean equals(Object other) {
      return other instanceof DeviceOfFile key
          && file.equals(key.file)
          && device.equals(key.device)
          && slice.equals(key.slice);
    }

    @Override
    public int hashCode() {
      return 31 * (31 * file.hashCode() + slice.hashCode()) + device.hashCode();
    }
  }

  private record OffsetInFile(FileKey file, long offset) {}

  interface Attempt<T> {
    T run() throws IOException;
  }

  public SealedFileReader(ReadCacheOptions options) {
    files = new OpenFiles(options.openFilesMax(), options.verify(), OpenFiles.IDLE_MAX);
    indexes =
        cache(
            options.indexBytesMax(),
            (key, value) -> {
              int bytes = ENTRY_BYTES + 2 * key.device().length();
              bytes += value.slices().size() * SLICE_ENTRY_BYTES;
              for (Map.Entry<String, List<ChunkSpan>> series : value.series().entrySet()) {
                bytes +=
                    ENTRY_BYTES
                        + series.getKey().length()
                        + series.getValue().size() * CHUNK_ENTRY_BYTES;
              }
              return bytes;
            });
    layouts =
        cache(
            options.layoutBytesMax(),
            (key, value) -> 2 * ENTRY_BYTES + value.pages().size() * PAGE_ENTRY_BYTES);
    pageBytesMax = options.pageBytesMax();
    pages = cache(pageBytesMax, (key, value) -> bytesOf(value));
  }

  /** Starts to read one of so many series, which share half of the cache of pages. */
  public PageScan scan(int querySeries) {
    return new PageScan(this, pageBytesMax / 2 / (Long.BYTES + Double.BYTES) / querySeries);
  }

  private static <K, V> Cache<K, V> cache(long bytesMax, Weigher<K, V> weigher) {
    return Caffeine.newBuilder()
        .maximumWeight(bytesMax)
        .weigher(weigher)
        .executor(Runnable::run)
        .recordStats()
        .build();
  }

  private static int bytesOf(PointBatch points) {
    int bytes = ENTRY_BYTES + points.count() * Long.BYTES;
    if (points.values() instanceof Binary[] binaries) {
      for (int i = 0; i < points.count(); i++) {
        bytes += PointBatch.BINARY_BYTES + binaries[i].getLength();
      }
      return bytes;
    }
    return switch (points.type()) {
      case BOOLEAN -> bytes + points.count();
      case INT32, DATE, FLOAT -> bytes + points.count() * Integer.BYTES;
      default -> bytes + points.count() * Long.BYTES;
    };
  }

  /**
   * The chunks of a series in a file, by ascending time; empty when it has none.
   *
   * @throws StatusException when the file cannot be read or is corrupt
   */
  public List<ChunkSpan> chunks(FileKey file, SeriesKey series) throws StatusException {
    return chunks(file, series, () -> 0);
  }

  /**
   * Like {@link #chunks(FileKey, SeriesKey)}, for a query. The index of the whole device may have
   * to be read, for which this reserves memory.
   *
   * @param deviceSeries returns the number of series that the device has
   */
  public List<ChunkSpan> chunks(FileKey file, SeriesKey series, IntSupplier deviceSeries)
      throws StatusException {
    DeviceChunks device = indexes.getIfPresent(new DeviceOfFile(file, series.device(), ""));
    if (device != null && !device.slices().isEmpty()) {
      String slice = device.sliceOf(series.measurement());
      device = slices.get(new DeviceOfFile(file, series.device(), slice));
    }
    if (device == null) {
      try (Reservation parsing = Reservation.open()) {
        // The entries hold texts, which exist twice while they are parsed.
        long entryBytes = load(file, open -> open.seriesBytes(DeviceIds.of(series.device())));
        parsing.add((long) PARSED_SERIES_BYTES * deviceSeries.getAsInt() + 2 * entryBytes);
        device = load(file, open -> readIndex(open, file, series));
      }
    }
    return device.series().getOrDefault(series.measurement(), List.of());
  }

  /** Returns a test that fails for files that are known to lack the device. It reads nothing. */
  public Predicate<FileKey> mayHold(String device) {
    return devices.mayHold(device);
  }

  /** Reads and caches a device's index; returns the part with the series, if there is one. */
  private DeviceChunks readIndex(OpenTsFile open, FileKey file, SeriesKey series)
      throws IOException {
    String device = series.device();
    DeviceIndex index = DeviceIndex.read(open, DeviceIds.of(device));
    if (index.series().isEmpty()) {
      devices.learn(file, open);
    }
    if (!DeviceChunks.isWide(index)) {
      DeviceChunks whole = DeviceChunks.of(open, file, index, 0, index.series().size());
      indexes.put(new DeviceOfFile(file, device, ""), whole);
      return whole;
    }
    DeviceChunks head = DeviceChunks.sliced(index);
    indexes.put(new DeviceOfFile(file, device, ""), head);
    int wanted = head.slices().indexOf(head.sliceOf(series.measurement()));
    DeviceChunks found = null;
    int end = Math.min(head.slices().size(), wanted + SLICES_AHEAD);
    for (int slice = end - 1; slice >= wanted; slice--) {
      int from = slice * DeviceChunks.SLICE_SERIES;
      int to = Math.min(index.series().size(), from + DeviceChunks.SLICE_SERIES);
      found = DeviceChunks.of(open, file, index, from, to);
      slices.put(new DeviceOfFile(file, device, head.slices().get(slice)), found);
    }
    return found;
  }

  /**
   * The pages of a chunk; their points are not read yet.
   *
   * @throws StatusException when the file cannot be read or is corrupt
   */
  public ChunkPages pages(ChunkSpan chunk) throws StatusException {
    return new ChunkPages(this, chunk, layout(chunk.file(), chunk.values()));
  }

  private ChunkLayout layout(FileKey file, ChunkFacts chunk) throws StatusException {
    OffsetInFile key = new OffsetInFile(file, chunk.offset());
    ChunkLayout layout = layouts.getIfPresent(key);
    if (layout == null) {
      layout = load(file, open -> ChunkLayout.read(open, chunk));
      layouts.put(key, layout);
    }
    return layout;
  }

  /**
   * Points of page {@code number}.
   *
   * @param rowLayout of the time chunk, null unless the device is aligned
   */
  PointBatch page(ChunkSpan chunk, ChunkLayout layout, ChunkLayout rowLayout, int number)
      throws StatusException {
    FileKey file = chunk.file();
    ChunkLayout.Page page = layout.pages().get(number);
    OffsetInFile key = new OffsetInFile(file, page.offset());
    PointBatch points = pages.getIfPresent(key);
    if (points != null) {
      return points;
    }
    if (rowLayout == null) {
      points = load(file, open -> PageDecoder.points(open, layout.header(), page));
    } else {
      PointBatch rows = rows(file, rowLayout, number);
      points = load(file, open -> PageDecoder.points(open, layout.header(), page, rows.times()));
    }
    pages.put(key, points);
    return points;
  }

  FileBytes readAhead(FileKey file, ChunkLayout chunk) {
    return new ReadAhead(files, file, chunk);
  }

  /** Returns the layout of the time chunk that belongs to a value chunk of an aligned device. */
  ChunkLayout rowLayout(ChunkSpan chunk, ChunkLayout layout) throws StatusException {
    ChunkLayout rows = layout(chunk.file(), chunk.rows());
    if (rows.pages().size() != layout.pages().size()) {
      throw corrupt(
          new CorruptFileException(
              chunk.file().path(),
              "values and times before " + layout.bodyOffset() + " do not match"));
    }
    return rows;
  }

  private PointBatch rows(FileKey file, ChunkLayout rowLayout, int number) throws StatusException {
    ChunkLayout.Page page = rowLayout.pages().get(number);
    OffsetInFile key = new OffsetInFile(file, page.offset());
    PointBatch rows = pages.getIfPresent(key);
    if (rows == null) {
      long[] times = load(file, open -> PageDecoder.times(open, rowLayout.header(), page));
      rows = new PointBatch(TSDataType.INT64, times, times, times.length);
      pages.put(key, rows);
    }
    return rows;
  }

  private <T> T load(FileKey file, OpenFiles.Read<T> read) throws StatusException {
    return reading(file, () -> files.read(file, read));
  }

  /** Runs a read of the file, and reports its failure. */
  <T> T reading(FileKey file, Attempt<T> read) throws StatusException {
    for (int attempt = 1; ; attempt++) {
      try {
        return read.run();
      } catch (CorruptFileException e) {
        throw corrupt(e);
      } catch (ClosedChannelException e) {
        // Another thread's interrupt closed the file: open it again.
        if (Thread.currentThread().isInterrupted() || attempt == READ_ATTEMPTS_MAX) {
          throw unreadable(file, e);
        }
      } catch (IOException e) {
        throw unreadable(file, e);
      }
    }
  }

  private static StatusException unreadable(FileKey file, IOException e) {
    return new StatusException(
        StatusCode.INTERNAL_ERROR, "file " + file.path() + " cannot be read: " + e, e);
  }

  private StatusException corrupt(CorruptFileException e) {
    damage.accept(e.path());
    return new StatusException(StatusCode.INTERNAL_ERROR, e.getMessage(), e);
  }

  /** Sets a callback for corrupt files, which must not block. */
  public void reportDamageTo(Consumer<Path> told) {
    damage = told;
  }

  /**
   * Closes a file that is removed or corrupt, and discards what was read from it. A repaired file
   * has the same key, and must not be answered from the bytes of the corrupt one.
   */
  public void forget(Path path) {
    if (files.forget(path)) {
      devices.forget(path);
      indexes.asMap().keySet().removeIf(key -> key.file().path().equals(path));
      slices.keySet().removeIf(key -> key.file().path().equals(path));
      layouts.asMap().keySet().removeIf(key -> key.file().path().equals(path));
      pages.asMap().keySet().removeIf(key -> key.file().path().equals(path));
    }
  }

  public ReadCacheStats stats() {
    return new ReadCacheStats(part(indexes), part(layouts), part(pages), files.count());
  }

  private static ReadCacheStats.Part part(Cache<?, ?> cache) {
    var stats = cache.stats();
    long bytes =
        cache.policy().eviction().map(eviction -> eviction.weightedSize().orElse(0)).orElse(0L);
    return new ReadCacheStats.Part(
        stats.hitCount(), stats.missCount(), stats.evictionCount(), bytes);
  }

  @Override
  public void close() {
    files.close();
    indexes.invalidateAll();
    slices.clear();
    layouts.invalidateAll();
    pages.invalidateAll();
  }
}
