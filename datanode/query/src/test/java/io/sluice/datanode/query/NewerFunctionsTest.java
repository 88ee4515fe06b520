package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.query.user.FunctionJar;
import io.sluice.datanode.query.user.NewerFunctions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** User-defined aggregates, column transforms and the newer types of udf-api 2.x. */
class NewerFunctionsTest {
  @TempDir Path folder;
  @AutoClose private QueriedCluster cluster;

  @BeforeEach
  void functionsAndPoints() throws Exception {
    cluster = new QueriedCluster(folder);
    FunctionJar.write(
        folder.resolve("newer.jar"),
        NewerFunctions.class,
        "Listed",
        "Listed$Points",
        "ColumnSum",
        "OddTimes",
        "NextDay");
    FunctionJar.write(folder.resolve("older.jar"), NewerFunctions.class, "TypeName");
    for (String name : List.of("Listed", "ColumnSum", "OddTimes", "NextDay", "TypeName")) {
      cluster.databases.functions.put(
          name.toUpperCase(Locale.ROOT), NewerFunctions.class.getName() + "$" + name);
    }
    cluster.execute("create timeseries root.p.a.n INT32 tags(k=v)");
    cluster.execute("create timeseries root.p.a.m INT32");
    cluster.execute("create timeseries root.p.b.m DOUBLE");
    cluster.execute("create aligned timeseries root.t.a(b BLOB, d DATE, t TIMESTAMP, s STRING)");
    cluster.execute(
        "insert into root.p.a(time, n, m) values (1, 1, 10), (2, null, 20), (3, 3, null), (6, 6, 60)");
    cluster.execute("insert into root.p.b(time, m) values (2, 0.5)");
    cluster.execute(
        "insert into root.t.a(time, b, d, t, s) values (1, X'FF', '2024-02-29', 7, 'x')");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '^',
      textBlock =
          """
          listed(n), count(m) from root.p.a => 1=1 3=3 6=6,3
          listed(n) from root.p.a where m > 10 => 6=6
          listed(n) from root.p.a group by ([0, 8), 2ms) => 1=1 / 3=3 / null / 6=6
          listed(n) from root.p.a group by ([0, 6), 4ms, 2ms) => 1=1 3=3 / 3=3 / null
          listed(n) from root.p.a group by session(2ms) order by listed(n) desc => 6=6 / 1=1 3=3
          listed(m) from root.p.a group by count(m, 1) having length(listed(n)) > 0 => 1=10 / 6=60
          listed(m) from root.p.* where time < 3 group by level = 1 => 1=10 2=20 2=0.5
          listed(n) from root.p.* group by tags(k) => v,1=1 3=3 6=6
          listed(n), count(m) from root.p.* align by device => root.p.a,1=1 3=3 6=6,3 / root.p.b,null,1
          listed(n) as every into root.q.a(::) from root.p.a => listed(root.p.a.n),root.q.a.every,1
          listed(columnsum(n, m)), sum(oddtimes(n)) from root.p.a => 1=11 6=66,4.0
          listed(n), n from root.p.a => 701: Raw data and aggregation hybrid query
          count(listed(n)) from root.p.a => 701: An aggregate cannot be an argument
          n from root.p.a where listed(n) = '' => 701: The aggregate listed is allowed only
          listed('a'='b') from root.p.a => 701: listed("a"="b") is not an aggregate of a series
          listed(s) from root.t.a => 301: Function listed failed
          listed(n, 'silent'='') from root.p.a => 301: Function listed failed: java.lang.IllegalStateException: it wrote 0 values
          columnsum(n, m) from root.p.a => 11 / 66
          columnsum(n, m) from root.p.a where time > 1 => 66
          n from root.p.a where columnsum(n, m) > 11 order by time desc => 6
          m from root.p.* where columnsum(n, n) > 6 and time > 0 slimit 1 => 60
          columnsum(max_value(n), min_value(m)) from root.p.a => 16
          n from root.p.a where oddtimes(n) > 0 => 701: oddtimes processes a whole series
          oddtimes(n) from root.p.a => 1 / 3
          oddtimes(b), oddtimes(d), oddtimes(t), oddtimes(s) from root.t.a => 0xff,2024-02-29,@7,x
          nextday(d) from root.t.a where nextday(d) > '2024-02-29' => 2024-03-01
          """)
  void queries(String query, String expected) {
    cluster.check("select " + query, expected);
  }

  @Test
  void aJarForTheOlderApiSeesTheOlderTypes() throws IOException {
    String query = "select typename(b), typename(d), typename(t), typename(s) from root.t.a";
    cluster.check(query, "TEXT,INT32,INT64,TEXT");

    Files.delete(folder.resolve("older.jar"));
    FunctionJar.write(folder.resolve("a.jar"), NewerFunctions.class, "TypeName", "NextDay");
    cluster.check(query, "BLOB,DATE,TIMESTAMP,STRING");
  }

  @Test
  void anAggregateIsDestroyedOnceWithItsQuery() {
    Path marker = folder.resolve("destroyed");
    cluster.check(
        "select listed(n, 'marker'='" + marker + "') from root.p.a group by session(2ms) limit 1",
        "1=1 3=3");
    assertThat(marker).hasContent("x");
  }
}
