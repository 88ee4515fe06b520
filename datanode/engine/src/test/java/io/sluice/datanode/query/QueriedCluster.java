package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.PrintedTable;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import java.time.ZoneOffset;

/**
 * A cluster of fakes whose answers are short enough to stand beside their statements. Closing it
 * checks that the queries have left no scan open.
 */
final class QueriedCluster implements AutoCloseable {
  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();

  StatementResult execute(String sql) throws StatusException {
    return executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  /** The table on one line, without blanks; of times the milliseconds. */
  String ask(String sql) throws StatusException {
    return PrintedTable.of((StatementResult.Rows) execute(sql))
        .replace(" ", "")
        .replaceAll("1970-01-01T00:00:00(\\.00([0-9]))?Z", "$2")
        .strip()
        .replace("\n", ";");
  }

  @Override
  public void close() {
    assertThat(cluster.openScans()).isZero();
  }
}
