package io.sluice.datanode.query.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.plan.DefaultFunction;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.statement.FakeCluster;
import io.sluice.datanode.statement.StatementContext;
import io.sluice.datanode.statement.StatementExecutor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserFunctionsTest {
  private static final String SAMPLES = SampleFunctions.class.getName() + "$";

  @TempDir Path folder;
  private final FakeCluster cluster = new FakeCluster();
  private StatementExecutor executor;

  private void execute(String sql) throws StatusException {
    executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  private String ask(String sql) throws StatusException {
    return PrintedTable.of(
            (StatementResult.Rows)
                executor.execute(sql, new StatementContext("root", ZoneOffset.UTC)))
        .replace(" ", "")
        .replaceAll("1970-01-01T00:00:00(\\.00([0-9]))?Z", "$2")
        .replaceAll("1970-01-01T00:00:00\\.0([0-9]+)Z", "$1")
        .strip()
        .replace("\n", ";");
  }

  private void pack(String jar, String... names) throws IOException {
    FunctionJar.write(folder.resolve(jar), SampleFunctions.class, names);
  }

  @BeforeEach
  void functionsAndPoints() throws Exception {
    cluster.functionJars = folder;
    executor = cluster.executor();
    pack("one.jar", "Adder", "Doubled", "Sizes");
    for (String name : new String[] {"Adder", "Doubled", "Sizes"}) {
      execute("create function " + name + " as '" + SAMPLES + name + "'");
    }
    execute("create timeseries root.p.a.n INT32");
    execute("create timeseries root.p.a.m INT32");
    execute("insert into root.p.a(time, n, m) values (1, 1, 10), (2, 2, null), (3, 3, 30)");
  }

  @AfterEach
  void everyScanIsClosed() {
    assertThat(cluster.openScans()).isZero();
  }

  @Test
  void rowsOfSeveralSeriesBecomePoints() throws StatusException {
    assertThat(ask("select adder(n, m, 'From'='5') from root.p.a"))
        .isEqualTo("|Time|adder(root.p.a.n,root.p.a.m,\"From\"=\"5\")|;|1|11|;|3|33|;|4|7|");
    assertThat(ask("select n, doubled(n) from root.p.a where n < 3"))
        .isEqualTo("|Time|root.p.a.n|doubled(root.p.a.n)|;|1|1|x2|;|2|2|x4|");
    assertThat(ask("select doubled(n) from root.p.* align by device"))
        .isEqualTo("|Time|Device|doubled(n)|;|1|root.p.a|x2|;|2|root.p.a|x4|;|3|root.p.a|x6|");
    assertThat(ask("select adder(n, nosuch) from root.p.a")).isEqualTo("|Time|");
  }

  @Test
  void showFunctionsHasTheKindAndTheState() throws Exception {
    FunctionJar.write(folder.resolve("newer.jar"), NewerFunctions.class, "Listed", "Listed$Points");
    execute("create function listed as '" + NewerFunctions.class.getName() + "$Listed'");
    Files.delete(folder.resolve("one.jar"));
    assertThat(ask("show functions"))
        .containsPattern("LISTED\\|externalUDAF\\|[^|]+\\|AVAILABLE")
        .containsPattern("ADDER\\|externalUDTF\\|[^|]+\\|UNAVAILABLE");
  }

  @Test
  void aDeviceWithoutTheSeriesGetsNoValue() throws StatusException {
    execute("create timeseries root.p.b.m INT32");
    execute("insert into root.p.b(time, m) values (4, 40)");
    assertThat(ask("select m, doubled(n) from root.p.* where time > 2 align by device"))
        .isEqualTo("|Time|Device|m|doubled(n)|;|3|root.p.a|30|x6|;|4|root.p.b|40|null|");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '"',
      value = {
        "'by'='size' > 1 2;4 2;11 1",
        "'by'='size', 'step'='1' > 1 2;3 2;4 2;10 2;11 1",
        "'by'='size', 'length'='1', 'step'='3' > 1 1;10 1",
        "'by'='time', 'length'='3' > 1 2;4 1;7 0;10 2",
        "'by'='time', 'length'='2', 'step'='4' > 1 1;5 0;9 1",
        "'by'='session' > 1 3;10 2",
        "'by'='state' > 1 2;4 2;11 1",
      })
  void windowsAreAsTheyWereAskedFor(String attributes, String expected) throws Exception {
    execute("create timeseries root.q.a.n INT32");
    execute("insert into root.q.a(time, n) values (1, 1), (3, 2), (4, 9), (10, 8), (11, 0)");
    String rows = ask("select sizes(n, " + attributes + ") from root.q.a");
    assertThat(rows.substring(rows.indexOf(";|") + 2).replace("|;|", ";").replace("|", " ").strip())
        .isEqualTo(expected);
  }

  @Test
  void whatAFunctionThrowsIsItsQuerysRefusal() throws StatusException {
    assertThatThrownBy(() -> ask("select adder(n) from root.p.a"))
        .hasMessageStartingWith("Function adder failed: ")
        .hasMessageContaining("the number of the input series is not valid");
    execute("insert into root.p.a(time, n) values (4, 4)");
    assertThatThrownBy(() -> ask("select doubled(n) from root.p.a"))
        .hasMessage("Function doubled failed: java.lang.IllegalArgumentException: a 4");
    assertThatThrownBy(() -> ask("select doubled(n, 'type'='OBJECT') from root.p.a"))
        .hasMessageEndingWith("the result type OBJECT is not supported");
  }

  @Test
  void classesComeFromTheFolderOnly() throws Exception {
    assertThat(ask("show functions")).contains("|DOUBLED|externalUDTF|" + SAMPLES + "Doubled|");
    assertThatThrownBy(
            () -> execute("create function f as 'x.Y' using uri 'http://127.0.0.1/f.jar'"))
        .hasMessageContaining("Put the jar into udf_lib_dir");
    for (String own : new String[] {"x.Y", FakeCluster.class.getName()}) {
      assertThatThrownBy(() -> execute("create function f as '" + own + "'"))
          .hasMessage(
              "Failed to reflect UDF instance: no jar in %s on this DataNode contains the class %s"
                  .formatted(folder, own));
    }
    assertThatThrownBy(() -> execute("create function f as 'java.lang.Object'"))
        .hasMessageContaining("cannot be used as a function");
    Files.delete(folder.resolve("one.jar"));
    assertThatThrownBy(() -> ask("select doubled(n) from root.p.a"))
        .hasMessageContaining("no jar in");
    pack("two.jar", "Doubled");
    assertThat(ask("select doubled(n) from root.p.a where n = 1")).endsWith("|1|x2|");
    execute("drop function doubled");
    assertThatThrownBy(() -> ask("select doubled(n) from root.p.a"))
        .hasMessageStartingWith("Function doubled is not supported");
  }

  @Test
  void aFunctionKeepsANameThatHasBecomeBuiltIn() throws StatusException {
    assertThat(ask("select median(n) as m from root.p.a")).isEqualTo("|m|;|2.0|");

    for (DefaultFunction function : DefaultFunction.values()) {
      execute("create function " + function + " as '" + SAMPLES + "Doubled'");
      assertThat(ask("select " + function + "(n) as m from root.p.a limit 1"))
          .isEqualTo("|Time|m|;|1|x2|");
      assertThat(ask("show functions")).containsOnlyOnce("|" + function + "|");
      execute("drop function " + function);
    }
    assertThat(ask("select median(n) as m from root.p.a")).isEqualTo("|m|;|2.0|");
  }
}
