package io.sluice.datanode.quota;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.SpaceQuotaInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.thread.Lane;
import io.sluice.datanode.replication.replica.SpaceLimits;
import io.sluice.datanode.request.SpaceUsage;
import io.sluice.datanode.request.UsageRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.region.image.SchemaGrowth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the current limits with the latest measurement of each database. A write never waits for
 * a measurement, so a database can exceed a limit by what is written between two of them.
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

  /** Returns the quotas in a catalog, by database. */
  public static Map<String, SpaceQuotaInfo> of(Catalog catalog) {
    return catalog.isSetQuotas() ? catalog.getQuotas() : Map.of();
  }

  /** Asks the leaders for the size of a database, which is zero if it does not exist. */
  public static SpaceUsage measure(ClusterRegions regions, String database) throws StatusException {
    SpaceUsage total = SpaceUsage.NONE;
    if (regions.databasesOf(List.of(PathPattern.parse(database + ".*"))).contains(database)) {
      for (RegionAccess region : regions.regions(database)) {
        total = total.plus(region.ask(new UsageRequest()));
      }
    }
    return total;
  }

  /** Starts the periodic measurements. */
  public void start() {
    lane.repeat(0, MEASURE_INTERVAL_MS, this::measureAll);
  }

  void measureAll() {
    Map<String, SpaceQuotaInfo> quotas = of(regions.catalog());
    measured.keySet().retainAll(quotas.keySet());
    for (String database : quotas.keySet()) {
      try {
        measured.put(database, measure(regions, database));
      } catch (StatusException e) {
        LOG.debug("Cannot measure database {}; its last measurement stays in use", database, e);
      }
    }
  }

  @Override
  public void checkGrowth(String database, SchemaGrowth growth) throws StatusException {
    SpaceQuotaInfo quota = of(regions.catalog()).get(database);
    if (quota != null) {
      SpaceUsage used = measured.getOrDefault(database, SpaceUsage.NONE);
      check(database, "devices", used.devices(), growth.devices(), quota.getDevices());
      check(database, "timeseries", used.series(), growth.series(), quota.getSeries());
    }
  }

  private static void check(String database, String kind, long used, int added, long limit)
      throws StatusException {
    if (added > 0 && used + added > limit) {
      throw new StatusException(
          StatusCode.SERIES_LIMIT,
          "The number of %s has reached the upper limit of %d for database %s. Delete some, or raise the limit with SET SPACE QUOTA."
              .formatted(kind, limit, database));
    }
  }

  @Override
  public Optional<String> diskRefusal(String database) {
    SpaceQuotaInfo quota = of(regions.catalog()).get(database);
    if (quota == null
        || measured.getOrDefault(database, SpaceUsage.NONE).diskBytes() < quota.getDiskBytes()) {
      return Optional.empty();
    }
    return Optional.of(
        "Database %s is read-only because its files have reached the quota of %d bytes. Raise the limit with SET SPACE QUOTA."
            .formatted(database, quota.getDiskBytes()));
  }

  @Override
  public void close() {
    lane.shutdownNow();
  }
}
