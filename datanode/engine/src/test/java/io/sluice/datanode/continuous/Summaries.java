package io.sluice.datanode.continuous;

import static org.awaitility.Awaitility.await;

import io.sluice.common.continuous.QueryProgress;
import io.sluice.common.continuous.ResultState;
import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.common.time.WallClock;
import io.sluice.datanode.engine.Engine;
import io.sluice.datanode.loopback.InProcessCluster;
import io.sluice.datanode.loopback.RegionNode;
import io.sluice.datanode.query.into.StoredQueries;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.sql.SqlParser;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.merge.TsFileMerger;
import io.sluice.storage.tsfile.write.SealOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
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
  final FakeCluster fakes = new FakeCluster();
  private final Path folder;
  private StatementExecutor executor;
  private StartedRuns runs;

  Summaries(Path folder) throws Exception {
    this.folder = folder;
    cluster =
        InProcessCluster.start(
            folder, 2, RegionNode.merging(new TsFileMerger(SealOptions.DEFAULT)));
    startEngine();
  }

  private void startEngine() {
    Engine engine =
        fakes.engine(StatementExecutor.Options.defaults(folder), cluster.node(1).clusterRegions);
    executor = engine.statements();
    runs = engine.continuousRuns(fakes.queryMemory, MonotonicClock.SYSTEM);
  }

  /** Restarts the nodes, which thereby forget the times of their writes. */
  void restart() throws Exception {
    runs.close();
    for (RegionNode node : cluster.nodes) {
      node.stop();
      node.start();
    }
    cluster.refresh();
    startEngine();
  }

  /** Puts all rows of each region of a database into one file. */
  void merge(String database) throws Exception {
    for (RegionNode node : cluster.nodes) {
      for (LocalRegion region : node.host.all()) {
        if (region.database().equals(database)) {
          cluster.node(1).routes.to(region.id()).flush().join();
          List<SealedFile> files = region.image().files();
          if (files.size() > 1) {
            region
                .propose(
                    new LogEntry.Compact(
                        -1, files.get(files.size() - 1).end(), /* applyDeletions= */ true))
                .join();
            region.flush().join();
            await()
                .pollInterval(Duration.ofMillis(5))
                .until(() -> region.image().files().size() <= 1);
          }
        }
      }
    }
  }

  /** Removes the rows of a device before a second from the files, as its own TTL does. */
  void removeExpired(String database, String device, long second) throws Exception {
    merge(database);
    RegionAccess region = cluster.node(1).clusterRegions.regionForWriting(device);
    long end =
        cluster.nodes.stream()
            .flatMap(node -> node.host.all().stream())
            .filter(one -> one.id().equals(region.id()))
            .flatMap(one -> one.image().files().stream())
            .findAny()
            .orElseThrow()
            .end();
    region
        .propose(new LogEntry.ExpireDevices(ms(second), end, new TreeSet<>(List.of(device))))
        .join();
    region.flush().join();
    await().until(() -> rows("SELECT * FROM " + device + " WHERE time < @" + second).isEmpty());
  }

  void deleteDatabase(String name) throws StatusException {
    cluster.configNode.change(
        catalog -> {
          catalog.getDatabases().removeIf(one -> one.getName().equals(name));
          catalog.getRegions().removeIf(one -> one.getDatabase().equals(name));
        });
    cluster.refresh();
  }

  /** Sets a TTL that hides the rows before a second of the test. */
  void expireBefore(String database, long second) throws StatusException {
    cluster.configNode.change(
        catalog ->
            catalog.getDatabases().stream()
                .filter(one -> one.getName().equals(database))
                .forEach(one -> one.setTtlMs(WallClock.SYSTEM.nowMs() - ms(second))));
    cluster.refresh();
  }

  /** Executes a statement and returns its note. */
  String note(String statement) throws StatusException {
    StatementResult result = execute(statement);
    if (result instanceof StatementResult.Rows rows) {
      rows.blocks().close();
      return rows.note();
    }
    return ((StatementResult.Done) result).note();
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

  /** Creates a query with a statement, so that the others know it. */
  Query register(String name, String select) throws StatusException {
    var query = new Query("CREATE CQ " + name + " BEGIN " + select + " END");
    run(query.statement);
    return query;
  }

  /** Stands in for the ConfigNode's part of a query. */
  final class Query {
    private final String statement;
    QueryProgress progress = QueryProgress.from(START_MS).with(ResultState.CREATED);

    private Query(String statement) {
      this.statement = statement;
    }

    /** Recomputes the windows from one second up to another, in a run at the latter. */
    void recompute(long from, long to, boolean force) throws Exception {
      progress =
          progress.with(
              progress
                  .results()
                  .with(new ResultState.Recomputation(new TimeRange(ms(from), ms(to) - 1), force)));
      runAt(to);
    }

    /** Returns the skipped windows as "cause from-to". */
    List<String> skipped() {
      return progress.results().skipped().entries().stream()
          .flatMap(
              entry ->
                  entry.windows().ranges().stream()
                      .map(
                          range ->
                              "%s %d-%d"
                                  .formatted(
                                      entry.cause(),
                                      (range.first() - START_MS) / 1_000,
                                      (range.last() + 1 - START_MS) / 1_000)))
          .toList();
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
                  StoredQueries.store(statement),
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
