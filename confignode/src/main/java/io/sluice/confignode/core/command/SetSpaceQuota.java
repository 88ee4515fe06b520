package io.sluice.confignode.core.command;

import io.sluice.common.feature.Feature;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.confignode.core.metadata.ClusterImage;
import io.sluice.confignode.core.metadata.MetadataRecord;
import io.sluice.confignode.core.metadata.SpaceQuota;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * Changes the limits of databases, which need not exist yet, or of paths above them. A limit of 0
 * keeps the current one.
 */
public record SetSpaceQuota(List<String> databases, long devices, long series, long diskBytes)
    implements Command {
  /** Every DataNode measures each of these databases once a second. */
  static final int QUOTAS_MAX = 1_000;

  @Override
  public Optional<Feature> requiredFeature() {
    return Optional.of(Feature.SPACE_QUOTAS);
  }

  @Override
  public List<MetadataRecord> decide(ClusterImage image, long nowMs) throws StatusException {
    List<MetadataRecord> records = new ArrayList<>();
    for (String database : new LinkedHashSet<>(databases)) {
      DatabaseCommand.checkName(database);
      requireDatabaseLevel(image, database);
      SpaceQuota current = image.quotas().getOrDefault(database, SpaceQuota.UNLIMITED);
      SpaceQuota changed =
          new SpaceQuota(
              devices > 0 ? devices : current.devices(),
              series > 0 ? series : current.series(),
              diskBytes > 0 ? diskBytes : current.diskBytes());
      if (!changed.equals(current)) {
        records.add(new MetadataRecord.SpaceQuotaSet(database, changed));
      }
    }
    if (image.replay(records).quotas().size() > QUOTAS_MAX) {
      throw new StatusException(
          StatusCode.EXECUTE_ERROR,
          "At most "
              + QUOTAS_MAX
              + " databases can have a space quota. Set others to 'unlimited' first.");
    }
    return records;
  }

  /** Rejects a new quota on a path inside a database, where it would never apply. */
  private static void requireDatabaseLevel(ClusterImage image, String path) throws StatusException {
    for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
      String above = path.substring(0, dot);
      if (image.databases().databases().containsKey(above) && !image.quotas().containsKey(path)) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR,
            "%s is not a database. Set the quota on %s instead.".formatted(path, above));
      }
    }
  }
}
