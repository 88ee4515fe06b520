package io.sluice.datanode.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statements about templates, and what others do where one is set. */
class TemplateStatementsTest {
  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();

  private StatementResult execute(String sql) throws StatusException {
    return executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  /** Rows as printed, without blanks and the names of columns. */
  private List<String> ask(String sql) throws StatusException {
    return PrintedTable.of((StatementResult.Rows) execute(sql))
        .replace(" ", "")
        .lines()
        .skip(1)
        .map(line -> line.substring(1, line.length() - 1))
        .toList();
  }

  /** Path, type, encoding and compression of each series. */
  private List<String> series(String pattern) throws StatusException {
    return ask("show timeseries " + pattern).stream()
        .map(line -> line.split("\\|"))
        .map(cells -> String.join(" ", cells[0], cells[3], cells[4], cells[5]))
        .toList();
  }

  private void refused(String sql, String text) {
    assertThatThrownBy(() -> execute(sql))
        .as(sql)
        .isInstanceOfSatisfying(
            StatusException.class,
            e -> assertThat(e.code() + ": " + e.getMessage()).isEqualTo(text));
  }

  @BeforeEach
  void fleet() throws Exception {
    execute("create database root.fleet");
    execute("create database root.plant");
    execute("create schema template truck (speed INT32 encoding=PLAIN compression=LZ4, gear TEXT)");
    execute("create device template car aligned (speed FLOAT, on BOOLEAN)");
    execute("set schema template truck to root.fleet.trucks");
    execute("set device template car to root.fleet.cars");
  }

  @Test
  void templatesAndWhereTheyAreSetAreShown() throws Exception {
    assertThat(ask("show schema templates")).containsExactly("car", "truck");
    assertThat(ask("show nodes in device template truck"))
        .containsExactly("speed|INT32|PLAIN|LZ4", "gear|TEXT|PLAIN|SNAPPY");
    assertThat(ask("show paths set schema template truck")).containsExactly("root.fleet.trucks");
    assertThat(ask("show paths using schema template truck")).isEmpty();
    assertThat(series("root.**")).as("nothing before a device uses it").isEmpty();
  }

  @Test
  void aWriteMakesAllSeriesOfTheTemplate() throws Exception {
    execute("insert into root.fleet.trucks.a(time, speed) values(1, 80)");
    execute("insert into root.fleet.cars(time, on) values(1, true)");
    assertThat(series("root.**"))
        .containsExactly(
            "root.fleet.cars.on BOOLEAN RLE SNAPPY",
            "root.fleet.cars.speed FLOAT GORILLA SNAPPY",
            "root.fleet.trucks.a.gear TEXT PLAIN SNAPPY",
            "root.fleet.trucks.a.speed INT32 PLAIN LZ4");
    assertThat(ask("show devices"))
        .as("aligned as the template, whatever the statement says")
        .containsExactly("root.fleet.cars|true|car|INF", "root.fleet.trucks.a|false|truck|INF");
    assertThat(ask("select speed from root.fleet.trucks.a"))
        .containsExactly("1970-01-01T00:00:00.001Z|80");
    assertThat(ask("show paths using schema template truck"))
        .containsExactly("root.fleet.trucks.a");
    assertThat(ask("show paths root.fleet.cars using schema template truck")).isEmpty();
    assertThat(ask("show paths root.fleet.* using schema template car"))
        .containsExactly("root.fleet.cars");
  }

  @Test
  void oneEntryMakesTheSeriesOfADevice() throws Exception {
    for (int i = 0; i < 3; i++) {
      execute("insert into root.fleet.trucks.a(time, speed) values(" + i + ", 80)");
    }
    assertThat(cluster.entries(LogEntry.CreateSeries.class)).hasSize(1);
  }

  @Test
  void aMeasurementThatNoTemplateKnowsIsAddedToAllItsDevices() throws Exception {
    execute("insert into root.fleet.trucks.a(time, speed) values(1, 80)");
    execute("insert into root.fleet.trucks.b(time, load, gear) values(1, 2.5, 'R')");
    execute("insert into root.fleet.trucks.b(time, load) values(2, 3)");
    assertThat(series("root.fleet.trucks.*.load"))
        .containsExactly(
            "root.fleet.trucks.a.load DOUBLE GORILLA SNAPPY",
            "root.fleet.trucks.b.load DOUBLE GORILLA SNAPPY");
    assertThat(ask("show nodes in schema template truck")).hasSize(3);
    execute("alter schema template truck add(doors INT32, `m 2` INT64)");
    assertThat(series("root.fleet.trucks.a.*")).hasSize(5);
    assertThat(series("root.fleet.cars.**")).isEmpty();
    refused(
        "alter schema template truck add(doors INT32, wings INT32)",
        "527: Measurement [doors] already exist in schema template truck");
    assertThat(series("root.fleet.trucks.a.wings")).as("what is new is added").hasSize(1);
  }

  /** Fails with this bug: the templates are not read again after the series were created. */
  @Test
  void aDeviceThatStartsWhileItsTemplateGrowsGetsAllOfIt() throws Exception {
    execute("insert into root.fleet.trucks.a(time, speed) values(1, 80)");
    List<FakeRegionAccess> regions = cluster.databases.get("root.fleet");
    Runnable growing =
        () -> {
          regions.forEach(region -> region.beforeEach = () -> {});
          alter("alter schema template truck add(late INT32)");
        };
    regions.forEach(region -> region.beforeEach = growing);
    execute("insert into root.fleet.trucks.b(time, speed) values(1, 80)");
    assertThat(series("root.fleet.trucks.b.*")).hasSize(3);
  }

  private void alter(String sql) {
    try {
      execute(sql);
    } catch (StatusException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aDeviceIsGivenItsSeriesOrLosesThemByAStatement() throws Exception {
    execute("create timeseries of schema template on root.fleet.trucks.a");
    execute("create timeseries using device template on root.fleet.trucks.b.trailer");
    assertThat(series("root.**")).hasSize(4);
    refused(
        "create timeseries using schema template on root.fleet.trucks.a",
        "515: Template is in use on root.fleet.trucks.a");
    refused(
        "create timeseries using schema template on root.plant.a",
        "507: Path [root.plant.a] has not been set any template.");
    execute("insert into root.fleet.trucks.a(time, speed) values(1, 80)");
    execute("deactivate schema template truck from root.fleet.*.a, root.plant.**");
    assertThat(series("root.fleet.trucks.a.**")).isEmpty();
    assertThat(series("root.**")).hasSize(2);
    execute("insert into root.fleet.trucks.a(time, gear) values(1, 'R')");
    assertThat(series("root.fleet.trucks.a.*")).as("all of them, by a write").hasSize(2);
    assertThat(ask("select speed from root.fleet.trucks.a")).isEmpty();
    execute("delete timeseries of schema template from root.**");
    assertThat(series("root.**")).isEmpty();
    refused(
        "deactivate schema template truck from root.fleet.**",
        "524: Target schema Template is not activated on any path matched by given path pattern");
    refused(
        "deactivate schema template truck from root.fleet.cars, root.fleet",
        "513: Schema Template truck is not set on any prefix path of [root.fleet.cars,"
            + " root.fleet]");
  }

  @Test
  void aTemplateWithoutSeriesAsksForNothing() throws Exception {
    execute("create schema template nothing");
    execute("set schema template nothing to root.plant.a");
    execute("create timeseries using schema template on root.plant.a");
    execute("deactivate schema template from root.plant.a");
    execute("alter schema template nothing add(s1 INT32)");
    execute("insert into root.plant.a.b(time, s2) values(1, 1)");
    assertThat(series("root.plant.**")).hasSize(2);
  }

  @Test
  void aTemplateInUseStaysWhereItIs() throws Exception {
    execute("insert into root.fleet.trucks.a(time, speed) values(1, 80)");
    refused(
        "unset schema template truck from root.fleet.trucks",
        "515: Template is in use on root.fleet.trucks");
    refused("unset schema template truck from root.plant", "513: No template on root.plant");
    execute("deactivate schema template truck from root.fleet.trucks.a");
    execute("unset schema template truck from root.fleet.trucks");
    assertThat(ask("show paths set schema template truck")).isEmpty();
    execute("drop schema template truck");
    assertThat(ask("show schema templates")).containsExactly("car");
    refused("show nodes in schema template truck", "507: Template truck does not exist");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "create timeseries root.fleet.trucks.a.s INT32 > Cannot create timeseries"
            + " [root.fleet.trucks.a.s] since schema template [truck] already set on path"
            + " [root.fleet.trucks].",
        "create timeseries root.fleet INT32 > Cannot create timeseries [root.fleet] since schema"
            + " template [car] already set on path [root.fleet.cars].",
        "create timeseries root.fleet.s(cars) INT32 > Cannot create timeseries [root.fleet.s] since"
            + " schema template [car] already set on path [root.fleet.cars].",
        "create aligned timeseries root.fleet.cars(s INT32) > Cannot create timeseries"
            + " [root.fleet.cars.s] since schema template [car] already set on path"
            + " [root.fleet.cars].",
        "alter timeseries root.fleet.trucks.a.speed add tags a=b > Cannot alter template"
            + " timeseries [root.fleet.trucks.a.speed] since schema template [truck] already set on"
            + " path [root.fleet.trucks].",
        "set schema template truck to root.plant > Cannot set schema template [truck] to path"
            + " [root.plant] since there's timeseries under path [root.plant].",
      })
  void seriesOfTheirOwnAndTemplatesKeepOutOfEachOthersWay(String sql, String text)
      throws Exception {
    execute("create timeseries root.plant.a.s INT32");
    refused(sql, "516: " + text);
    execute("create timeseries root.fleet.s INT32");
  }

  @Test
  void deletingSeriesTakesThePointsOfTemplatesAlone() throws Exception {
    execute("create timeseries root.plant.a.speed INT32");
    execute("insert into root.plant.a(time, speed) values(1, 1)");
    execute("insert into root.fleet.trucks.a(time, speed, gear) values(1, 80, 'R')");
    refused(
        "delete timeseries root.fleet.trucks.a.speed",
        "508: Timeseries [root.fleet.trucks.a.speed] does not exist or is represented by schema"
            + " template");
    assertThat(ask("select speed from root.fleet.trucks.a")).hasSize(1);
    execute("delete timeseries root.**.speed");
    assertThat(series("root.**"))
        .containsExactly(
            "root.fleet.trucks.a.gear TEXT PLAIN SNAPPY",
            "root.fleet.trucks.a.speed INT32 PLAIN LZ4");
    assertThat(ask("select speed from root.fleet.trucks.a")).isEmpty();
    assertThat(ask("select gear from root.fleet.trucks.a")).hasSize(1);
  }

  @Test
  void definitionsAreChecked() {
    refused(
        "create schema template t(s1 TEXT encoding=GORILLA)",
        "510: create template error -encoding GORILLA does not support TEXT");
    refused(
        "create schema template t(s1 TEXT, s1 INT32)",
        "701: Measurement under template is not allowed to have the same measurement name");
    refused(
        "create schema template t(s1 NUMBER)",
        "701: Unsupported datatype: NUMBER; there are [BOOLEAN, INT32, INT64, FLOAT, DOUBLE, TEXT,"
            + " TIMESTAMP, DATE, BLOB, STRING]");
    refused("create schema template truck", "507: Duplicated template name: truck");
    refused(
        "alter schema template truck add(s1 TEXT encoding=GORILLA)",
        "507: encoding GORILLA does not support TEXT");
    refused(
        "alter schema template truck add(s1 TEXT, s1 TEXT)",
        "507: Duplicated measurement [s1] in schema template alter request");
    refused("alter schema template bus add(s1 TEXT)", "507: Template bus does not exist");
  }

  @Test
  void aDeviceWhoseSeriesCannotBeMadeIsNotWritten() throws Exception {
    execute("insert into root.fleet.trucks.a(time, speed) values(1, 80)");
    cluster
        .databases
        .get("root.fleet")
        .forEach(region -> region.answerNext(new ApplyResult.Unavailable(606, "not now")));
    List<WriteOutcome> outcomes =
        executor.executeBatch(
            List.of(
                "insert into root.fleet.trucks.b(time, speed) values(1, 80)",
                "insert into root.plant.a(time, speed) values(1, 80)"),
            new StatementContext("root", ZoneOffset.UTC));
    assertThat(outcomes).extracting(WriteOutcome::code).containsExactly(606, 200);
    assertThat(series("root.fleet.trucks.b.*")).isEmpty();
    execute("insert into root.fleet.trucks.b(time, speed) values(1, 80)");
    assertThat(series("root.fleet.trucks.b.*")).hasSize(2);
  }
}
