package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Queries that name series by their aliases. */
class SeriesAliasesTest {
  @AutoClose private final QueriedCluster cluster = new QueriedCluster();

  /** What is an alias at one device is a measurement at the other. */
  @BeforeEach
  void points() throws Exception {
    cluster.execute("create timeseries root.p.a.s(speed) INT32");
    cluster.execute("create timeseries root.p.a.n INT32");
    cluster.execute("create timeseries root.p.b.speed INT32");
    cluster.execute("insert into root.p.a(time,s,n) values(1,10,3),(2,20,1)");
    cluster.execute("insert into root.p.b(time,speed) values(2,200)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "speed from root.p.a > |Time|root.p.a.speed|;|1|10|;|2|20|",
        "speed, s from root.p.a > |Time|root.p.a.speed|root.p.a.s|;|1|10|10|;|2|20|20|",
        "speed from root.p.* > |Time|root.p.a.speed|root.p.b.speed|;|1|10|null|;|2|20|200|",
        "* from root.p.a > |Time|root.p.a.s|root.p.a.n|;|1|10|3|;|2|20|1|",
        "sp* from root.p.* > |Time|root.p.b.speed|;|2|200|",
        "speed + 1 from root.p.a > |Time|root.p.a.speed+1|;|1|11.0|;|2|21.0|",
        "n from root.p.a where speed = 20 > |Time|root.p.a.n|;|2|1|",
        "n from root.p.a order by speed desc > |Time|root.p.a.n|;|2|1|;|1|3|",
        "count(speed), sum(speed) from root.p.a >"
            + " |count(root.p.a.speed)|sum(root.p.a.speed)|;|2|30.0|",
        "count(speed) from root.p.* group by level = 1 > |count(root.p.*.speed)|;|3|",
        "last speed from root.p.a > |Time|Timeseries|Value|DataType|;|2|root.p.a.s|20|INT32|",
        "last * from root.p.a > |Time|Timeseries|Value|DataType|;|2|root.p.a.n|1|INT32|;"
            + "|2|root.p.a.s|20|INT32|",
      })
  void anAliasStandsForItsSeries(String query, String table) throws Exception {
    assertThat(cluster.ask("select " + query)).isEqualTo(table);
  }

  @Test
  void alignedByDeviceAnAliasSharesItsColumnWithMeasurements() throws Exception {
    assertThat(cluster.ask("select speed from root.p.* align by device"))
        .isEqualTo("|Time|Device|speed|;|1|root.p.a|10|;|2|root.p.a|20|;|2|root.p.b|200|");
    assertThat(cluster.ask("select n from root.p.a where speed > 10 align by device"))
        .isEqualTo("|Time|Device|n|;|2|root.p.a|1|");
    assertThat(cluster.ask("select n from root.p.a order by speed desc align by device"))
        .isEqualTo("|Time|Device|n|;|2|root.p.a|1|;|1|root.p.a|3|");
  }

  @Test
  void alignedByDeviceTheColumnsOfAWildcardHoldMeasurementsOnly() throws Exception {
    assertThat(cluster.ask("select * from root.p.* where speed > 10 align by device"))
        .isEqualTo("|Time|Device|s|n|speed|;|2|root.p.a|20|1|null|;|2|root.p.b|null|null|200|");
  }
}
