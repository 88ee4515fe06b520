package io.sluice.storage.read;

import io.sluice.common.path.PathPattern;
import io.sluice.storage.point.ListingMeter;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TagFilter;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A region as a test puts it together. */
final class FakeRegionView implements RegionView {
  final List<Memory> memory = new ArrayList<>();
  final List<SealedFile> files = new ArrayList<>();
  final Map<SeriesKey, List<Hidden>> hidden = new HashMap<>();
  int closed;

  /** Null for a view that uses neither rollups nor cached searches. */
  Path directory;

  private List<SealedFile> shown = List.of();

  record FakeMemory(long end, Map<SeriesKey, PointBatch> batches) implements Memory {
    @Override
    public long rows() {
      return batches.values().stream().mapToLong(PointBatch::count).sum();
    }

    @Override
    public boolean holds(String device) {
      return batches.keySet().stream().anyMatch(key -> key.device().equals(device));
    }

    @Override
    public PointBatch points(SeriesKey key) {
      return batches.get(key);
    }
  }

  @Override
  public long appliedIndex() {
    return Long.MAX_VALUE;
  }

  @Override
  public List<SeriesInfo> listSeries(
      List<PathPattern> patterns, TagFilter filter, ListingMeter meter) {
    throw new UnsupportedOperationException("readers are told their series");
  }

  @Override
  public List<SeriesInfo> series(List<PathPattern> patterns) {
    throw new UnsupportedOperationException("readers are told their series");
  }

  @Override
  public Optional<SeriesInfo> series(SeriesKey key) {
    throw new UnsupportedOperationException("readers are told their series");
  }

  @Override
  public List<Memory> memory() {
    return memory;
  }

  @Override
  public List<SealedFile> files() {
    // Like a region, it returns the same list until the files change.
    shown = shown.equals(files) ? shown : List.copyOf(files);
    return shown;
  }

  @Override
  public Optional<Path> directory() {
    return Optional.ofNullable(directory);
  }

  @Override
  public long lastDeletion() {
    throw new UnsupportedOperationException("nobody ships it");
  }

  @Override
  public List<Hidden> hidden(SeriesKey key) {
    return List.copyOf(hidden.getOrDefault(key, List.of()));
  }

  @Override
  public void close() {
    closed++;
  }
}
