package io.sluice.datanode.problem;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.region.Loss;
import io.sluice.storage.region.UnsentDrop;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports that unsent data was deleted, or that another loss was recorded. The problem lasts for a
 * day, and in any case until heartbeats have carried it, because data is usually lost during an
 * outage. A file keeps the state across restarts.
 */
public final class LossWatch {
  static final long STANDS_MS = 86_400_000;
  static final int HEARTBEATS_MIN = 3;

  /** The key of the time of the latest loss, while its problem stands. */
  private static final String STANDING = "standing";

  private static final String DROPPED =
      "data was deleted for lack of space before its delivery was confirmed";

  private final NumbersFile file;

  private final TimePrecision precision;

  /** By region, the dropped bytes and the date of the last loss; and {@link #STANDING}. */
  private final Map<String, Long> state = new TreeMap<>();

  private long heartbeatsAtLoss;

  /** What one region has recorded, oldest first. */
  public record Recorded(UUID region, String database, List<UnsentDrop> drops, List<Loss> losses) {}

  /** Reads the file. Without it, earlier losses are reported once more. */
  public LossWatch(Path path, TimePrecision precision) {
    this.precision = precision;
    file = new NumbersFile(path);
    file.read().forEach((key, numbers) -> state.put(key, numbers.get(0)));
  }

  /**
   * Returns the text of the problem.
   *
   * @param heartbeats answered since the node started; empty if no pipe sends any
   */
  public Optional<String> check(List<Recorded> regions, OptionalLong heartbeats, long epochMs) {
    Map<String, Long> before = Map.copyOf(state);
    for (Recorded region : regions) {
      newDates(region)
          .forEach(
              atMs -> {
                state.merge(STANDING, atMs, Math::max);
                heartbeatsAtLoss = heartbeats.orElse(0);
              });
    }
    boolean carried =
        heartbeats.isEmpty() || heartbeats.getAsLong() - heartbeatsAtLoss >= HEARTBEATS_MIN;
    if (carried && Math.abs(epochMs - state.getOrDefault(STANDING, epochMs)) > STANDS_MS) {
      state.remove(STANDING);
    }
    if (!state.equals(before)) {
      file.write(state, List::of);
    }
    return Optional.ofNullable(state.get(STANDING)).map(atMs -> describe(regions, atMs));
  }

  /** Returns the dates of a region's losses if it has a new one. */
  private List<Long> newDates(Recorded region) {
    List<Long> dates = new ArrayList<>();
    long bytes = region.drops.stream().mapToLong(UnsentDrop::bytes).sum();
    if (bytes > state.getOrDefault(region.region.toString(), 0L)) {
      state.put(region.region.toString(), bytes);
      region.drops.stream()
          .filter(drop -> drop.bytes() > 0)
          .forEach(drop -> dates.add(drop.atMs()));
    }
    if (!region.losses.isEmpty()) {
      Long atMs = region.losses.get(region.losses.size() - 1).atMs();
      if (!atMs.equals(state.put("loss-" + region.region, atMs))) {
        dates.add(atMs);
      }
    }
    return dates;
  }

  /** Names the times of the last day's losses, by cause. */
  private String describe(List<Recorded> regions, long latestMs) {
    Map<String, TimeRange> times = new TreeMap<>();
    SortedSet<String> databases = new TreeSet<>();
    for (Recorded region : regions) {
      Stream.concat(
              region.drops.stream()
                  .filter(drop -> drop.bytes() > 0 && drop.atMs() >= latestMs - STANDS_MS)
                  .map(drop -> Map.entry(DROPPED, drop.times())),
              region.losses.stream()
                  .filter(loss -> loss.atMs() >= latestMs - STANDS_MS)
                  .map(loss -> Map.entry(loss.cause().text(), loss.times())))
          .forEach(
              loss -> {
                times.merge(loss.getKey(), loss.getValue(), TimeRange::span);
                databases.add(region.database);
              });
    }
    String date = "most recently at " + Instant.ofEpochSecond(latestMs / 1_000);
    if (databases.isEmpty()) {
      return "data was lost, " + date;
    }
    return "%s (in %s%s, %s)"
        .formatted(
            times.entrySet().stream()
                .map(cause -> cause.getKey() + ": times " + precision.describe(cause.getValue()))
                .collect(Collectors.joining("; ")),
            databases.first(),
            databases.size() > 1 ? " and " + (databases.size() - 1) + " more" : "",
            date);
  }
}
