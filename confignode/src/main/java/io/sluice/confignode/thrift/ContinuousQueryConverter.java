package io.sluice.confignode.thrift;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.rpc.ContinuousQueryInfo;
import io.sluice.confignode.core.metadata.ContinuousQuery;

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

  public static ContinuousQueryInfo info(ContinuousQuery query) {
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
