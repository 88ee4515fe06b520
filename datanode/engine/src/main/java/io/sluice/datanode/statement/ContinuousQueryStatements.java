package io.sluice.datanode.statement;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.rpc.ContinuousQueriesResp;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.ShownTime;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.membership.ConfigNodeClient;
import io.sluice.datanode.membership.RemoteFailure;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.SelectInto;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** CREATE, DROP and SHOW CONTINUOUS QUERY. Thread-safe. */
final class ContinuousQueryStatements {
  private final ConfigNodeClient configNode;
  private final int everyMsMin;

  ContinuousQueryStatements(ConfigNodeClient configNode, int everyMsMin) {
    this.configNode = configNode;
    this.everyMsMin = everyMsMin;
  }

  /**
   * @param view of the user whose statement it is
   */
  StatementResult execute(
      ContinuousQueryStatement statement, StatementContext context, UserView view)
      throws StatusException {
    if (statement instanceof ContinuousQueryStatement.Create create) {
      requirePossible(create, context, view);
      ContinuousQueryInfo info =
          new ContinuousQueryInfo(
              create.name(),
              create.text(),
              context.zone().getId(),
              context.user(),
              create.everyMs(),
              create.startOffsetMs(),
              create.endOffsetMs(),
              create.discards());
      RemoteFailure.check(
          configNode.call(node -> node.createContinuousQuery(info, create.boundaryMs())));
      return new StatementResult.Done();
    }
    if (statement instanceof ContinuousQueryStatement.Drop drop) {
      RemoteFailure.check(configNode.call(node -> node.dropContinuousQuery(drop.name())));
      return new StatementResult.Done();
    }
    ContinuousQueriesResp answer = configNode.read(node -> node.getContinuousQueries());
    RemoteFailure.check(answer.getStatus());
    ResultTable table =
        new ResultTable().text("CQId", "Query", "State", "LastError", "ComputedUntil", "Skipped");
    for (ContinuousQueryInfo query : answer.getQueries()) {
      Optional<QueryProgress> progress =
          Optional.ofNullable(query.getProgress()).map(QueryProgress::of);
      table.row(
          query.getName(),
          query.getStatement(),
          state(query),
          query.isSetLastError()
              ? query.getLastError()
              : progress.map(ContinuousQueryStatements::leftOut).orElse(null),
          progress.map(known -> ShownTime.of(known.finishedToMs(), context.zone())).orElse(null),
          progress.map(known -> skipped(known.lost(), context.zone())).orElse(null));
    }
    return table.result();
  }

  private static String leftOut(QueryProgress progress) {
    return progress.leftOut() == 0
        ? null
        : progress.leftOut() + " series left out, such as " + progress.leftOutCause();
  }

  private static String skipped(List<TimeRange> lost, ZoneId zone) {
    return lost.isEmpty()
        ? null
        : lost.stream()
            .map(
                period ->
                    ShownTime.of(period.first(), zone)
                        + " to "
                        + (period.last() == Long.MAX_VALUE
                            ? "the next run"
                            : ShownTime.of(period.last() + 1, zone)))
            .collect(Collectors.joining(", "));
  }

  /** The ConfigNode removes the user's name from a query when it drops the user. */
  private static String state(ContinuousQueryInfo query) {
    if (query.getUser().isEmpty()) {
      return "INACTIVE";
    }
    return query.isSetLastError() ? "FAILING" : "ACTIVE";
  }

  /** Refuses queries that could never run. */
  private void requirePossible(
      ContinuousQueryStatement.Create create, StatementContext context, UserView view)
      throws StatusException {
    if (create.everyMs() < everyMsMin) {
      throw new StatusException(
          StatusCode.INTERNAL_ERROR,
          ("CQ: Every interval [%d] should not be lower than the"
                  + " `continuous_query_minimum_every_interval` [%d] configured.")
              .formatted(create.everyMs(), everyMsMin));
    }
    SelectInto query = create.query();
    SelectInto once = new SelectInto(query.query().within(new TimeRange(0, 0)), query.targets());
    view.copies().rows(once, context.zone(), context.memory()).blocks().close();
  }
}
