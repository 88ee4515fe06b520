package io.sluice.datanode.statement.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statements about series and the levels of their paths. */
class SchemaStatementsTest {
  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();

  private StatementResult execute(String sql) throws StatusException {
    return executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  private String ask(String sql) throws StatusException {
    return PrintedTable.of((StatementResult.Rows) execute(sql));
  }

  /** The first column of each row. */
  private List<String> first(String sql) throws StatusException {
    return ask(sql).lines().skip(1).map(line -> line.split("\\|")[1].strip()).toList();
  }

  @BeforeEach
  void plant() throws Exception {
    for (String sql :
        List.of(
            "create database root.plant.north",
            "create database root.plant.south",
            "create timeseries root.plant.north.oven.t(temperature) float"
                + " tags(unit='C', line=\"a \"\"3\"\"\") attributes(max='400', min='20')",
            "create timeseries root.plant.north.oven.p float tags(unit=kPa)",
            "create timeseries root.plant.north.oven.fan.rpm int32 max_point_number=2",
            "create aligned timeseries root.plant.south.mill(load(power) double tags(unit='kW'),"
                + " on boolean)",
            "create timeseries root.plant.south.mill2.t int32 loss=sdt, compmaxtime=9, compdev=0.5",
            "insert into root.plant.north.oven(time, p) values(5, 1.0)",
            "insert into root.plant.north.oven.fan(time, rpm) values(9, 1)",
            "insert into root.plant.south.mill(time, on) aligned values(7, true)")) {
      assertThat(execute(sql)).as(sql).isInstanceOf(StatementResult.Done.class);
    }
  }

  @Test
  void seriesAreShownWithWhatIsNotedAboutThem() throws Exception {
    assertThat(ask("show timeseries root.plant.north.oven.*"))
        .isEqualTo(
            """
            |             Timeseries|      Alias|        Database|DataType|Encoding|Compression|                         Tags|              Attributes|Deadband|DeadbandParameters|ViewType|
            |root.plant.north.oven.p|       null|root.plant.north|   FLOAT| GORILLA|     SNAPPY|               {"unit":"kPa"}|                    null|    null|              null|    BASE|
            |root.plant.north.oven.t|temperature|root.plant.north|   FLOAT| GORILLA|     SNAPPY|{"line":"a \\"3\\"","unit":"C"}|{"max":"400","min":"20"}|    null|              null|    BASE|
            """);
    assertThat(ask("show timeseries root.plant.south.mill2.t"))
        .endsWith("|null|      null|     SDT|{compdev=0.5, compmaxtime=9}|    BASE|\n");
  }

  @Test
  void anAliasStandsInTheMeasurementsPlace() throws Exception {
    assertThat(first("show timeseries root.plant.north.oven.temperature"))
        .containsExactly("root.plant.north.oven.t");
    execute("delete timeseries root.plant.north.oven.temperature");
    assertThat(first("show timeseries root.plant.north.oven.*"))
        .containsExactly("root.plant.north.oven.p");
  }

  /** What the alias stands for is the region's to say, so the write goes there under that name. */
  @Test
  void aValueTakesTheTypeOfTheSeriesWithThatAlias() throws Exception {
    execute("insert into root.plant.south.mill(time, power) aligned values(8, 3)");
    List<LogEntry.InsertRows> writes = cluster.entries(LogEntry.InsertRows.class);
    LogEntry.Row row = writes.get(writes.size() - 1).rows().get(0);
    assertThat(row.columns().get(0).measurement()).isEqualTo("power");
    assertThat(row.values()).containsExactly(3.0);
  }

  @Test
  void seriesAreChosenByTagPathAndType() throws Exception {
    assertThat(first("show timeseries where 'unit'='C'"))
        .containsExactly("root.plant.north.oven.t");
    assertThat(first("show timeseries where tags(unit) contains 'k'"))
        .containsExactly("root.plant.north.oven.p", "root.plant.south.mill.load");
    assertThat(first("show timeseries root.plant.south.** where unit contains 'k'"))
        .containsExactly("root.plant.south.mill.load");
    assertThat(first("show timeseries where timeseries contains 'oven.fan'"))
        .containsExactly("root.plant.north.oven.fan.rpm");
    assertThat(first("show timeseries where datatype=boolean"))
        .containsExactly("root.plant.south.mill.on");
    assertThat(first("show timeseries where max='400'")).as("an attribute is no tag").isEmpty();
    assertThat(ask("count timeseries where tags(unit)=kW")).endsWith("|                1|\n");
  }

  @Test
  void seriesAreShownInTheOrderThatIsAskedFor() throws Exception {
    assertThat(first("show latest timeseries limit 3"))
        .containsExactly(
            "root.plant.north.oven.fan.rpm", "root.plant.south.mill.on", "root.plant.north.oven.p");
    assertThat(first("show latest timeseries")).as("also those without a point").hasSize(6);
    assertThat(first("show timeseries root.plant.north.** order by timeseries desc limit 2"))
        .containsExactly("root.plant.north.oven.t", "root.plant.north.oven.p");
  }

  @Test
  void seriesAreCountedByLevel() throws Exception {
    assertThat(ask("count timeseries root.** group by level = 2"))
        .isEqualTo(
            """
            |          Column|count(timeseries)|
            |root.plant.north|                3|
            |root.plant.south|                3|
            """);
    assertThat(first("count timeseries root.** group by level = 5"))
        .containsExactly("root.plant.north.oven.fan.rpm");
    assertThat(first("count timeseries root.** where unit=C group by level = 3"))
        .containsExactly("root.plant.north.oven");
  }

  @Test
  void nodesAreCountedByLevel() throws Exception {
    assertThat(nodes("root.** level=1")).isEqualTo(1);
    assertThat(nodes("root.plant level=1")).isEqualTo(1);
    assertThat(nodes("root.plant.* level=2")).isEqualTo(2);
    assertThat(nodes("root.plant.* level=3")).isZero();
    assertThat(nodes("root.plant.** level=3")).isEqualTo(3);
    assertThat(nodes("root.plant.north.oven.** level=4")).isEqualTo(3);
  }

  private int nodes(String what) throws StatusException {
    return Integer.parseInt(first("count nodes " + what).get(0));
  }

  @Test
  void childrenAreShownWithWhatTheyAre() throws Exception {
    execute("create timeseries root.plant.north.line.deep.x.s int32");
    assertThat(ask("show child paths")).contains("|root.plant|SG INTERNAL|");
    assertThat(ask("show child paths root.plant"))
        .contains("|root.plant.north| DATABASE|", "|root.plant.south| DATABASE|");
    assertThat(ask("show child paths root.plant.north"))
        .contains("|root.plant.north.line| INTERNAL|", "|root.plant.north.oven|   DEVICE|");
    assertThat(ask("show child paths root.plant.north.oven"))
        .contains("root.plant.north.oven.fan|    DEVICE|", "root.plant.north.oven.t|TIMESERIES|");
    assertThat(first("show child nodes root.plant.*"))
        .containsExactly("line", "mill", "mill2", "oven");
  }

  @Test
  void devicesAreShownWithTheirDatabase() throws Exception {
    assertThat(ask("show devices root.plant.south.* with database"))
        .isEqualTo(
            """
            |                Device|        Database|IsAligned|Template|TTL(ms)|
            | root.plant.south.mill|root.plant.south|     true|    null|    INF|
            |root.plant.south.mill2|root.plant.south|    false|    null|    INF|
            """);
  }

  @Test
  void anAlterationGoesToTheSeriesRegion() throws Exception {
    execute("alter timeseries root.plant.north.oven.t upsert alias=heat tags(unit='F')");
    assertThat(cluster.entries(LogEntry.AlterSeries.class))
        .containsExactly(
            new LogEntry.AlterSeries(
                new SeriesKey("root.plant.north.oven", "t"),
                new PropertyChange.Upsert("heat", Map.of("unit", "F"), Map.of())));
    assertThatThrownBy(() -> execute("alter timeseries root.nosuch.d.s drop unit"))
        .isInstanceOfSatisfying(
            StatusException.class,
            e -> assertThat(e.code()).isEqualTo(StatusCode.DATABASE_NOT_EXIST));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
      device contains 'MILL'                         | mill mill2
      template = 'kiln'                              | k
      template != 'kiln'                             |
      template != 'other'                            | k
      template is not null                           | k
      template is null                               | oven fan mill mill2
      time > 5                                       | fan mill
      time != 7                                      | oven fan
      time < 6 or time >= 9                          | oven fan
      not (time < 6 or time >= 9)                    | mill
      time not between 5 and 7 and time in (5, 9)    | fan
      time > 5 and time < 5                          |
      device contains 'oven' where time > 5          | fan
      """)
  void devicesAreFiltered(String filter, String devices) throws Exception {
    execute("create device template kiln (t float)");
    execute("set device template kiln to root.plant.south.k");
    execute("create timeseries using device template on root.plant.south.k");
    List<String> shown = first("show devices where " + filter);
    assertThat(shown.stream().map(path -> path.substring(path.lastIndexOf('.') + 1)))
        .containsExactly(devices == null ? new String[0] : devices.split(" "));
    assertThat(first("count devices where " + filter)).containsExactly("" + shown.size());
  }

  @Test
  void seriesAreFilteredByTheTimesOfTheirPoints() throws Exception {
    assertThat(first("show timeseries where time >= 5 order by timeseries desc limit 2"))
        .containsExactly("root.plant.south.mill.on", "root.plant.north.oven.p");
    assertThat(first("count timeseries where time = 9")).containsExactly("1");
    assertThatThrownBy(() -> execute("show timeseries where time > 1 and p > 1"))
        .hasMessageContaining("comparisons of time with constants");
  }
}
