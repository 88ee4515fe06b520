package io.sluice.storage.region.store;

import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.write.SealOptions;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads which devices a sealed file holds. */
public final class FileDevices {
  private static final Logger LOG = LoggerFactory.getLogger(FileDevices.class);
  private static final TsFileCutter READER = new ChunkCutter(SealOptions.DEFAULT);

  private FileDevices() {}

  /** Returns empty if the file's index cannot be read. */
  public static Optional<Set<String>> of(SealedFile file) {
    try {
      return Optional.of(
          READER.series(file.path()).stream().map(SeriesInfo::device).collect(Collectors.toSet()));
    } catch (IOException | RuntimeException e) {
      LOG.warn("Cannot read the devices of {}", file.path(), e);
      return Optional.empty();
    }
  }
}
