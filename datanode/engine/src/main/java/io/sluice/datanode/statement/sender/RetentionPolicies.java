package io.sluice.datanode.statement.sender;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Receipt;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.ListingMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the points of InfluxDB's retention policies apart. A named policy gets a path of its own,
 * unless the database was filled before version 0.4.0, which stored all policies together.
 *
 * <p>The first write to an empty database leaves a receipt in the cluster's metadata. It tells that
 * database from an older one on every node, and after a restart. Thread-safe.
 */
public final class RetentionPolicies {
  private static final Logger LOG = LoggerFactory.getLogger(RetentionPolicies.class);
  private static final int REMEMBERED_MAX = 1_000;

  private final ClusterRegions regions;
  private final ReceiptLedger receipts;
  private final Cache<Policy, Decision> decisions =
      Caffeine.newBuilder().executor(Runnable::run).maximumSize(REMEMBERED_MAX).build();

  private record Policy(String database, String ownPath) {}

  /** An old database can be dropped, so a decision against separate paths ends with its regions. */
  private record Decision(boolean separate, long catalogVersion, List<UUID> regions) {}

  /** Creates the policies of a DataNode. */
  public RetentionPolicies(ClusterRegions regions, ReceiptLedger receipts) {
    this.regions = regions;
    this.receipts = receipts;
  }

  /**
   * Returns the path below which the points of a policy are stored.
   *
   * @param ownPath the path of a named policy below {@code database}; null for the default policy
   */
  public String pathOf(String database, String ownPath) throws StatusException {
    Policy policy = new Policy(database, ownPath);
    long catalogVersion = regions.catalog().getVersion();
    Decision known = decisions.getIfPresent(policy);
    if (known == null || (!known.separate() && known.catalogVersion() != catalogVersion)) {
      known = decide(policy, catalogVersion);
    }
    return known.separate() && ownPath != null ? ownPath : database;
  }

  /** Returns whether a database exists at or below a path. */
  public boolean hasDatabase(String path) throws StatusException {
    return !regions.databasesOf(below(path)).isEmpty();
  }

  /** One thread at a time, because another node answers with all series of its region. */
  private synchronized Decision decide(Policy policy, long catalogVersion) throws StatusException {
    List<UUID> now = regionsOf(below(policy.database())).stream().map(RegionAccess::id).toList();
    Decision before = decisions.getIfPresent(policy);
    boolean holds = before != null && (before.separate() || before.regions().equals(now));
    Decision decision =
        new Decision(holds ? before.separate() : isSeparate(policy), catalogVersion, now);
    decisions.put(policy, decision);
    return decision;
  }

  private static List<PathPattern> below(String path) {
    return List.of(PathPattern.parse(path).child("**"));
  }

  private List<RegionAccess> regionsOf(List<PathPattern> patterns) throws StatusException {
    List<RegionAccess> all = new ArrayList<>();
    for (String database : regions.databasesOf(patterns)) {
      all.addAll(regions.regions(database));
    }
    return all;
  }

  private boolean isSeparate(Policy policy) throws StatusException {
    if (!regions.features().supports(Feature.RECEIPTS)) {
      return false;
    }
    if (policy.ownPath() == null) {
      // The default policy has one path in any case, so it needs a ConfigNode only at the
      // beginning.
      return isSurelyEmpty(policy.database()) && markAsNew(policy.database());
    }
    boolean separate = hasSeries(policy.ownPath()) || isNew(policy.database());
    if (!separate) {
      LOG.warn(
          "The retention policies of {} share their series, because it was filled before"
              + " version 0.4.0 or without line protocol. To keep one apart, write it to the database {}.",
          policy.database(),
          policy.ownPath());
    }
    return separate;
  }

  /** Another writer adds the receipt before its series, so the receipt is looked for last. */
  private boolean isNew(String database) throws StatusException {
    return hasSeries(database) ? receipts.contains(receipt(database)) : markAsNew(database);
  }

  private boolean markAsNew(String database) throws StatusException {
    receipts.applyOnce(receipt(database), () -> {});
    return true;
  }

  private static Receipt receipt(String database) {
    return new Receipt("influxdb " + database, 0, "");
  }

  private boolean isSurelyEmpty(String database) {
    try {
      return !hasSeries(database);
    } catch (StatusException e) {
      LOG.debug("A region of {} does not answer; its other regions stay writable", database, e);
      return false;
    }
  }

  private boolean hasSeries(String path) throws StatusException {
    List<PathPattern> below = below(path);
    AtomicBoolean found = new AtomicBoolean();
    // One device with series is enough.
    ListingMeter firstOnly =
        (device, series) -> {
          if (series > 0) {
            found.set(true);
            throw new StatusException(StatusCode.ILLEGAL_PARAMETER, "the listing has ended");
          }
        };
    try {
      for (RegionAccess region : regionsOf(below)) {
        if (!region.ask(new SeriesRequest(below, null, firstOnly)).isEmpty()) {
          return true;
        }
      }
    } catch (StatusException e) {
      if (!found.get()) {
        throw e;
      }
    }
    return found.get();
  }
}
