package io.sluice.datanode.problem;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.file.DurableFiles;
import io.sluice.storage.region.UnsentDrop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports that unsent data was deleted. The problem lasts for a day, and in any case until
 * heartbeats have carried it, because data is usually lost during an outage. A file keeps the state
 * across restarts.
 */
public final class LossWatch {
  static final long STANDS_MS = 86_400_000;
  static final int HEARTBEATS_MIN = 3;

  private static final Logger LOG = LoggerFactory.getLogger(LossWatch.class);

  /** The key of the time of the latest loss, while its problem stands. */
  private static final String STANDING = "standing";

  private final Path file;

  /** The lost bytes by region, and {@link #STANDING}. */
  private final Map<String, Long> state = new TreeMap<>();

  private long heartbeatsAtLoss;

  /** Reads the file. If it is unreadable, earlier losses are reported again. */
  public LossWatch(Path file) {
    this.file = file;
    try {
      for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
        int value = line.indexOf(' ') + 1;
        state.put(line.substring(0, value).strip(), Long.parseLong(line.substring(value)));
      }
    } catch (IOException | NumberFormatException e) {
      LOG.warn(
          "Cannot read {}, so earlier losses of data may be reported again: {}",
          file,
          e.toString());
    }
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
      save();
    }
    return Optional.ofNullable(state.get(STANDING))
        .map(
            atMs ->
                "data was deleted for lack of space before it was sent, most recently at %s. SHOW PIPE ... QUARANTINE lists the time ranges"
                    .formatted(Instant.ofEpochSecond(atMs / 1_000)));
  }

  private void save() {
    String lines =
        state.entrySet().stream()
            .map(entry -> entry.getKey() + " " + entry.getValue() + "\n")
            .collect(Collectors.joining());
    try {
      DurableFiles.replacePrivately(file, lines.getBytes(UTF_8));
    } catch (IOException e) {
      LOG.warn(
          "Cannot write {}, so a restart may report a loss of data again: {}", file, e.toString());
    }
  }
}
