package io.sluice.confignode.thrift;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.rpc.ContinuousQueriesResp;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.confignode.core.command.ContinuousQueryCommand;
import io.sluice.confignode.core.metadata.ContinuousQuery;
import java.util.Collection;
import java.util.Map;

/** Continuous queries as the wire has them. */
public final class ContinuousQueryConverter {
  private ContinuousQueryConverter() {}

  /** One that is yet to be created: its generation and first run are not known. */
  public static ContinuousQuery query(ContinuousQueryInfo info) {
    return new ContinuousQuery(
        info.getName(),
        info.getStatement(),
        info.getZone(),
        info.getUser(),
        info.getEveryMs(),
        info.getStartOffsetMs(),
        info.getEndOffsetMs(),
        info.isDiscards(),
        0,
        0);
  }

  /** Lists the queries, unless the caller knows their definitions. */
  public static ContinuousQueriesResp listing(
      Collection<ContinuousQuery> queries, Map<String, String> failures, long knownVersion) {
    // A new query has the highest generation so far, and a drop lowers the count.
    long newest = queries.stream().mapToLong(ContinuousQuery::generation).max().orElse(0);
    long version = 1 + newest * (ContinuousQueryCommand.QUERIES_MAX + 1) + queries.size();
    var answer = new ContinuousQueriesResp().setVersion(version);
    return version == knownVersion
        ? answer
        : answer.setQueries(
            queries.stream()
                .map(query -> info(query).setLastError(failures.get(query.name())))
                .toList());
  }

  private static ContinuousQueryInfo info(ContinuousQuery query) {
    return new ContinuousQueryInfo(
            query.name(),
            query.statement(),
            query.zone(),
            query.user(),
            query.everyMs(),
            query.startOffsetMs(),
            query.endOffsetMs(),
            query.discards())
        .setProgress(query.progress().map(QueryProgress::toBytes).orElse(null));
  }
}
