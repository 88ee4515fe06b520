package io.sluice.maintenance.checksum;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.time.TimeRange;
import io.sluice.maintenance.home.NodeHome;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.MergingRegionReader;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.manifest.Manifest;
import io.sluice.storage.region.manifest.ManifestListing;
import io.sluice.storage.region.store.RegionFolder;
import io.sluice.storage.region.store.RegionStore;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Prints a checksum of the points in the sealed files of each region on a node, so that replicas
 * can be compared. It does not depend on how the points are divided into files. The node may run.
 */
public final class RegionChecksums {
  private static final int ATTEMPTS_MAX = 5;
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  private final RegionReader reader;
  private long points;
  private long checksum;

  private RegionChecksums(RegionReader reader) {
    this.reader = reader;
  }

  /** Prints one line for each region that has points, ordered by its ID. */
  public static void run(NodeHome node, PrintStream out) throws IOException {
    if (node.dataNode().isEmpty()) {
      throw new IOException(node.directory() + " holds no DataNode");
    }
    SortedMap<UUID, Path> regions = new TreeMap<>();
    for (RegionFolder region : node.regions()) {
      regions.put(UUID.fromString(region.root().getFileName().toString()), region.root());
    }
    for (Path directory : regions.values()) {
      describe(directory).ifPresent(out::println);
    }
  }

  /** Begins again if a merge removes a file meanwhile. */
  static Optional<String> describe(Path directory) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try (SealedFileReader files = new SealedFileReader(ReadCacheOptions.DEFAULT)) {
        Optional<Path> manifest = Manifest.newestIn(directory);
        return manifest.isEmpty()
            ? Optional.empty()
            : new RegionChecksums(new MergingRegionReader(files, ReadOptions.DEFAULT))
                .describe(
                    ManifestListing.read(manifest.get(), new RegionFolder(directory).files()));
      } catch (NoSuchFileException | StatusException e) {
        if (attempt == ATTEMPTS_MAX) {
          throw new IOException("Cannot read " + directory + ": " + e.getMessage(), e);
        }
      }
    }
  }

  private Optional<String> describe(ManifestListing region) throws StatusException {
    for (SeriesInfo series : region.image().series(PipeSelection.ALL.patterns())) {
      add(region.image(), series);
    }
    return points == 0
        ? Optional.empty()
        : Optional.of(
            "%s  %016x  %d points  %s"
                .formatted(
                    region.identity().regionId(), checksum, points, region.identity().database()));
  }

  private void add(RegionImage image, SeriesInfo series) throws StatusException {
    ScanRequest all =
        new ScanRequest(
            List.of(series.key()), List.of(series.spec().type()), TimeRange.ALL, false, 0);
    long path = series.key().path().hashCode();
    try (RowBlocks rows = reader.scan(RegionStore.viewOf(image), all)) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        for (int i = 0; i < block.getPositionCount(); i++) {
          checksum +=
              mix(
                  mix(mix(path) + block.getTimeByIndex(i))
                      + block.getColumn(0).getObject(i).hashCode());
        }
        points += block.getPositionCount();
      }
    }
  }

  private static long mix(long value) {
    long product = value * MULTIPLIER;
    return (product ^ (product >>> 32)) * MULTIPLIER;
  }
}
