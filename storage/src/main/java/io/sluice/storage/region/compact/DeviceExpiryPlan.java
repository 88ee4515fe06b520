package io.sluice.storage.region.compact;

import io.sluice.common.path.PathPattern;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.image.RegionImage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Chooses devices to remove from a file that must stay because of other devices. The conditions are
 * those of {@link ExpiryPlan}, applied to the shortest TTL in the file, so a file is rewritten once
 * for each TTL at most. It remembers that TTL, to read a file's devices only once. Thread-safe.
 */
public final class DeviceExpiryPlan {
  private final Function<SealedFile, Set<String>> devicesOf;
  private final Map<SealedFile, Long> shortestMs = new HashMap<>();
  private DatabaseTtl rememberedFor;

  /**
   * Creates the plan of one region.
   *
   * @param devicesOf reads the devices of a file
   */
  public DeviceExpiryPlan(Function<SealedFile, Set<String>> devicesOf) {
    this.devicesOf = devicesOf;
  }

  /** Returns the files that may hold an expired device, without reading any. */
  public synchronized List<SealedFile> candidates(RegionImage durable, DeviceExpiry expiry) {
    if (!expiry.ttl().equals(rememberedFor)) {
      shortestMs.clear();
      rememberedFor = expiry.ttl();
    }
    shortestMs.keySet().retainAll(new HashSet<>(durable.files()));
    long unknownMs = expiry.ttl().shortestMs();
    return durable.files().stream()
        .filter(
            file ->
                file.times().last()
                    < DatabaseTtl.firstTimeMs(
                        shortestMs.getOrDefault(file, unknownMs), expiry.nowMs()))
        .toList();
  }

  /**
   * Returns the order for the oldest file from which devices can be removed.
   *
   * @param last the end of the newest file that no pipe and no replica needs any more
   */
  public Optional<LogEntry.ExpireDevices> next(
      RegionImage durable, long last, DeviceExpiry expiry) {
    for (SealedFile file : candidates(durable, expiry)) {
      if (file.end() > last) {
        break;
      }
      Set<String> devices = devicesOf.apply(file);
      long ttlMs =
          devices.stream()
              .mapToLong(expiry.ttl()::ofDevice)
              .filter(one -> one != DatabaseTtl.FOREVER)
              .min()
              .orElse(DatabaseTtl.FOREVER);
      remember(file, ttlMs, expiry.ttl());
      LogEntry.Expire files =
          new LogEntry.Expire(DatabaseTtl.firstTimeMs(ttlMs, expiry.nowMs()), file.end());
      if (ExpiryPlan.expired(durable, files).contains(file)) {
        return Optional.of(
            new LogEntry.ExpireDevices(
                files,
                devices.stream()
                    .filter(device -> expiry.ttl().ofDevice(device) == ttlMs)
                    .sorted()
                    .map(PathPattern::parse)
                    .toList()));
      }
    }
    return Optional.empty();
  }

  private synchronized void remember(SealedFile file, long ttlMs, DatabaseTtl ttl) {
    if (ttl.equals(rememberedFor)) {
      shortestMs.put(file, ttlMs);
    }
  }
}
