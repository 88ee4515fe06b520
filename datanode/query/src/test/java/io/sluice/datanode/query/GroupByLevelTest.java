package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which series become one column, and under which name. */
class GroupByLevelTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  @BeforeEach
  void points() throws Exception {
    cluster.execute("create timeseries root.w.a.i INT32");
    cluster.execute("create timeseries root.w.a.j INT32");
    cluster.execute("create timeseries root.w.b.i INT32");
    cluster.execute("create timeseries root.w.b.t TEXT");
    cluster.execute("create timeseries root.v.c.i INT32");
    cluster.execute("insert into root.w.a(time,i,j) values(1,1,5),(3,2,null)");
    cluster.execute("insert into root.w.b(time,i,t) values(2,30,'x'),(4,40,'y')");
    cluster.execute("insert into root.v.c(time,i) values(1,100)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "count(i), sum(i) from root.** group by level = 1 >"
            + " |count(root.v.*.i)|count(root.w.*.i)|sum(root.v.*.i)|sum(root.w.*.i)|;"
            + "|1|4|100.0|73.0|",
        "sum(i) from root.** group by level = 3 > |sum(root.*.*.i)|;|173.0|",
        "sum(i) from root.** group by level = 1, 2 >"
            + " |sum(root.v.c.i)|sum(root.w.a.i)|sum(root.w.b.i)|;|100.0|3.0|70.0|",
        "last_value(i) from root.** group by ([1, 5), 2ms), level = 0 having sum(i) in (131) >"
            + " |Time|last_value(root.*.*.i)|;|1|30|",
      })
  void seriesOfOneMeasurementAreOneColumn(String query, String table) throws Exception {
    assertThat(cluster.ask("select " + query)).isEqualTo(table);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "sum(*) from root.w.a group by level = 1 > |sum(root.w.*.i)|sum(root.w.*.j)|;|3.0|5.0|",
        "last_value(*) from root.w.* group by level = 1 >"
            + " |last_value(root.w.*.i)|last_value(root.w.*.j)|last_value(root.w.*.t)|;|40|5|y|",
        "count(*) + 1 from root.w.a group by level = 1 >"
            + " |count(root.w.*.i)+1|count(root.w.*.j)+1|;|3.0|2.0|",
        "count(* + 1) from root.w.a group by level = 2 >"
            + " |count(root.*.a.i+1)|count(root.*.a.j+1)|;|2|1|",
      })
  void measurementsStayApart(String query, String table) throws Exception {
    assertThat(cluster.ask("select " + query)).isEqualTo(table);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "count(*) from root.** group by level = 1 > |count(root.v.*.*)|count(root.w.*.*)|;|1|7|",
        "count(**) from root group by level = 3 > |count(root.*.*.*)|;|8|",
        "count(*) as n, sum(*) from root.w.a group by level = 1 having count(*) = 3 >"
            + " |n|sum(root.w.*.i)|sum(root.w.*.j)|;|3|3.0|5.0|",
      })
  void aloneInAColumnAllPointsAreCountedTogether(String query, String table) throws Exception {
    assertThat(cluster.ask("select " + query)).isEqualTo(table);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "sum(a.i), sum(*.i) from root.w group by level = 1 >"
            + " |sum(root.w.*.i)|sum(root.w.*.i)|;|73.0|73.0|",
        "count(*.i) from root.w group by ([1, 5), 2ms), level = 1 order by sum(*.i) desc >"
            + " |Time|count(root.w.*.i)|;|3|2|;|1|2|",
      })
  void whatHasOneNameIsOneGroup(String query, String table) throws Exception {
    assertThat(cluster.ask("select " + query)).isEqualTo(table);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "sum(*) from root.w.* group by level = 1 > only support numeric",
        "sum(*) as x from root.w.a group by level = 1 > alias 'x' can only be matched with one",
        "sum(*.i) from root.w group by level = 1 having sum(a.i) = 73 > When Having used with",
        "count(**) from root.w group by level = 1 having count(i) = 4 > When Having used with",
        "last_value(k) from root.w.* group by level = 1 > combines series of different types",
      })
  void whatCannotBeOneColumnIsRefused(String query, String text) throws Exception {
    cluster.execute("create timeseries root.w.a.k INT32");
    cluster.execute("create timeseries root.w.b.k TEXT");
    assertThatThrownBy(() -> cluster.execute("select " + query))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining(text);
  }
}
