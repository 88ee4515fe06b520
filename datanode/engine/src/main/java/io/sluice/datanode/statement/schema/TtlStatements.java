package io.sluice.datanode.statement.schema;

import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.DatabaseInfo;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.TtlStatement;
import java.util.Comparator;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** Executes statements about the TTL of databases. Thread-safe. */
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
    String databases = String.join(".", pattern);
    RemoteFailure.check(configNode.call(leader -> leader.setTtl(databases, ttlMs)));
    regions.refresh();
    return new StatementResult.Done();
  }

  private StatementResult show(List<PathPattern> patterns) {
    regions.refreshIfReachable();
    ResultTable table = new ResultTable().text("Database").columns(TSDataType.INT64, "TTL");
    regions.catalog().getDatabases().stream()
        .filter(info -> patterns.stream().anyMatch(pattern -> pattern.matches(info.getName())))
        .sorted(Comparator.comparing(DatabaseInfo::getName))
        .forEach(info -> table.row(info.getName(), info.isSetTtlMs() ? info.getTtlMs() : null));
    return table.result();
  }
}
