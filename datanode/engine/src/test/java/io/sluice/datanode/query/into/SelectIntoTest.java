package io.sluice.datanode.query.into;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.status.StatusCode;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statements, what they answer, and what stands in their targets then. */
class SelectIntoTest {
  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();

  private StatementResult execute(String sql) throws StatusException {
    return executor.execute(sql, new StatementContext("root", ZoneOffset.UTC));
  }

  /** As printed, without blanks, the year 1970 and its zeros. */
  private String ask(String sql) throws StatusException {
    return PrintedTable.of((StatementResult.Rows) execute(sql))
        .replace(" ", "")
        .replaceAll("1970-01-01T00:00:0?0?\\.?0*([0-9]+)Z", "$1")
        .replaceAll("1970-01-01T00:00:0?0?\\.000Z", "0")
        .replace("|\n", "|;");
  }

  @BeforeEach
  void points() throws Exception {
    execute("create timeseries root.p.a.n INT32");
    execute("create timeseries root.p.a.x DOUBLE");
    execute("create timeseries root.p.b.n INT32");
    execute("create timeseries root.p.b.x DOUBLE");
    execute("insert into root.p.a(time,n,x) values(1,1,1.5),(2,2,null),(3,null,3.5)");
    execute("insert into root.p.b(time,n,x) values(2,20,2.5),(9,90,9.5)");
  }

  @AfterEach
  void everyScanIsClosed() {
    assertThat(cluster.openScans()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "n, x into root.c.a(t1), root.c.b(t1, t2), root.c.a(t2) from root.p.a, root.p.b"
            + "> |root.p.a.n|root.c.a.t1|2|;|root.p.b.n|root.c.b.t1|2|;"
            + "|root.p.a.x|root.c.b.t2|2|;|root.p.b.x|root.c.a.t2|2|;",
        "n, x into root.c.a(::), root.c.b(n), root.c.a(${3}), root.c.b(::) from root.p.a, root.p.b"
            + "> |root.p.a.n|root.c.a.n|2|;|root.p.b.n|root.c.b.n|2|;"
            + "|root.p.a.x|root.c.a.x|2|;|root.p.b.x|root.c.b.x|2|;",
        "a.n, a.x, b.n into ::(n1, x1), root.${1}_c.::(n1) from root.p"
            + "> |root.p.a.n|root.p.a.n1|2|;|root.p.a.x|root.p.a.x1|2|;"
            + "|root.p.b.n|root.p_c.b.n1|2|;",
        "* into root.c.::(::) from root.p.**"
            + "> |root.p.a.x|root.c.a.x|2|;|root.p.a.n|root.c.a.n|2|;"
            + "|root.p.b.x|root.c.b.x|2|;|root.p.b.n|root.c.b.n|2|;",
        "n + x into root.c.sum(`a b`) from root.p.a > |root.p.a.n+root.p.a.x|root.c.sum.`ab`|1|;",
        "n as k, n + x as sum into root.c.a(t1, t2) from root.p.a"
            + "> |root.p.a.n|root.c.a.t1|2|;|root.p.a.n+root.p.a.x|root.c.a.t2|1|;",
        "nosuch into root.c.a(n) from root.p.a > ^^",
      })
  void byTimeColumnsAndTargetsAreOneToOne(String statement, String rows) throws Exception {
    assertThat(ask("select " + statement.strip()))
        .isEqualTo("|SourceColumn|TargetTimeseries|Written|;" + rows.strip().replace("^", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      quoteCharacter = '^',
      value = {
        "n, x into root.c.a(t1, t2), aligned root.c.b(t1, t2) from root.p.a, root.p.b"
            + "> |root.p.a|n|root.c.a.t1|2|;|root.p.a|x|root.c.a.t2|2|;"
            + "|root.p.b|n|root.c.b.t1|2|;|root.p.b|x|root.c.b.t2|2|;",
        "n + x into root.c.sum(a), root.c.sum(b) from root.p.a, root.p.b"
            + "> |root.p.a|n+x|root.c.sum.a|1|;|root.p.b|n+x|root.c.sum.b|2|;",
        "n, x into root.c.a(n, x), root.c.b(old_${3}) from root.p.a, root.p.b"
            + "> |root.p.a|n|root.c.a.n|2|;|root.p.a|x|root.c.a.x|2|;"
            + "|root.p.b|n|root.c.b.old_n|2|;|root.p.b|x|root.c.b.old_x|2|;",
        "avg(n), count(x) into root.agg_${1}.::(mean, points) from root.**"
            + "> |root.p.a|avg(n)|root.agg_p.a.mean|1|;|root.p.a|count(x)|root.agg_p.a.points|1|;"
            + "|root.p.b|avg(n)|root.agg_p.b.mean|1|;|root.p.b|count(x)|root.agg_p.b.points|1|;",
        "* into ::(backup_${3}) from root.p.**"
            + "> |root.p.a|x|root.p.a.backup_x|2|;|root.p.a|n|root.p.a.backup_n|2|;"
            + "|root.p.b|x|root.p.b.backup_x|2|;|root.p.b|n|root.p.b.backup_n|2|;",
      })
  void byDeviceEachHasItsTarget(String statement, String rows) throws Exception {
    assertThat(ask("select " + statement.strip() + " align by device"))
        .isEqualTo("|SourceDevice|SourceColumn|TargetTimeseries|Written|;" + rows.strip());
  }

  @Test
  void onlySourcesWithRowsAreCounted() throws Exception {
    assertThat(ask("select n, x into root.c.a(n, x) from root.p.a where x > 4"))
        .isEqualTo("|SourceColumn|TargetTimeseries|Written|;");
    assertThat(ask("select n, x into ::(n2, x2) from root.p.* where x > 4 align by device"))
        .isEqualTo(
            "|SourceDevice|SourceColumn|TargetTimeseries|Written|;"
                + "|root.p.b|n|root.p.b.n2|1|;|root.p.b|x|root.p.b.x2|1|;");
  }

  @Test
  void pointsStandAtTheirTimesAndNothingWhereNothingWas() throws Exception {
    ask("select n, x into root.c.a(n, x) from root.p.a");
    assertThat(ask("select n, x from root.c.a"))
        .isEqualTo("|Time|root.c.a.n|root.c.a.x|;|1|1|1.5|;|2|2|null|;|3|null|3.5|;");
  }

  @Test
  void aggregatesOfAllRowsStandAtZeroAndThoseOfWindowsAtTheirTime() throws Exception {
    execute("insert into root.p.a(time,n) values(7,7)");
    ask("select count(n) into root.c.all(n) from root.p.a");
    ask("select count(n) into root.c.some(n) from root.p.a group by ([1,9),4ms)");
    assertThat(ask("select n from root.c.all, root.c.some"))
        .isEqualTo("|Time|root.c.all.n|root.c.some.n|;|0|3|null|;|1|null|2|;|5|null|1|;");
  }

  @Test
  void everyTypeComesAsItIs() throws Exception {
    List<String> types =
        List.of(
            "BOOLEAN",
            "INT32",
            "INT64",
            "FLOAT",
            "DOUBLE",
            "TEXT",
            "STRING",
            "BLOB",
            "DATE",
            "TIMESTAMP");
    for (String type : types) {
      execute("create timeseries root.t.d.s_%s %s".formatted(type, type));
    }
    execute(
        "insert into root.t.d(time,s_BOOLEAN,s_INT32,s_INT64,s_FLOAT,s_DOUBLE,s_TEXT,s_STRING,"
            + "s_BLOB,s_DATE,s_TIMESTAMP)"
            + " values(5,true,-7,9007199254740993,21.3,0.1,'é','s',X'6162','2024-01-02',12)");
    ask("select * into aligned root.u.d(::) from root.t.d");
    ask("select * into root.u.e(::) from root.t.d align by device");
    String source = ask("select * from root.t.d");
    assertThat(ask("select * from root.u.d").replace("root.u.d", "root.t.d")).isEqualTo(source);
    assertThat(ask("select * from root.u.e").replace("root.u.e", "root.t.d")).isEqualTo(source);
    assertThat(source).contains("|9007199254740993|").contains("|20240102|");
    for (String type : types) {
      assertThat(ask("show timeseries root.u.d.s_" + type)).contains("|" + type + "|");
    }
    assertThat(rowsOf("root.u.d")).allMatch(LogEntry.Row::aligned);
    assertThat(rowsOf("root.u.e")).noneMatch(LogEntry.Row::aligned);
  }

  private List<LogEntry.Row> rowsOf(String device) {
    return cluster.entries(LogEntry.InsertRows.class).stream()
        .flatMap(entry -> entry.rows().stream())
        .filter(row -> row.device().equals(device))
        .toList();
  }

  @Test
  void narrowerNumbersGoIntoAnExistingSeries() throws Exception {
    execute("create aligned timeseries root.c.a(n DOUBLE)");
    ask("select n into root.c.a(n) from root.p.a");
    assertThat(ask("select n from root.c.a")).isEqualTo("|Time|root.c.a.n|;|1|1.0|;|2|2.0|;");
    assertThat(rowsOf("root.c.a")).hasSize(2).allMatch(LogEntry.Row::aligned);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '>',
      value = {
        "n into root.c.a(n, m) from root.p.a > 1 columns, and there are 2 target series",
        "n, x into root.c.a(n, n) from root.p.a > root.c.a.n is the target of more than one",
        "n, x into root.c.a(n), aligned root.c.a(x) from root.p.a > with and without ALIGNED",
        "n, x into root.c.a(::, x) from root.p.a > each target must have exactly one"
            + " measurement",
        "n, x into root.c.::(::), root.c.a(x) from root.p.a > only one target",
        "a.n + b.n into root.c.a(::) from root.p > root.p.a.n + root.p.b.n does not",
        "n into ::(m), root.c.b(m) from root.p.* align by device > only one target",
        "n into root.c.a(m) from root.p.* align by device > 2 devices, and there are 1 targets",
        "n into ::(m, k) from root.p.* align by device > ${0} has 2 measurements",
        "n + 1 into ::(::) from root.p.* align by device > n + 1 would overwrite its own series",
        "n into root.c.a(b_${4}) from root.p.a > ${4} does not refer to a node of root.p.a.n",
        "n into root.c.a(b_${x}) from root.p.a > ${x} does not refer to a node",
        "n into root.c.::.a(n) from root.p.a > can only be the last node",
        "n into c.a(n) from root.p.a > must start with root",
        "n into root.c.*(n) from root.p.a > wildcard",
        "n into root.c.a(`time`) from root.p.a > time cannot be a target measurement",
        "last n into root.c.a(n) from root.p.a > LAST is not supported",
        "n into root.c.a(n) from root.p.a slimit 1 > SLIMIT and SOFFSET are not supported",
        "n into root.c.a(n) from root.p.a disable align > DISABLE ALIGN is not supported",
        "x into root.p.a(n) from root.p.b > The data type of target path (root.p.a.n[INT32]) is"
            + " not compatible with the data type of source column (root.p.b.x[DOUBLE]).",
      })
  void isRefusedBeforeTheFirstWrite(String statement, String why) {
    int before = cluster.entries(LogEntry.class).size();
    assertThatThrownBy(() -> ask("select " + statement.strip()))
        .isInstanceOfSatisfying(
            StatusException.class, e -> assertThat(e.code()).isEqualTo(StatusCode.SEMANTIC_ERROR))
        .hasMessageContaining(why.strip().replace("${0} has", "has"));
    assertThat(cluster.entries(LogEntry.class)).hasSize(before);
  }

  @Test
  void aSeriesAndItsAliasAreOneTarget() throws Exception {
    execute("create timeseries root.c.a.m(short) INT32");
    assertThatThrownBy(() -> ask("select n, n into root.c.a(m, short) from root.p.a"))
        .hasMessageContaining("more than one column");
    ask("select n into root.c.a(short) from root.p.a");
    assertThat(ask("select m from root.c.a")).isEqualTo("|Time|root.c.a.m|;|1|1|;|2|2|;");
  }

  /** The second device is read after the first one's rows were written to it, but for the last. */
  @Test
  void aDeviceIsReadAsItWasBeforeTheStatement() throws Exception {
    manyRows();
    execute("create timeseries root.m.e.n INT32");
    execute("insert into root.m.e(time,n) values(1,-1)");
    assertThat(
            ask("select n into root.m.e(n), root.m.f(n) from root.m.d, root.m.e align by device"))
        .contains("|root.m.e.n|12000|")
        .contains("|root.m.f.n|1|");
    assertThat(ask("select n from root.m.f")).isEqualTo("|Time|root.m.f.n|;|1|-1|;");
    assertThat(ask("select count(n) from root.m.e")).contains("|12000|");
  }

  @Test
  void aSeriesMayBeItsOwnTarget() throws Exception {
    manyRows();
    assertThat(ask("select n into ::(::) from root.m.d")).contains("|12000|");
    assertThat(ask("select count(n) from root.m.d")).contains("|12000|");
  }

  private void manyRows() throws StatusException {
    execute("create timeseries root.m.d.n INT32");
    StringBuilder rows = new StringBuilder();
    for (int i = 0; i < 12_000; i++) {
      rows.append(i == 0 ? "" : ",").append("(%d,%d)".formatted(i, i));
    }
    execute("insert into root.m.d(time,n) values" + rows);
  }

  @Test
  void aFailedWriteSaysHowFarItCame() throws Exception {
    manyRows();
    execute("create timeseries root.c.a.n INT32");
    FakeRegionAccess region = (FakeRegionAccess) cluster.regionOf("root.c.a");
    region.answerNext(new ApplyResult.Unavailable(StatusCode.DISPATCH_ERROR, "no leader"));
    assertThatThrownBy(() -> ask("select n into root.c.a(n) from root.m.d"))
        .isInstanceOfSatisfying(
            StatusException.class, e -> assertThat(e.code()).isEqualTo(StatusCode.DISPATCH_ERROR))
        .hasMessageContaining("SELECT INTO stopped at root.c.a, 1970-01-01T00:00:00Z: no leader; ");
  }

  @Test
  void aBatchOfStatementsCopiesNothing() {
    List<WriteOutcome> outcomes =
        executor.executeBatch(
            List.of("select n into root.c.a(n) from root.p.a"),
            new StatementContext("root", ZoneOffset.UTC));
    assertThat(outcomes.get(0).code()).isEqualTo(StatusCode.UNSUPPORTED);
    assertThat(rowsOf("root.c.a")).isEmpty();
  }
}
