package io.sluice.datanode.pipe;

import io.sluice.datanode.pipe.plan.FreeingRules;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.store.RegionFolder;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures the disk of a data directory.
 *
 * @param urgentBelow see {@link DeliveredHistory#watch}
 */
record WatchedDisk(Path root, LongUnaryOperator urgentBelow) {
  boolean holds(LocalRegion region) {
    return region.stagingFolder().startsWith(root);
  }

  boolean lacksSpace() {
    return space(List.of()).missingBytes() > 0;
  }

  FreeingRules.Space space(List<LocalRegion> regions) {
    long removedBytes = regions.stream().mapToLong(WatchedDisk::unlistedBytes).sum();
    long totalBytes = root.toFile().getTotalSpace();
    return new FreeingRules.Space(
        totalBytes,
        root.toFile().getUsableSpace(),
        removedBytes,
        urgentBelow.applyAsLong(totalBytes));
  }

  /**
   * A removed file stays until its readers have ended. Unless it counted as free, one long query
   * would cost the whole history.
   */
  private static long unlistedBytes(LocalRegion region) {
    Set<Path> listed =
        region.image().files().stream().map(SealedFile::path).collect(Collectors.toSet());
    File[] unlisted =
        new RegionFolder(region.stagingFolder().getParent())
            .files()
            .toFile()
            .listFiles(
                file -> file.getName().endsWith(".tsfile") && !listed.contains(file.toPath()));
    return unlisted == null ? 0 : Stream.of(unlisted).mapToLong(File::length).sum();
  }
}
