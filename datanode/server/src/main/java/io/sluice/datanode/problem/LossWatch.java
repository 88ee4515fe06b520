package io.sluice.datanode.problem;

import io.sluice.storage.region.UnsentDrop;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Reports that unsent data was deleted. The problem lasts for a day, and in any case until
 * heartbeats have carried it, because data is usually lost during an outage. A file keeps the state
 * across restarts.
 */
public final class LossWatch {
  static final long STANDS_MS = 86_400_000;
  static final int HEARTBEATS_MIN = 3;

  /** The key of the time of the latest loss, while its problem stands. */
  private static final String STANDING = "standing";

  private final NumbersFile file;

  /** The lost bytes by region, and {@link #STANDING}. */
  private final Map<String, Long> state = new TreeMap<>();

  private long heartbeatsAtLoss;

  /** Reads the file. Without it, earlier losses are reported once more. */
  public LossWatch(Path path) {
    file = new NumbersFile(path);
    file.read().forEach((key, numbers) -> state.put(key, numbers.get(0)));
  }

  /**
   * Returns the text of the problem.
   *
   * @param heartbeats answered since the node started; empty if no pipe sends any
   */
  public Optional<String> check(
      Map<UUID, List<UnsentDrop>> dropsByRegion, OptionalLong heartbeats, long epochMs) {
    Map<String, Long> before = Map.copyOf(state);
    dropsByRegion.forEach(
        (region, drops) -> {
          long bytes = drops.stream().mapToLong(UnsentDrop::bytes).sum();
          if (bytes > state.getOrDefault(region.toString(), 0L)) {
            state.put(region.toString(), bytes);
            drops.stream()
                .filter(drop -> drop.bytes() > 0)
                .forEach(drop -> state.merge(STANDING, drop.atMs(), Math::max));
            heartbeatsAtLoss = heartbeats.orElse(0);
          }
        });
    boolean carried =
        heartbeats.isEmpty() || heartbeats.getAsLong() - heartbeatsAtLoss >= HEARTBEATS_MIN;
    if (carried && Math.abs(epochMs - state.getOrDefault(STANDING, epochMs)) > STANDS_MS) {
      state.remove(STANDING);
    }
    if (!state.equals(before)) {
      file.write(state, List::of);
    }
    return Optional.ofNullable(state.get(STANDING))
        .map(
            atMs ->
                "data was deleted for lack of space before its delivery was confirmed, most recently at %s. SHOW PIPE ... QUARANTINE lists the time ranges"
                    .formatted(Instant.ofEpochSecond(atMs / 1_000)));
  }
}
