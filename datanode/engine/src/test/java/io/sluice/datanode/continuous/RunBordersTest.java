package io.sluice.datanode.continuous;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.rpc.ContinuousQueryRun;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.sql.statement.ContinuousQueryStatement;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.tsfile.read.common.block.TsBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs queries as if 0.6.0 had stored them, and compares their results with those of one SELECT.
 * CREATE must reject exactly those that differ.
 */
class RunBordersTest {
  private static final long MINUTE_MS = 60_000;

  /** The rows and the runs end here. The results of the first half are compared. */
  private static final long END_MS = 360 * MINUTE_MS;

  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();
  private final StartedRuns runs =
      cluster.engine().continuousRuns(cluster.queryMemory, MonotonicClock.SYSTEM);

  private StatementResult execute(String sql) throws StatusException {
    return executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  /** The value is 1 for 45 minutes and then 0 for 45 minutes, in a row every five minutes. */
  @BeforeEach
  void rows() throws StatusException {
    execute(
        LongStream.range(0, END_MS / (5 * MINUTE_MS))
            .mapToObj(row -> "(%d, %d)".formatted(row * 5 * MINUTE_MS, 1 - row / 9 % 2))
            .collect(Collectors.joining(",", "INSERT INTO root.p.a(time, v) VALUES ", "")));
  }

  @AfterEach
  void close() {
    runs.close();
  }

  private List<String> results(String query) throws StatusException {
    List<String> rows = new ArrayList<>();
    var result = (StatementResult.Rows) execute(query);
    try (var blocks = result.blocks()) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          if (block.getTimeByIndex(row) < END_MS / 2) {
            rows.add(
                block.getTimeByIndex(row) / MINUTE_MS
                    + "="
                    + block.getColumn(result.columns().get(0).block()).getObject(row));
          }
        }
      }
    }
    return rows;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          EVERY 1h           | count(v) | GROUP BY CONDITION(v > 0, KEEP>=1)    | GROUP BY CONDITION
          EVERY 1h RANGE 2h  | count(v) | GROUP BY VARIATION(v)                 | GROUP BY VARIATION
          EVERY 1h           | count(v) | GROUP BY SESSION(10m)                 | GROUP BY SESSION
          EVERY 1h           | count(v) | GROUP BY COUNT(v, 5)                  | GROUP BY COUNT
          EVERY 1h           | non_zero_count(v)    | ""                        | non_zero_count
          EVERY 1h           | zero_duration(v)     | ""                        | zero_duration
          EVERY 1h           | change_points(v)     | ""                        | change_points
          EVERY 1h RANGE 2h  | equal_size_bucket_agg_sample(v, 'proportion'='0.2') | "" | buckets
          EVERY 20m RANGE 1h | count(v) | GROUP BY (1h) FILL(PREVIOUS)          | different timestamps
          EVERY 30m          | count(v) | GROUP BY (1h) FILL(PREVIOUS)          | cut a window
          EVERY 90m          | count(v) | GROUP BY (1h) ORDER BY TIME           | cut a window
          EVERY 1h           | count(v) | GROUP BY (1h, 20m) FILL(LINEAR)       | cut a window
          EVERY 15m          | count(v) | GROUP BY (HOUR, 'UTC') FILL(PREVIOUS) | cut a window
          EVERY 25m RANGE 1h | count(v) | GROUP BY (HOUR, 'UTC') FILL(PREVIOUS) | cut a window
          EVERY 1h RANGE 2h  | count(v) | GROUP BY (3mo)                        | months
          EVERY 1h RANGE 2h  | count(v) | GROUP BY (1mo) FILL(PREVIOUS)         | months
          EVERY 1h           | v + 1    | ""                                    |
          EVERY 1h RANGE 2h  | v        | WHERE v > 0                           |
          EVERY 1h           | count(v) | GROUP BY (30m) FILL(PREVIOUS)         |
          EVERY 1h RANGE 150m, 30m | count(v) | GROUP BY (30m) FILL(LINEAR)     |
          EVERY 1h RANGE 100m | count(v) | GROUP BY (1h, 20m) FILL(PREVIOUS)    |
          EVERY 20m RANGE 1h | count(v) | GROUP BY (1h, 20m) FILL(PREVIOUS)     |
          EVERY 15m RANGE 1h | count(v) | GROUP BY (HOUR, 'UTC') FILL(PREVIOUS) |
          EVERY 25m RANGE 85m | count(v) | GROUP BY (HOUR, 'UTC') FILL(PREVIOUS) |
          """)
  void createRejectsTheQueriesThatStoreFalsePeriods(
      String resample, String column, String clauses, String cause) throws StatusException {
    String create =
        "CREATE CQ q RESAMPLE %s BEGIN SELECT %s INTO root.c.a(v) FROM root.p.a %s END"
            .formatted(resample, column, clauses);
    ContinuousQueryStatement.Create query =
        QueryDefinitions.parse(create, "Z", TimePrecision.MILLISECOND, 0);
    for (long dueMs = 0; dueMs <= END_MS; dueMs += query.everyMs()) {
      runs.run(
          new ContinuousQueryRun(
              "q",
              1,
              create,
              "Z",
              "root",
              dueMs - query.startOffsetMs(),
              dueMs - query.endOffsetMs()));
    }
    List<String> stored = results("SELECT v FROM root.c.a WHERE time >= 0");
    List<String> right =
        results(
            "SELECT %s FROM root.p.a RAW WHERE time >= 0 AND time < %d %s"
                .formatted(column, END_MS, clauses.replace("WHERE", "AND")));

    if (cause == null) {
      assertThat(stored).isNotEmpty().isEqualTo(right);
      execute(create);
    } else {
      assertThat(stored).isNotEmpty().isNotEqualTo(right);
      assertThatThrownBy(() -> execute(create))
          .hasMessageContainingAll("Cannot create continuous query q.", cause);
    }
  }

  @Test
  void queriesWhoseWindowsDoNotDependOnTheirRunsAreAccepted() throws StatusException {
    List<String> queries =
        List.of(
            "EVERY 20s BEGIN SELECT max_value(v) INTO root.c.a(v) FROM root.p.a",
            "EVERY 20s RANGE 40s, 20s BEGIN SELECT max_value(v) INTO root.c.a(v) FROM root.p.a GROUP BY (10s) FILL(100.0)",
            "EVERY 7s BEGIN SELECT max_value(v) INTO root.c.a(v) FROM root.p.a GROUP BY (1m, 20s)",
            "EVERY 1h BEGIN SELECT max_value(v) INTO root.c.a(v) FROM root.p.a GROUP BY (1mo)",
            "EVERY 1h BEGIN SELECT top_k(v, 'k'='1') INTO root.c.a(v) FROM root.p.a");
    for (int i = 0; i < queries.size(); i++) {
      execute("CREATE CQ q%d RESAMPLE %s END".formatted(i, queries.get(i)));
    }
    assertThat(cluster.configNode.continuousQueries).hasSameSizeAs(queries);
  }

  @Test
  void aSettingForSendersIsRejectedToo() {
    String set =
        "ALTER SENDERS '*' SET continuous_queries='CREATE CQ q RESAMPLE EVERY %s BEGIN SELECT count(v) INTO root.c.a(v) FROM root.p.a RAW GROUP BY %s END'";
    assertThatThrownBy(() -> execute(set.formatted("1h", "SESSION(1m)")))
        .hasMessageContainingAll("query q", "GROUP BY SESSION");
    assertThatThrownBy(() -> execute(set.formatted("6M", "(1m)"))).hasMessageContaining("6mo");
    assertThatThrownBy(() -> execute("ALTER SENDERS '*' SET ttl='root.p.** 1M30s'"))
        .hasMessageContaining("1mo30s");
  }
}
