package io.sluice.datanode.statement.sender;

import io.sluice.common.feature.Feature;
import io.sluice.common.rpc.RevokeSenderResp;
import io.sluice.common.rpc.SenderInfo;
import io.sluice.common.rpc.SendersResp;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.SenderStatement;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;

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
    var show = (SenderStatement.Show) statement;
    return new Listing<>("SHOW SENDERS", "State = 'SILENT'", SenderColumns.ALL)
        .show(
            list().stream().filter(row -> !row.isRetired()),
            show.where(),
            show.rows(),
            new TimeBase(zone, regions.precision()));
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
}
