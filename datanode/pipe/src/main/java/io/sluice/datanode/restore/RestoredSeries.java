package io.sluice.datanode.restore;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.CreateDatabaseReq;
import io.sluice.common.rpc.Status;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SamplingUpdate;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.LogEntry.LoadProperties;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/** Creates the databases and series of a restore, and adds their missing properties. */
final class RestoredSeries {
  private final ClusterRegions regions;
  private final ConfigNodeClient configNode;

  RestoredSeries(ClusterRegions regions, ConfigNodeClient configNode) {
    this.regions = regions;
    this.configNode = configNode;
  }

  /**
   * Divides an entry among the regions, which need not be those of the backup.
   *
   * @param database is created for the devices that none holds
   */
  void define(String database, LogEntry entry) throws StatusException {
    if (entry instanceof LoadProperties load) {
      propose(
          database,
          load.updates(),
          update -> update.series().device(),
          some -> LoadProperties.restored(load.source(), some));
    } else if (entry instanceof LogEntry.SetSampling set) {
      propose(
          database,
          set.updates(),
          SamplingUpdate::device,
          some -> new LogEntry.SetSampling(some, /* restored= */ true));
    } else {
      propose(
          database,
          ((LogEntry.CreateSeries) entry).series(),
          SeriesInfo::device,
          some -> new LogEntry.CreateSeries(some, /* ifNotExists= */ true));
    }
  }

  private <T> void propose(
      String database,
      List<T> all,
      Function<T, String> deviceOf,
      Function<List<T>, LogEntry> entryOf)
      throws StatusException {
    Map<UUID, RegionAccess> targets = new HashMap<>();
    Map<UUID, List<T>> parts = new LinkedHashMap<>();
    for (T one : all) {
      RegionAccess region = regionOf(deviceOf.apply(one), database);
      targets.put(region.id(), region);
      parts.computeIfAbsent(region.id(), id -> new ArrayList<>()).add(one);
    }
    for (Map.Entry<UUID, List<T>> part : parts.entrySet()) {
      requireApplied(targets.get(part.getKey()).propose(entryOf.apply(part.getValue())).join());
    }
  }

  static void requireApplied(ApplyResult result) throws StatusException {
    if (result instanceof ApplyResult.Conflicts conflicts) {
      throw conflict(conflicts.conflicts().get(0).reason());
    } else if (result instanceof ApplyResult.Refused refused) {
      throw new StatusException(refused.code(), refused.message());
    } else if (result instanceof ApplyResult.Unavailable unavailable) {
      throw new StatusException(unavailable.code(), unavailable.message());
    }
  }

  static StatusException conflict(String reason) {
    return new StatusException(
        StatusCode.METADATA_ERROR,
        reason + ". Delete or widen that series, or restore it under another path with INTO.");
  }

  /** If other databases now lie below the former one, the device gets a deeper one. */
  private RegionAccess regionOf(String device, String database) throws StatusException {
    List<String> nodes = PathPattern.split(device);
    for (int level = PathPattern.split(database).size(); !isHeld(device); level++) {
      String name = String.join(".", nodes.subList(0, level));
      regions.requireAnnounced();
      Status answer =
          configNode.call(leader -> leader.createDatabase(new CreateDatabaseReq(name, true)));
      regions.refresh();
      if (!isHeld(device)
          && (level == nodes.size() || answer.getCode() != StatusCode.DATABASE_ALREADY_EXISTS)) {
        throw new StatusException(
            StatusCode.EXECUTE_ERROR,
            "Cannot create the database " + name + ": " + answer.getMessage());
      }
    }
    return regions.regionOf(device);
  }

  private boolean isHeld(String device) {
    return regions.databasesOf(List.of(PathPattern.parse(device))).stream()
        .anyMatch(database -> (device + ".").startsWith(database + "."));
  }
}
