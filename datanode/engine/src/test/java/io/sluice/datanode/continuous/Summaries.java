package io.sluice.datanode.continuous;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.engine.Engine;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.loopback.RegionNode;
import io.sluice.datanode.replication.replica.RegionOptions;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.sql.SqlParser;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.storage.read.RowBlocks;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Runs statements and continuous queries on real regions of two nodes, with a clock that tests set.
 */
final class Summaries implements AutoCloseable {
  /** Time 0 of the tests: a Monday in 2024, at midnight in UTC. */
  static final long START_MS = Instant.parse("2024-03-25T00:00:00Z").toEpochMilli();

  final InProcessCluster<RegionNode> cluster;
  private final StatementExecutor executor;
  private final StartedRuns runs;

  Summaries(Path folder) throws Exception {
    cluster = InProcessCluster.start(folder, 2, RegionNode.factory(RegionOptions.DEFAULT));
    var fakes = new FakeCluster();
    Engine engine =
        fakes.engine(StatementExecutor.Options.defaults(folder), cluster.node(1).clusterRegions);
    executor = engine.statements();
    runs = engine.continuousRuns(fakes.queryMemory, MonotonicClock.SYSTEM);
  }

  /** Executes statements, in which {@code @5} stands for second 5 of the test. */
  void run(String... statements) throws StatusException {
    for (String statement : statements) {
      execute(statement);
    }
  }

  private StatementResult execute(String statement) throws StatusException {
    String sql =
        Pattern.compile("@(-?\\d+)")
            .matcher(statement)
            .replaceAll(second -> String.valueOf(ms(Long.parseLong(second.group(1)))));
    return executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  static long ms(long second) {
    return START_MS + 1_000 * second;
  }

  /** Returns the rows that have a value, as "second=value,value". */
  List<String> rows(String query) throws StatusException {
    var result = (StatementResult.Rows) execute(query);
    List<String> rows = new ArrayList<>();
    try (RowBlocks blocks = result.blocks()) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          List<String> values = new ArrayList<>();
          for (ResultColumn column : result.columns()) {
            Column cells = block.getColumn(column.block());
            values.add(cells.isNull(row) ? "" : cells.getObject(row).toString());
          }
          if (!String.join("", values).isEmpty()) {
            rows.add(
                (block.getTimeByIndex(row) - START_MS) / 1_000 + "=" + String.join(",", values));
          }
        }
      }
    }
    return rows;
  }

  /** Returns a continuous query that is created at second 0. */
  Query create(String clauses, String select) {
    return new Query("CREATE CQ q " + clauses + " BEGIN " + select + " END");
  }

  /** Stands in for the ConfigNode's part of a query. */
  final class Query {
    private final String statement;
    QueryProgress progress = QueryProgress.from(START_MS);

    private Query(String statement) {
      this.statement = statement;
    }

    /** Executes the latest run that is due when the clock shows this second. */
    void runAt(long second) throws Exception {
      var definition =
          (ContinuousQueryStatement.Create)
              SqlParser.parse(statement, TimeBase.UTC_MS, Instant.EPOCH);
      long dueMs =
          ms(second) - Math.floorMod(ms(second) - definition.boundaryMs(), definition.everyMs());
      var run =
          new ContinuousQueryRun(
                  "q",
                  1,
                  statement,
                  "Z",
                  "root",
                  dueMs - definition.startOffsetMs(),
                  dueMs - definition.endOffsetMs())
              .setProgress(progress.toBytes());
      while (true) {
        try {
          progress = QueryProgress.of(runs.run(run).getProgress());
          return;
        } catch (StatusException e) {
          if (e.code() != StatusCode.STILL_WORKING) {
            throw e;
          }
        }
      }
    }
  }

  @Override
  public void close() {
    runs.close();
    cluster.close();
  }
}
