package io.sluice.storage.region.compact;

import io.sluice.common.time.TimeRange;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Chooses devices to remove from a file that must stay because of other devices. It applies {@link
 * ExpiryPlan} to the points of each TTL separately, and remembers their times so that it reads the
 * index of a file only once. Thread-safe.
 */
public final class DeviceExpiryPlan {
  private final Function<SealedFile, Map<String, TimeRange>> devicesOf;
  private final Map<SealedFile, Map<Long, TimeRange>> timesByTtl = new HashMap<>();
  private DatabaseTtl rememberedFor;

  /**
   * Creates the plan of one region.
   *
   * @param devicesOf reads the times of each device in a file
   */
  public DeviceExpiryPlan(Function<SealedFile, Map<String, TimeRange>> devicesOf) {
    this.devicesOf = devicesOf;
  }

  /** Returns whether {@link #next} may have an order, without reading any file. */
  public synchronized boolean mayHaveOrder(List<SealedFile> files, DeviceExpiry expiry) {
    List<SealedFile> candidates = candidates(files, expiry);
    return !timesByTtl.keySet().containsAll(candidates)
        || firstOrder(candidates, Long.MAX_VALUE, expiry).isPresent();
  }

  /**
   * Returns the order for the oldest file from which devices can be removed.
   *
   * @param last the end of the newest file that can be rewritten
   */
  public Optional<LogEntry.ExpireDevices> next(
      List<SealedFile> files, long last, DeviceExpiry expiry) {
    List<SealedFile> candidates =
        candidates(files, expiry).stream().filter(file -> file.end() <= last).toList();
    for (SealedFile file : candidates) {
      if (!knows(file)) {
        remember(file, devicesOf.apply(file), expiry.ttl());
      }
    }
    return firstOrder(candidates, last, expiry).map(due -> order(due, expiry.ttl()));
  }

  private LogEntry.ExpireDevices order(Due due, DatabaseTtl ttl) {
    SortedSet<String> devices = new TreeSet<>(devicesOf.apply(due.file()).keySet());
    devices.removeIf(device -> ttl.ofDevice(device) != due.ttlMs());
    return new LogEntry.ExpireDevices(due.beforeMs(), due.file().end(), devices);
  }

  private record Due(SealedFile file, long ttlMs, long beforeMs) {}

  private synchronized Optional<Due> firstOrder(
      List<SealedFile> files, long last, DeviceExpiry expiry) {
    Map<Long, List<SealedFile>> partsByTtl = new TreeMap<>();
    Map<Long, SealedFile> byEnd = new HashMap<>();
    for (SealedFile file : files) {
      byEnd.put(file.end(), file);
      timesByTtl
          .getOrDefault(file, Map.of())
          .forEach(
              (ttlMs, times) ->
                  partsByTtl
                      .computeIfAbsent(ttlMs, any -> new ArrayList<>())
                      .add(file.withTimes(times)));
    }
    for (Map.Entry<Long, List<SealedFile>> parts : partsByTtl.entrySet()) {
      long ttlMs = parts.getKey();
      long beforeMs = expiry.firstTime(ttlMs);
      Optional<Due> due =
          ExpiryPlan.expired(parts.getValue(), beforeMs, last).stream()
              .findFirst()
              .map(part -> new Due(byEnd.get(part.end()), ttlMs, beforeMs))
              .or(
                  () ->
                      ExpiryPlan.rewrite(parts.getValue(), last, ttlMs, expiry)
                          .map(order -> new Due(byEnd.get(order.last()), ttlMs, order.beforeMs())));
      if (due.isPresent()) {
        return due;
      }
    }
    return Optional.empty();
  }

  /** Returns the files that may have an expired point. */
  private synchronized List<SealedFile> candidates(List<SealedFile> files, DeviceExpiry expiry) {
    if (!expiry.ttl().equals(rememberedFor)) {
      timesByTtl.clear();
      rememberedFor = expiry.ttl();
    }
    timesByTtl.keySet().retainAll(new HashSet<>(files));
    long beforeMs = expiry.firstTime(expiry.ttl().shortestMs());
    return files.stream().filter(file -> file.times().first() < beforeMs).toList();
  }

  private synchronized boolean knows(SealedFile file) {
    return timesByTtl.containsKey(file);
  }

  private synchronized void remember(
      SealedFile file, Map<String, TimeRange> devices, DatabaseTtl ttl) {
    if (ttl.equals(rememberedFor)) {
      Map<Long, TimeRange> times = new HashMap<>();
      devices.forEach((device, range) -> times.merge(ttl.ofDevice(device), range, TimeRange::span));
      timesByTtl.put(file, Map.copyOf(times));
    }
  }
}
