package io.sluice.storage.region.store;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TagFilter;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.DeviceSchema;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.memtable.MemTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** An image and its memtables, taken at one moment. */
final class StoreView implements RegionView {
  private final Optional<Path> directory;
  private final RegionImage image;
  private final List<Memory> memory;
  private final FilePins.Pin pin;
  private boolean closed;

  /**
   * @param pin taken before the image; {@link #close} closes it
   */
  StoreView(Optional<Path> directory, RegionImage image, List<Memory> memory, FilePins.Pin pin) {
    this.directory = directory;
    this.image = image;
    this.memory = memory;
    this.pin = pin;
  }

  /** The points of a memtable after {@code start} and up to {@code appliedIndex}. */
  record Points(MemTable table, Route route, long start, long end, long appliedIndex)
      implements Memory {
    @Override
    public long rows() {
      return table.rows();
    }

    @Override
    public boolean holds(String device) {
      return table.holds(device);
    }

    @Override
    public PointBatch points(SeriesKey key) {
      return table.points(key, start, appliedIndex);
    }

    @Override
    public long copiedPoints(SeriesKey key) {
      return table.writtenPoints(key);
    }

    @Override
    public Optional<Flushed> flushed() {
      return table.isFlushed() ? Optional.of(new Flushed(table, table.bytes())) : Optional.empty();
    }

    @Override
    public PointBatch lastPoints(SeriesKey key) {
      return table.lastPoint(key, start, appliedIndex);
    }

    @Override
    public PointBatch pointsAfter(SeriesKey key, long index) {
      return table.points(key, Math.max(start, index), appliedIndex);
    }

    @Override
    public long earliestAfter(long index) {
      return table.earliest(index, appliedIndex);
    }

    @Override
    public List<SeriesPoints> writtenAfter(long index) {
      return table.points(index, appliedIndex);
    }
  }

  @Override
  public long appliedIndex() {
    return image.index();
  }

  @Override
  public List<SeriesInfo> listSeries(
      List<PathPattern> patterns, TagFilter filter, ListingMeter meter) throws StatusException {
    return image.listSeries(patterns, filter, meter);
  }

  @Override
  public List<SeriesInfo> series(List<PathPattern> patterns) {
    return image.series(patterns);
  }

  @Override
  public Optional<SeriesInfo> series(SeriesKey key) {
    return image.series(key);
  }

  @Override
  public int seriesCount(String device) {
    DeviceSchema schema = image.schema().get(device);
    return schema == null ? 0 : schema.specs().size();
  }

  @Override
  public Optional<Path> directory() {
    return directory;
  }

  @Override
  public List<Memory> memory() {
    return memory;
  }

  @Override
  public List<SealedFile> files() {
    return image.files();
  }

  @Override
  public List<Hidden> hidden(SeriesKey key) {
    List<Hidden> hidden = image.hidden().get(key);
    return hidden == null ? List.of() : hidden;
  }

  @Override
  public long lastDeletion() {
    return image.lastDeletion();
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      pin.close();
    }
  }
}
