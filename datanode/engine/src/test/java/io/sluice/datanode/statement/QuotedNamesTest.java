package io.sluice.datanode.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.sluice.common.feature.ClusterFeatures;
import io.sluice.common.path.PathPattern;
import io.sluice.common.rights.Privilege;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.Statement;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Wildcards match names that need backquotes, and every printed path can be pasted. */
class QuotedNamesTest {
  /** The pieces of awkward names. */
  private static final List<String> PIECES =
      List.of(
          "a",
          "-",
          "-",
          "--",
          "1",
          "1e3",
          "1e",
          "6M",
          "2027-01-31",
          "12:30",
          "time",
          "root",
          "select",
          "from",
          "null",
          "true",
          "*",
          "/*",
          "*/",
          " ",
          ".",
          "`",
          "'",
          ";",
          ",",
          "(",
          "é",
          "温",
          "²",
          "𐐀",
          "$",
          "#",
          "{",
          "@x",
          "_");

  private final FakeCluster cluster = new FakeCluster();
  private final StatementExecutor executor = cluster.executor();

  private StatementResult as(String user, String sql) throws StatusException {
    return executor.execute(sql, new StatementContext(user, ZoneOffset.UTC));
  }

  private String rows(String user, String sql) throws Exception {
    return PrintedTable.of((StatementResult.Rows) as(user, sql));
  }

  private List<String> titles(String user, String sql) throws StatusException {
    var rows = (StatementResult.Rows) as(user, sql);
    rows.blocks().close();
    return rows.columns().stream().map(ResultColumn::name).toList();
  }

  private void writePumps() throws StatusException {
    as("root", "INSERT INTO root.a.pump1(time, kw) VALUES (1, 1)");
    as("root", "INSERT INTO root.a.`pump 2`(time, kw) VALUES (1, 2)");
  }

  @Test
  void aStoredGrantDoesNotWidenAndANewOneMatchesNames() throws Exception {
    writePumps();
    cluster.grant("old", "root.a.pump*.*", Privilege.READ_DATA, Privilege.WRITE_DATA);
    cluster.grant("new", "root.a.pump***.*", Privilege.READ_DATA);
    String query = "SELECT kw FROM root.a.pump*";

    assertThat(titles("old", query)).containsExactly("root.a.pump1.kw");
    assertThat(titles("new", query)).contains("root.a.pump1.kw", "root.a.`pump 2`.kw");
    assertThatThrownBy(() -> as("old", "DELETE FROM root.a.pump*.kw"))
        .hasMessageContaining("please add privilege");
    assertThat(rows("root", "LIST PRIVILEGES USER old")).contains("(except names in backquotes)");
    assertThat(rows("root", "LIST PRIVILEGES USER new"))
        .contains("root.a.pump*.* : READ_DATA")
        .doesNotContain("except");

    as("root", "GRANT READ_DATA ON root.a.pump*.* TO USER old");
    assertThat(cluster.configNode.changes.getLast()).contains("root.a.pump***.*");
  }

  @Test
  void duringAnUpgradeADeletionIsRefusedIfTheReplicasWouldDiffer() throws Exception {
    writePumps();
    cluster.features = new ClusterFeatures(6, List.of());
    for (String sql :
        List.of(
            "DELETE FROM root.a.pump*.kw",
            "DELETE FROM root.a.pump*.kw WHERE time > 0",
            "DELETE TIMESERIES root.a.pump*.kw")) {
      assertThatThrownBy(() -> as("root", sql)).hasMessageContaining("names in backquotes");
    }
    as("root", "DELETE FROM root.a.pump1.k*");
  }

  @Test
  void aPrintedPathMeansTheSameSeriesInEveryStatement() throws Exception {
    var random = new Random(134);
    List<String> names = new ArrayList<>(PIECES);
    for (int i = 0; i < 250; i++) {
      names.add(
          String.join(
              "",
              random.ints(2 + random.nextInt(3), 0, PIECES.size()).mapToObj(PIECES::get).toList()));
    }
    assertAll(
        IntStream.range(0, names.size())
            .<Executable>mapToObj(i -> () -> createPrintAndPaste("root.a.d" + i, names.get(i))));
  }

  private void createPrintAndPaste(String top, String name) throws Exception {
    String quoted = "`" + name.replace("`", "``") + "`";
    String measurement = name.equals("time") ? "s" : quoted;
    as("root", "INSERT INTO %s.%s(time, %s) VALUES (1, 1)".formatted(top, quoted, measurement));
    String path = titles("root", "SELECT ** FROM " + top).getFirst();
    List<String> nodes = PathPattern.split(path);
    String device = String.join(".", nodes.subList(0, 4));

    assertThat(rows("root", "SHOW TIMESERIES " + path)).contains(path);
    assertThat(rows("root", "SHOW DEVICES " + device + ";")).contains(device);
    assertThat(titles("root", "SELECT * FROM " + device)).containsExactly(path);
    for (String statement : statementsFor(path, device)) {
      assertThat(parse(statement))
          .as(statement)
          .isEqualTo(
              parse(
                  statement
                      .replace(path, String.join(".", top, quoted, measurement))
                      .replace(device + " ", top + "." + quoted + " ")
                      .replace(device + "(", top + "." + quoted + "(")));
    }
  }

  private static List<String> statementsFor(String path, String device) {
    Stream<String> atTheEnd =
        Stream.of("DELETE TIMESERIES root.x.y, " + path, "GRANT USER u PRIVILEGES ALL ON " + path);
    // Before other words, two hyphens at the end of a name can also begin a comment.
    Stream<String> within =
        Stream.of(
                "DELETE FROM " + path + " WHERE time > 5",
                "GRANT READ_DATA ON " + path + ", root.x.y TO USER u",
                "ALTER TIMESERIES " + path + " SET DATA TYPE DOUBLE",
                "SET TTL TO " + device + " 1d",
                "INSERT INTO " + device + "(time, s) VALUES (1, -1)",
                "SELECT s INTO " + device + "(t) FROM root.x, " + device + " WHERE s-1 > 0")
            .filter(sql -> !path.endsWith("--"));
    return Stream.concat(atTheEnd, within).toList();
  }

  private static Statement parse(String sql) throws SqlException {
    return SqlParser.parse(sql, TimeBase.UTC_MS, Instant.EPOCH);
  }

  @Test
  void aHyphenInAnExpressionIsAMinusSignUnlessItCannotBeOne() throws Exception {
    String query = "SELECT s FROM root.a WHERE ";
    assertThat(parse(query + "root.site-a.line-1.s-1 > root.a.b.s-d.t-1.5"))
        .isEqualTo(parse(query + "root.`site-a`.`line-1`.s - 1 > root.a.b.s - d.t - 1.5"));
    assertThat(parse("INSERT INTO root.a(time, b-c, 2027-01-31) VALUES (2027-01-31, -1, -2)"))
        .isEqualTo(
            parse("INSERT INTO root.a(time, `b-c`, `2027-01-31`) VALUES (2027-01-31, -1, -2)"));
    assertThatThrownBy(() -> parse("DELETE FROM root.a.b-- WHERE time < 5"))
        .hasMessageContaining("ambiguous");
  }

  @Test
  void aWildcardCanHaveAHyphenInThePathsOfAPipe() throws Exception {
    assertThat(parse("ALTER PIPE p FROM (SELECT a.line-*.kw FROM root)"))
        .isEqualTo(parse("ALTER PIPE p FROM (SELECT kw FROM root.a.line-*)"));
  }
}
