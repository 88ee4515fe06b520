package io.sluice.datanode.pipe;

import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.compact.ExpiryPlan;
import io.sluice.storage.region.compact.FileExpiry;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.region.replica.LocalRegions;
import java.util.UUID;

/**
 * Measures the expired files of the replicas on this node. Thread-safe.
 *
 * @param expiry the cutoff that compaction uses, so that every counted file can be removed
 */
public record ExpiredFiles(LocalRegions regions, FileExpiry expiry)
    implements PipeBacklog.ExpiredBytes {
  @Override
  public long of(UUID region, long afterIndex) {
    return regions.find(region).map(local -> bytes(local, afterIndex)).orElse(0L);
  }

  private long bytes(LocalRegion region, long afterIndex) {
    RegionImage image = region.image();
    if (image.dropped()) {
      return 0; // The TTL under this name belongs to another database.
    }
    LogEntry.Expire now =
        new LogEntry.Expire(expiry.firstTimeMs(region.database(), image), region.durableIndex());
    return ExpiryPlan.expired(image, now).stream()
        .filter(file -> file.end() > afterIndex)
        .mapToLong(SealedFile::lengthBytes)
        .sum();
  }
}
