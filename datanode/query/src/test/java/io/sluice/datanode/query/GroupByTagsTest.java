package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupByTagsTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  /** Three pumps in two towns, and one that is in none. */
  @BeforeEach
  void points() throws Exception {
    cluster.execute("create timeseries root.w.a.flow INT32 tags(town=ulm, kind=big)");
    cluster.execute("create timeseries root.w.b.flow INT32 tags(town=ulm, kind=small)");
    cluster.execute("create timeseries root.w.c.flow INT32 tags(town=aalen, kind=small)");
    cluster.execute("create timeseries root.w.d.flow INT32");
    cluster.execute("create timeseries root.w.a.heat DOUBLE tags(town=ulm)");
    cluster.execute("create timeseries root.w.a.name TEXT tags(town=ulm)");
    cluster.execute("insert into root.w.a(time,flow,heat) values(1,10,1.5),(6,20,2.5)");
    cluster.execute("insert into root.w.b(time,flow) values(2,30)");
    cluster.execute("insert into root.w.c(time,flow) values(1,1),(6,3)");
    cluster.execute("insert into root.w.d(time,flow) values(7,100)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "COUNT(flow), max_time(flow) from root.w.** group by tags(town) >"
            + " |town|count(flow)|max_time(flow)|;|aalen|2|6|;|ulm|3|6|;|NULL|1|7|",
        "sum(flow) from root.w.** group by tags(town, kind) >"
            + " |town|kind|sum(flow)|;|aalen|small|4.0|;|ulm|big|30.0|;|ulm|small|30.0|;"
            + "|NULL|NULL|100.0|",
        "sum(flow), avg(heat) as warm from root.w.** group by tags(kind) >"
            + " |kind|sum(flow)|warm|;|big|30.0|null|;|small|34.0|null|;|NULL|100.0|2.0|",
        "count(*), sum(flow) / 2 from root.w.* group by tags(`town`) limit 1 offset 1 >"
            + " |town|count(flow)|count(heat)|count(name)|sum(flow)/2|;|ulm|3|2|0|30.0|",
        "last_value(*) from root.w.* group by tags(town) slimit 2 >"
            + " |town|last_value(flow)|last_value(heat)|;|aalen|3|null|;|ulm|20|2.5|;|NULL|100|null|",
        "sum(*) / count(*) from root.w.d group by tags(town) >"
            + " |town|sum(flow)/count(flow)|;|NULL|100.0|",
        "count(a.flow), count(c.flow), COUNT(*.flow) as n from root.w group by tags(town) >"
            + " |town|count(flow)|n|;|aalen|2|2|;|ulm|3|3|;|NULL|1|1|",
        "max_by(heat, flow), count(flow + 1) from root.w.a group by tags(town) >"
            + " |town|max_by(heat,flow)|count(flow+1)|;|ulm|2.5|2|",
        "sum(flow) from root.w.** group by tags(nobody) > |nobody|sum(flow)|;|NULL|164.0|",
        "sum(flow) from root.none.** group by tags(town) > |Time|",
      })
  void aRowForEachCombinationOfTags(String query, String table) throws Exception {
    assertThat(cluster.ask("select " + query)).isEqualTo(table);
  }

  @Test
  void withWindowsOfTimeEachHasARowForEveryGroup() throws Exception {
    String query = "select count(flow) from root.w.** group by ([0, 10), 5ms), tags(town)";
    assertThat(cluster.ask(query))
        .isEqualTo(
            "|Time|town|count(flow)|;||aalen|1|;||ulm|2|;||NULL|0|;"
                + "|5|aalen|1|;|5|ulm|1|;|5|NULL|1|");
    assertThat(cluster.ask(query + " order by time desc limit 4"))
        .isEqualTo("|Time|town|count(flow)|;|5|aalen|1|;|5|ulm|1|;|5|NULL|1|;||aalen|1|");
    assertThat(cluster.ask("select sum(flow) from root.w.** where time > 5 group by tags(town)"))
        .isEqualTo("|town|sum(flow)|;|aalen|3.0|;|ulm|20.0|;|NULL|100.0|");
  }

  @Test
  void moreRowsThanABlockHolds() throws Exception {
    assertThat(
            cluster
                .ask("select count(flow) from root.w.** group by ([0, 1000), 1ms), tags(town)")
                .split(";"))
        .hasSize(1 + 3 * 1_000);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "avg(*) from root.w.** group by tags(town) > only support numeric data types",
        "last_value(odd) from root.w.* group by tags(town) > last_value(odd) combines"
            + " series of different types",
        "last_value(odd) from root.w.* group by tags(nobody) > combines series of"
            + " different types",
        "count(*) as n from root.w.a group by tags(town) > alias 'n' can only be matched with one",
        "count(flow) from root.w.** where time = 1 or time = 3 group by tags(town) > Only time filters",
        "count(flow) from root.w.** group by tags(town) having count(flow) = 1 > Having clause",
        "count(flow) from root.w.** group by tags(town) align by device > align by device",
        "count(flow) from root.w.** group by tags(town) order by count(flow) > can be"
            + " combined with time windows",
        "count(flow) from root.w.** group by tags(town), session(1s) > can be combined"
            + " with time windows",
        "count(flow) from root.w.** group by tags(town) fill(0) > can be combined with"
            + " time windows",
        "flow from root.w.** group by tags(town) > requires aggregates, not flow",
        "count(flow) as town from root.w.** group by tags(town) > duplicated with the tag key",
        "count(flow) from root.w.** group by tags(town + 1) > Invalid tag key",
      })
  void whatItDoesNotDoIsRefused(String query, String text) throws Exception {
    cluster.execute("create timeseries root.w.a.odd INT32 tags(town=ulm)");
    cluster.execute("create timeseries root.w.b.odd TEXT tags(town=aalen)");
    assertThatThrownBy(() -> cluster.execute("select " + query))
        .isInstanceOf(StatusException.class)
        .hasMessageContaining(text);
  }
}
