package io.sluice.datanode.pipe.incoming;

import io.sluice.common.feature.Feature;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Source;
import io.sluice.common.sync.repair.CorruptFile;
import io.sluice.common.sync.repair.Repaired;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.TimeScale;
import io.sluice.datanode.request.BroughtSeriesRequest;
import io.sluice.datanode.request.CorruptFilesRequest;
import io.sluice.datanode.request.RepairRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.repair.BroughtRows;
import io.sluice.storage.tsfile.merge.TsFileConverter;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.sync.receiver.port.CorruptFiles;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Finds and repairs this cluster's corrupt files, through each region's leader. Thread-safe. */
final class CatalogCorruptFiles implements CorruptFiles {
  private final ClusterRegions regions;
  private final Path scratch;
  private final TimeScale scale;

  CatalogCorruptFiles(ClusterRegions regions, Path scratch, TimeScale scale) {
    this.scale = scale;
    this.regions = regions;
    this.scratch = scratch;
  }

  @Override
  public List<CorruptFile> of(UUID origin, String database) throws TargetUnavailableException {
    List<CorruptFile> files = new ArrayList<>();
    try {
      for (RegionAccess region : regions.regions(database)) {
        for (CorruptFile file : region.ask(new CorruptFilesRequest(origin))) {
          files.add(
              new CorruptFile(
                  file.region(),
                  file.end(),
                  file.lengthBytes(),
                  file.crc32c(),
                  scale.toCoarse(file.times())));
        }
      }
    } catch (StatusException e) {
      throw unavailable(database, e);
    }
    return files;
  }

  @Override
  public List<String> possibleSeries(UUID origin, String database, CorruptFile file)
      throws TargetUnavailableException {
    try {
      for (RegionAccess region : regions.regions(database)) {
        if (region.id().equals(file.region())) {
          return region.ask(new BroughtSeriesRequest(origin)).stream()
              .map(series -> series.key().path())
              .toList();
        }
      }
    } catch (StatusException e) {
      throw unavailable(database, e);
    }
    return List.of();
  }

  @Override
  public Path scratch() {
    return scratch.resolve("brought-" + UUID.randomUUID() + ".tsfile");
  }

  @Override
  public Repaired repair(
      String database,
      CorruptFile file,
      Source source,
      Path rows,
      long sentFromMs,
      boolean force,
      boolean again)
      throws TargetUnavailableException {
    // An older leader would discard the readable points that the sender lacks.
    if (sentFromMs > file.times().first()
        && !regions.features().supports(Feature.REMOVAL_RECORDS)) {
      return Repaired.not(regions.features().rejection(Feature.REMOVAL_RECORDS));
    }
    String name = rows == null ? null : stagedName(file, source);
    try {
      for (RegionAccess region : regions.regions(database)) {
        if (region.id().equals(file.region())) {
          if (name != null && !again) {
            stage(region, rows, name);
          }
          return region.ask(
              new RepairRequest(
                  new BroughtRows(
                      file.end(),
                      file.crc32c(),
                      source,
                      name,
                      scale.toFine(new TimeRange(sentFromMs, Long.MAX_VALUE)).first(),
                      force)));
        }
      }
    } catch (StatusException e) {
      throw unavailable(database, e);
    } catch (IOException e) {
      throw new TargetUnavailableException(
          "database " + database + ": cannot convert the timestamps of the rows: " + e.getMessage(),
          e);
    }
    return Repaired.not("the region no longer exists");
  }

  private void stage(RegionAccess region, Path rows, String name)
      throws StatusException, IOException {
    if (scale.isIdentity()) {
      region.stage(rows, name);
      return;
    }
    Path converted = scratch();
    try {
      // A point that cannot be converted has never arrived, so the corrupt file lacks it too.
      TsFileConverter.withFinerTimes(
          new FileKey(rows, Files.size(rows), DurableFiles.crc32c(rows)),
          converted,
          scale,
          (series, point) -> {});
      region.stage(converted, name);
    } finally {
      Files.deleteIfExists(converted);
    }
  }

  /** The name of the staged rows; a later attempt for the same file replaces them. */
  private static String stagedName(CorruptFile file, Source source) {
    return "brought-%s-%d-%08x.tsfile".formatted(source.regionId(), file.end(), file.crc32c());
  }

  private static TargetUnavailableException unavailable(String database, StatusException e) {
    return new TargetUnavailableException("database " + database + ": " + e.getMessage(), e);
  }
}
