package io.sluice.datanode.quota;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.SpaceQuotaInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.SeriesRoom;
import io.sluice.common.thread.Lane;
import io.sluice.datanode.replication.replica.SpaceLimits;
import io.sluice.datanode.request.SpaceUsage;
import io.sluice.datanode.request.UsageRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.image.SchemaGrowth;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares each quota with the latest measurement of the databases at or below its path. A write
 * never waits for a measurement, so they can exceed a limit by what is written between two of them.
 * Thread-safe.
 */
public final class SpaceQuotas implements SpaceLimits, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SpaceQuotas.class);
  private static final long MEASURE_INTERVAL_MS = 1_000;

  private final ClusterRegions regions;
  private final Map<String, SpaceUsage> measured = new ConcurrentHashMap<>();
  private final Lane lane = Lane.serial("space-quotas");

  public SpaceQuotas(ClusterRegions regions) {
    this.regions = regions;
  }

  /** Returns the quotas in a catalog, by path. */
  public static Map<String, SpaceQuotaInfo> of(Catalog catalog) {
    return catalog.isSetQuotas() ? catalog.getQuotas() : Map.of();
  }

  /** Returns the quotas of a database and of the paths above it, by path. */
  public static Map<String, SpaceQuotaInfo> over(Catalog catalog, String database) {
    Map<String, SpaceQuotaInfo> all = of(catalog);
    if (all.isEmpty()) {
      return all;
    }
    Map<String, SpaceQuotaInfo> found = new LinkedHashMap<>();
    // A dot inside a quoted name gives an illegal path, which has no quota.
    for (int end = database.length(); end > 0; end = database.lastIndexOf('.', end - 1)) {
      String path = database.substring(0, end);
      if (all.containsKey(path)) {
        found.put(path, all.get(path));
      }
    }
    return found;
  }

  /** Returns whether the quota of a path counts a database. */
  public static boolean covers(String path, String database) {
    return database.equals(path) || database.startsWith(path + ".");
  }

  /** Asks the leaders for the size of the databases at or below a path. */
  public static SpaceUsage measure(ClusterRegions regions, String path) throws StatusException {
    SpaceUsage total = SpaceUsage.NONE;
    for (String database : regions.databasesOf(List.of(PathPattern.parse(path + ".**")))) {
      if (covers(path, database)) {
        for (RegionAccess region : regions.regions(database)) {
          total = total.plus(region.ask(new UsageRequest()));
        }
      }
    }
    return total;
  }

  /** Measures how many devices and series the quotas still allow a database. */
  public static SeriesRoom room(ClusterRegions regions, String database) throws StatusException {
    SeriesRoom room = SeriesRoom.UNLIMITED;
    for (var quota : over(regions.catalog(), database).entrySet()) {
      SpaceUsage used = measure(regions, quota.getKey());
      room =
          room.and(
              new SeriesRoom(
                  quota.getValue().getDevices() - used.devices(),
                  quota.getValue().getSeries() - used.series(),
                  Long.MAX_VALUE));
    }
    return room;
  }

  /** Starts the periodic measurements. */
  public void start() {
    lane.repeat(0, MEASURE_INTERVAL_MS, this::measureAll);
  }

  void measureAll() {
    Map<String, SpaceQuotaInfo> quotas = of(regions.catalog());
    measured.keySet().retainAll(quotas.keySet());
    for (String path : quotas.keySet()) {
      try {
        measured.put(path, measure(regions, path));
      } catch (StatusException e) {
        LOG.debug("Cannot measure {}; its last measurement stays in use", path, e);
      }
    }
  }

  @Override
  public void checkGrowth(String database, SchemaGrowth growth) throws StatusException {
    for (var quota : over(regions.catalog(), database).entrySet()) {
      SpaceUsage used = used(quota.getKey());
      String owner = (quota.getKey().equals(database) ? "database " : "") + quota.getKey();
      check(owner, "devices", used.devices(), growth.devices(), quota.getValue().getDevices());
      check(owner, "timeseries", used.series(), growth.series(), quota.getValue().getSeries());
    }
  }

  private static void check(String owner, String kind, long used, int added, long limit)
      throws StatusException {
    if (added > 0 && used + added > limit) {
      throw new StatusException(
          StatusCode.SERIES_LIMIT,
          "The number of %s has reached the upper limit of %d for %s. Delete some, or raise the limit with SET SPACE QUOTA."
              .formatted(kind, limit, owner));
    }
  }

  @Override
  public Optional<String> diskRefusal(String database) {
    for (var quota : over(regions.catalog(), database).entrySet()) {
      String path = quota.getKey();
      long limit = quota.getValue().getDiskBytes();
      if (used(path).diskBytes() >= limit) {
        return Optional.of(
            "Database %s is read-only because %s have reached the quota of %d bytes. Raise the limit with SET SPACE QUOTA."
                .formatted(
                    database, path.equals(database) ? "its files" : "the files of " + path, limit));
      }
    }
    return Optional.empty();
  }

  private SpaceUsage used(String path) {
    return measured.getOrDefault(path, SpaceUsage.NONE);
  }

  @Override
  public void close() {
    lane.shutdownNow();
  }
}
