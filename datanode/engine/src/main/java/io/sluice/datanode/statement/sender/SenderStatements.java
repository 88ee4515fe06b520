package io.sluice.datanode.statement.sender;

import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.RevokeSenderResp;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SendersResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.ShownTime;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.SenderStatement;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.tsfile.enums.TSDataType;

/** Executes SHOW SENDERS, DROP SENDER and REVOKE SENDER. Thread-safe. */
public final class SenderStatements {
  private final ConfigNodeClient configNode;
  private final ClusterRegions regions;

  public SenderStatements(ConfigNodeClient configNode, ClusterRegions regions) {
    this.configNode = configNode;
    this.regions = regions;
  }

  /** Executes a statement; times are shown in {@code zone}. */
  public StatementResult execute(SenderStatement statement, ZoneId zone) throws StatusException {
    regions.features().require(Feature.SENDER_TABLE);
    if (statement instanceof SenderStatement.Drop drop) {
      String pipe = Objects.requireNonNullElse(drop.pipe(), "");
      RemoteFailure.check(configNode.call(node -> node.dropSender(drop.sender(), pipe)));
      return new StatementResult.Done();
    }
    if (statement instanceof SenderStatement.Revoke revoke) {
      regions.features().require(Feature.REVOCATIONS);
      RevokeSenderResp answer = configNode.call(node -> node.revokeSender(revoke.sender()));
      RemoteFailure.check(answer.getStatus());
      return new StatementResult.Done(answer.getNote());
    }
    return show((SenderStatement.Show) statement, zone);
  }

  /** Returns all senders, including retired ones; none while the cluster is being upgraded. */
  public List<SenderInfo> list() throws StatusException {
    if (!regions.features().supports(Feature.SENDER_TABLE)) {
      return List.of();
    }
    SendersResp answer = configNode.read(node -> node.getSenders());
    RemoteFailure.check(answer.getStatus());
    return answer.getSenders();
  }

  private StatementResult show(SenderStatement.Show show, ZoneId zone) throws StatusException {
    Predicate<SenderInfo> where =
        SenderFilter.of(show.where(), new TimeBase(zone, regions.precision()));
    List<SenderInfo> rows =
        list().stream()
            .filter(row -> !row.isRetired() && where.test(row))
            .skip(show.rows().offset())
            .limit(show.rows().limit() == 0 ? Long.MAX_VALUE : show.rows().limit())
            .toList();
    ResultTable table = new ResultTable();
    for (SenderColumn column : SenderColumn.ALL) {
      boolean number = column.type() == SenderColumn.Type.NUMBER;
      table.columns(number ? TSDataType.INT64 : TSDataType.TEXT, column.name());
    }
    return table
        .rowsOf(
            rows,
            row -> SenderColumn.ALL.stream().map(column -> shown(column, row, zone)).toArray())
        .result();
  }

  private static Object shown(SenderColumn column, SenderInfo row, ZoneId zone) {
    Object value = column.value().apply(row);
    return column.type() == SenderColumn.Type.TIME && value instanceof Long epochMs
        ? ShownTime.of(epochMs, zone)
        : value;
  }
}
