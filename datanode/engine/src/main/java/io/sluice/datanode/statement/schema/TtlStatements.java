package io.sluice.datanode.statement.schema;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.Catalog;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.common.ttl.TtlRules;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.TtlStatement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.tsfile.enums.TSDataType;

/** Executes statements about the TTL of databases and devices. Thread-safe. */
public final class TtlStatements {
  /** The value that UNSET TTL sends to a ConfigNode. */
  private static final long NO_TTL = 0;

  private final ClusterRegions regions;
  private final ConfigNodeClient configNode;

  public TtlStatements(ClusterRegions regions, ConfigNodeClient configNode) {
    this.regions = regions;
    this.configNode = configNode;
  }

  public StatementResult execute(TtlStatement statement) throws StatusException {
    if (statement instanceof TtlStatement.Set set) {
      return change(set.pattern(), set.ttlMs());
    }
    if (statement instanceof TtlStatement.Unset unset) {
      return change(unset.pattern(), NO_TTL);
    }
    return show(((TtlStatement.Show) statement).patterns().stream().map(PathPattern::of).toList());
  }

  /**
   * Returns when this node has the change too; other nodes learn of it with their next heartbeat.
   */
  private StatementResult change(List<String> pattern, long ttlMs) throws StatusException {
    PathPattern path = PathPattern.of(pattern);
    boolean rules = regions.features().supports(Feature.TTL_RULES);
    regions.refreshIfReachable();
    if (databases(List.of(path)).isEmpty() && DatabaseTtl.isRule(path) && ttlMs != NO_TTL) {
      regions.features().require(Feature.TTL_RULES);
    }
    long sentMs = ttlMs == DatabaseTtl.INF && !rules ? NO_TTL : ttlMs;
    RemoteFailure.check(configNode.call(leader -> leader.setTtl(path.toString(), sentMs)));
    regions.refresh();
    if (regions.catalog().getReceivedTtlRulesSize() > 0) {
      return new StatementResult.Done(
          "A receiver has set TTLs, which can take precedence. See SHOW RECEIVED SETTINGS and SHOW ALL TTL.");
    }
    return new StatementResult.Done(ttlMs == NO_TTL ? "" : noteOnKept(path, ttlMs));
  }

  /** Names the databases whose TTL a pattern has not replaced. */
  private String noteOnKept(PathPattern path, long ttlMs) {
    long storedMs = ttlMs == DatabaseTtl.INF ? DatabaseTtl.FOREVER : ttlMs;
    List<DatabaseInfo> kept =
        databases(List.of(path)).stream().filter(info -> info.getTtlMs() != storedMs).toList();
    return kept.isEmpty()
        ? ""
        : "%d database(s) keep a TTL that was set for another path, for example %s. To change it, name the database, or run UNSET TTL first."
            .formatted(kept.size(), kept.get(0).getName());
  }

  private List<DatabaseInfo> databases(List<PathPattern> patterns) {
    return regions.catalog().getDatabases().stream()
        .filter(info -> patterns.stream().anyMatch(pattern -> pattern.matches(info.getName())))
        .toList();
  }

  private StatementResult show(List<PathPattern> patterns) throws StatusException {
    regions.refreshDatabases(patterns);
    Map<String, Long> ttls = new TreeMap<>();
    TtlRules inForce = rulesOf(regions.catalog());
    databases(patterns)
        .forEach(
            info ->
                ttls.put(info.getName(), inForce.of(info.getName(), info.getTtlMs()).databaseMs()));
    Map<String, Long> rules = inForce.all();
    rules.forEach(
        (path, ttlMs) -> {
          // The row of a database shows the TTL of its devices, not that of a device with its name.
          boolean hidden = ttls.containsKey(path) && !rules.containsKey(path + ".**");
          if (!hidden
              && patterns.stream().anyMatch(pattern -> pattern.includes(PathPattern.parse(path)))) {
            ttls.put(path, ttlMs);
          }
        });
    ResultTable table = new ResultTable().text("Database").columns(TSDataType.INT64, "TTL");
    ttls.forEach((path, ttlMs) -> table.row(path, ttlMs == DatabaseTtl.FOREVER ? null : ttlMs));
    return table.result();
  }

  static TtlRules rulesOf(Catalog catalog) {
    return new TtlRules(catalog.getTtlRules(), catalog.getReceivedTtlRules());
  }
}
