package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.Database;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.Receipts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Records that a change from an IoTDB sender has been applied (ADR 66).
 *
 * @param database if not empty, the receipt is void once the database at or above this path has
 *     been dropped
 */
public record AddReceipt(String stream, long fingerprint, String database) implements Command {
  /** What a stream costs in memory besides its fingerprints. */
  private static final int STREAM_BYTES = 256;

  private static final long TOTAL_BYTES_MAX = 8 << 20;

  @Override
  public Optional<Feature> requiredFeature() {
    return Optional.of(Feature.RECEIPTS);
  }

  /** Returns whether this receipt exists. */
  public boolean existsIn(ClusterImage image) {
    Receipts receipts = image.receipts().get(stream);
    return receipts != null && receipts.contains(storedFingerprint(image));
  }

  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) {
    if (existsIn(image)) {
      return List.of();
    }
    List<MetadataRecord> records = evictions(image);
    records.add(new MetadataRecord.ReceiptsAdded(stream, nowMs, List.of(storedFingerprint(image))));
    return records;
  }

  /** Removes the streams that have been idle longest, if all together take too much memory. */
  private List<MetadataRecord> evictions(ClusterImage image) {
    List<MetadataRecord> records = new ArrayList<>();
    long bytes = image.receipts().values().stream().mapToLong(AddReceipt::bytes).sum();
    if (bytes <= TOTAL_BYTES_MAX) {
      return records;
    }
    List<Map.Entry<String, Receipts>> oldestFirst = new ArrayList<>(image.receipts().entrySet());
    oldestFirst.sort(Comparator.comparingLong(entry -> entry.getValue().updatedAtMs()));
    for (Map.Entry<String, Receipts> entry : oldestFirst) {
      if (bytes > TOTAL_BYTES_MAX && !entry.getKey().equals(stream)) {
        records.add(new MetadataRecord.ReceiptsGone(entry.getKey()));
        bytes -= bytes(entry.getValue());
      }
    }
    return records;
  }

  private static long bytes(Receipts receipts) {
    return STREAM_BYTES + (long) Long.BYTES * receipts.size();
  }

  private long storedFingerprint(ClusterImage image) {
    List<String> nodes = database.isEmpty() ? List.of() : PathPattern.split(database);
    for (int depth = nodes.size(); depth > 0; depth--) {
      Database found = image.databases().databases().get(String.join(".", nodes.subList(0, depth)));
      if (found != null) {
        return fingerprint + found.generation() + 1;
      }
    }
    return fingerprint;
  }
}
