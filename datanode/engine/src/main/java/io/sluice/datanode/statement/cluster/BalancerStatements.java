package io.sluice.datanode.statement.cluster;

import io.sluice.common.rpc.BalanceRow;
import io.sluice.common.rpc.BalancerResp;
import io.sluice.common.rpc.ConfigNodeService;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.ClusterStatement;
import java.util.stream.Collectors;
import org.apache.tsfile.enums.TSDataType;

/** Executes SHOW BALANCER, CANCEL ALL MIGRATIONS and UNPIN REGION. Thread-safe. */
record BalancerStatements(ConfigNodeClient configNode) {
  static boolean handles(ClusterStatement statement) {
    return statement instanceof ClusterStatement.ShowBalancer
        || statement instanceof ClusterStatement.CancelMigrations
        || statement instanceof ClusterStatement.UnpinRegions;
  }

  StatementResult execute(ClusterStatement statement) throws StatusException {
    if (statement instanceof ClusterStatement.ShowBalancer) {
      return show();
    }
    RemoteFailure.check(
        configNode.call(
            node ->
                statement instanceof ClusterStatement.UnpinRegions unpin
                    ? node.unpinRegions(unpin.regions())
                    : node.cancelMigrations()));
    return new StatementResult.Done();
  }

  private StatementResult show() throws StatusException {
    BalancerResp answer = configNode.call(ConfigNodeService.Iface::getBalancer);
    RemoteFailure.check(answer.getStatus());
    ResultTable table =
        new ResultTable()
            .text("Action", "Status", "Regions")
            .columns(TSDataType.INT32, "FromNode", "ToNode")
            .columns(TSDataType.INT64, "Bytes", "CopiedBytes", "SecondsLeft")
            .text("Message");
    for (BalanceRow row : answer.getRows()) {
      table.row(
          row.getAction(),
          row.getStatus(),
          row.getRegions().isEmpty()
              ? null
              : row.getRegions().stream().map(String::valueOf).collect(Collectors.joining(", ")),
          row.isSetFromNode() ? row.getFromNode() : null,
          row.isSetToNode() ? row.getToNode() : null,
          row.isSetBytes() ? row.getBytes() : null,
          row.isSetCopiedBytes() ? row.getCopiedBytes() : null,
          row.isSetSecondsLeft() ? row.getSecondsLeft() : null,
          row.getMessage());
    }
    return table.result();
  }
}
