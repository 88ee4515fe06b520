package io.sluice.datanode.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.query.into.IntoQueries;
import io.sluice.datanode.query.mistake.QueryCheck;
import io.sluice.datanode.query.plan.ColumnOrder;
import io.sluice.datanode.query.user.CatalogFunctions;
import io.sluice.datanode.query.user.JarFolder;
import io.sluice.datanode.result.PrintedTable;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.FakeDatabases;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.Explain;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.SelectInto;
import io.sluice.sql.statement.Statement;
import io.sluice.storage.read.RowBlocks;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;

/**
 * A cluster of fakes whose answers are short enough to stand beside their statements. Closing it
 * checks that the queries have left no scan open.
 */
public final class QueriedCluster implements AutoCloseable {
  public final FakeDatabases databases = new FakeDatabases();

  private final Queries queries;
  ZoneId zone = ZoneOffset.UTC;

  /** Whether the series of a query take their gaps along. */
  boolean exports;

  public QueriedCluster() {
    this(Path.of("none"));
  }

  QueriedCluster(Path functionJars) {
    var functions = new CatalogFunctions(databases::catalog, new JarFolder(functionJars));
    queries = new Queries(databases, databases, functions, ColumnOrder.IOTDB);
  }

  /** Runs a query, or a statement that {@link TestRows} accepts. */
  public StatementResult execute(String sql) throws StatusException {
    Statement statement;
    try {
      statement =
          SqlParser.parse(
              sql,
              new TimeBase(zone, TimePrecision.MILLISECOND),
              Instant.ofEpochMilli(FakeDatabases.NOW_MS));
    } catch (SqlException e) {
      throw new StatusException(e.code(), e.getMessage(), e);
    }
    var check =
        new QueryCheck(
            queries,
            new TimeBase(zone, TimePrecision.MILLISECOND),
            Instant.ofEpochMilli(FakeDatabases.NOW_MS));
    if (statement instanceof Explain || statement instanceof SelectInto) {
      check.check(statement, sql);
    }
    if (statement instanceof Select select) {
      StatementResult result = check.select(select, sql);
      return exports
          ? queries.exported(select, result, Instant.ofEpochMilli(FakeDatabases.NOW_MS))
          : result;
    }
    if (statement instanceof Explain explain) {
      return queries.explain(explain, zone);
    }
    TestRows rows = new TestRows(databases);
    if (statement instanceof SelectInto into) {
      return new IntoQueries(queries, databases, rows).rows(into, zone);
    }
    rows.apply(statement);
    return new StatementResult.Done();
  }

  /** The table on one line, without blanks; of times the milliseconds. */
  String ask(String sql) throws StatusException {
    return PrintedTable.of((StatementResult.Rows) execute(sql))
        .replace(" ", "")
        .replaceAll("1970-01-01T00:00:00(\\.00([0-9]))?Z", "$2")
        .strip()
        .replace("\n", ";");
  }

  /**
   * The values of a query without names and times: columns apart by commas and rows by slashes. A
   * TIMESTAMP starts with {@code @}. A failure is returned as its status code and message.
   */
  String values(String sql) {
    StringJoiner rows = new StringJoiner(" / ");
    try {
      StatementResult.Rows result = (StatementResult.Rows) execute(sql);
      try (RowBlocks blocks = result.blocks()) {
        for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
          for (int row = 0; row < block.getPositionCount(); row++) {
            StringJoiner values = new StringJoiner(",");
            for (ResultColumn column : result.columns()) {
              values.add(text(column.type(), block.getColumn(column.block()), row));
            }
            rows.add(values.toString());
          }
        }
      }
    } catch (StatusException e) {
      return e.code() + ": " + e.getMessage();
    }
    return rows.toString();
  }

  /** Returns the rows of a query, each beginning with its time if it has one. Texts are strings. */
  List<List<Object>> rows(String sql) throws StatusException {
    StatementResult.Rows result = (StatementResult.Rows) execute(sql);
    List<List<Object>> rows = new ArrayList<>();
    try (RowBlocks blocks = result.blocks()) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          List<Object> values =
              new ArrayList<>(result.withTime() ? List.of(block.getTimeByIndex(row)) : List.of());
          for (ResultColumn column : result.columns()) {
            Column all = block.getColumn(column.block());
            Object value = all.isNull(row) ? null : all.getObject(row);
            values.add(
                value instanceof Binary text ? text.getStringValue(StandardCharsets.UTF_8) : value);
          }
          rows.add(values);
        }
      }
    }
    return rows;
  }

  /** Checks the {@link #values} of a query, or the start of its error. */
  void check(String sql, String expected) {
    if (expected != null && expected.matches("\\d{3}: .*")) {
      assertThat(values(sql)).as(sql).startsWith(expected);
    } else {
      assertThat(values(sql)).as(sql).isEqualTo(expected == null ? "" : expected);
    }
  }

  private static String text(TSDataType type, Column column, int row) {
    if (column.isNull(row)) {
      return "null";
    }
    return switch (type) {
      case DATE -> TSDataType.getDateStringValue(column.getInt(row));
      case TIMESTAMP -> "@" + column.getLong(row);
      case BLOB -> "0x" + HexFormat.of().formatHex(column.getBinary(row).getValues());
      case TEXT, STRING -> column.getBinary(row).getStringValue(StandardCharsets.UTF_8);
      default -> column.getObject(row).toString();
    };
  }

  @Override
  public void close() {
    assertThat(databases.openScans()).isZero();
  }
}
