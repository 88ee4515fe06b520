package io.sluice.datanode.statement.schema;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rpc.SpaceQuotaInfo;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.quota.SpaceQuotas;
import io.sluice.datanode.request.SpaceUsage;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.QuotaStatement;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.LongFunction;

/** Executes statements about the space quotas of databases. Thread-safe. */
public final class QuotaStatements {
  private static final double GIB = 1 << 30;
  private static final SpaceQuotaInfo NO_QUOTA =
      new SpaceQuotaInfo(
          QuotaStatement.UNLIMITED, QuotaStatement.UNLIMITED, QuotaStatement.UNLIMITED);

  private final ClusterRegions regions;
  private final ConfigNodeClient configNode;

  public QuotaStatements(ClusterRegions regions, ConfigNodeClient configNode) {
    this.regions = regions;
    this.configNode = configNode;
  }

  public StatementResult execute(QuotaStatement statement) throws StatusException {
    regions.features().require(Feature.SPACE_QUOTAS);
    if (statement instanceof QuotaStatement.Set set) {
      SpaceQuotaInfo change = new SpaceQuotaInfo(set.devices(), set.series(), set.diskBytes());
      RemoteFailure.check(configNode.call(node -> node.setSpaceQuota(set.databases(), change)));
      regions.refresh();
      return new StatementResult.Done();
    }
    return show(((QuotaStatement.Show) statement).databases());
  }

  private StatementResult show(List<String> named) throws StatusException {
    regions.refreshForRead(List.of(PathPattern.ALL));
    Map<String, SpaceQuotaInfo> quotas = SpaceQuotas.of(regions.catalog());
    ResultTable table = new ResultTable().text("Database", "QuotaType", "Limit", "Used");
    for (String database : new TreeSet<>(named.isEmpty() ? quotas.keySet() : named)) {
      SpaceQuotaInfo quota = quotas.getOrDefault(database, NO_QUOTA);
      SpaceUsage used = SpaceQuotas.measure(regions, database);
      table.row(
          database,
          "diskSize",
          limit(quota.getDiskBytes(), QuotaStatements::gibibytes),
          gibibytes(used.diskBytes()));
      table.row(
          database,
          "deviceNum",
          limit(quota.getDevices(), Long::toString),
          Long.toString(used.devices()));
      table.row(
          database,
          "timeSeriesNum",
          limit(quota.getSeries(), Long::toString),
          Long.toString(used.series()));
    }
    return table.result();
  }

  private static String limit(long value, LongFunction<String> format) {
    return value == QuotaStatement.UNLIMITED ? "unlimited" : format.apply(value);
  }

  /** Formats a size as IoTDB does, in whole mebibytes. */
  private static String gibibytes(long bytes) {
    return (bytes >> 20 << 20) / GIB + "G";
  }
}
