package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Query syntax that IoTDB has added since version 1.2. */
class NewerDialectTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void write() throws StatusException {
    cluster.execute("create timeseries root.p.a.n INT32");
    cluster.execute("create timeseries root.p.a.t TEXT");
    cluster.execute("create timeseries root.p.b.m INT32");
    cluster.execute(
        "insert into root.p.a(time, n, t) values (1, 1, '50%'), (2, null, 'a\\b'), (3, null, '7'), (5, null, 'x\n'), (8, 8, '🌡!')");
    cluster.execute("insert into root.p.b(time, m) values (1, 1), (4, 4)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '^',
      textBlock =
          """
          count_time(*) from root.p.* => 6
          count_time(*) from root.p.* where n > 0 => 2
          count_time(*) from root.p.* align by device => root.p.a,5 / root.p.b,2
          count_time(*), count(n) from root.p.a group by ([0, 12), 4ms) => 3,1 / 1,0 / 1,1
          count_time(*) from root.p.* group by session(2ms) => 5 / 1
          count_time(*) from root.p.* order by count_time(*) align by device => root.p.b,2 / root.p.a,5
          count_time(*) from root.none =>
          count_time(n) from root.p.a => 701: The parameter of count_time aggregation can only be '*'.
          count_time(*) from root.p.* group by level = 1 => 701: count_time cannot be combined
          count_time(*) from root.p.* group by tags(k) => 701: count_time cannot be combined
          n, length(t) from root.p.a fill(previous, 2ms) => 1,3 / 1,3 / 1,1 / null,2 / 8,3
          n, length(t) from root.p.a order by time desc fill(previous, 3ms) => 8,3 / null,2 / 1,1 / 1,3 / 1,3
          last_value(n) from root.p.a group by ([1970-01-01, 1970-04-01), 1mo) fill(previous, 1mo) => 8 / 8 / null
          n from root.p.a fill(linear, 2ms) => 701: Only FILL(PREVIOUS) support
          count(n) from root.p.a group by ([1969-12-01, 1970-02-02), 1mo1d) => 2 / 0
          case when t regexp '[0-9]$' then cast(t as int32) else -1 end from root.p.a limit 3 => -1.0 / -1.0 / 7.0
          case when t = '7' then cast(cast(t as int32) as text) else t end from root.p.a where time > 2 limit 1 => 7
          count(m) from root.p.* group by variation(m, 1) align by device => root.p.b,1 / root.p.b,1
          count(n), count(m) from root.p.* group by variation(m, 5) align by device => root.p.b,null,2
          count(m) from root.p.* group by count(none, 1) align by device => 701: none in group by clause doesn't exist.
          sum(top_k(n, 'k'='1')), count(t) from root.p.a => 8.0,5
          top_k(n + m, 'k'='1') from root.p.* align by device =>
          sum(n) as total, count(n) as points into root.q.a(::) from root.p.a => sum(root.p.a.n),root.q.a.total,1 / count(root.p.a.n),root.q.a.points,1
          m + 1 as next into root.q.::(::) from root.p.* align by device => root.p.b,m + 1,root.q.b.next,2
          m as `a b` into root.q.${2}(::) from root.p.b => root.p.b.m,root.q.b.`a b`,2
          m as `time` into root.q.a(::) from root.p.b => 701: SELECT INTO: the alias 'time' cannot be
          m + 1 as next into root.q.a(${3}) from root.p.b => root.p.b.m + 1,root.q.a.m,2
          """)
  void queries(String query, String expected) {
    cluster.check("select " + query, expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '^',
      textBlock =
          """
          like '%!%' escape '!' => 1
          like '%!!' escape '!' => 8
          like '%\\%' => 1
          like 'a\\b' escape '' => 2
          like 'a\\_' escape '!' => 2
          like 'a\\\\b' escape '\\' => 2
          like 'x' =>
          like 'x_' => 5
          like '_!' => 8
          like '🌡%' => 8
          not like '%_%_%_%' => 3 / 5 / 8
          not regexp '[0-9]' => 2 / 5 / 8
          like 'a!b' escape '!' => 701: In a LIKE pattern, the escape character must be followed
          like 'a' escape '!!' => 701: ESCAPE requires a single character
          """)
  void patterns(String query, String expected) {
    cluster.check(
        "select cast(time + length(t) * 0 as int32) from root.p.a where t " + query, expected);
  }

  @Test
  void aPatternWithManyWildcardsDoesNotBacktrackExponentially() throws StatusException {
    cluster.execute("insert into root.p.c(time, t) values (1, '" + "a".repeat(500) + "')");
    cluster.check("select count(t) from root.p.c where t like '" + "%a".repeat(50) + "b'", "0");
  }

  @Test
  void countTimeIsNamedWithoutItsSeries() throws StatusException {
    assertThat(cluster.ask("select COUNT_TIME(*) from root.p.*")).startsWith("|count_time(*)|");
  }
}
