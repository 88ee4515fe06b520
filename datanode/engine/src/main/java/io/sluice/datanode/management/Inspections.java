package io.sluice.datanode.management;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.common.net.LogText;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternSet;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.manage.AnswerTable;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.Outcome;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.datanode.query.into.StoredQueries;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.sql.SqlParser;
import io.sluice.sql.statement.ClusterStatement;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.PipeStatement;
import io.sluice.sql.statement.Slice;
import io.sluice.sql.statement.Statement;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.read.RowBlocks;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.utils.Binary;

/** Answers INSPECT SENDERS. {@code logs} is the directory of this node's log files. Thread-safe. */
public record Inspections(StatementExecutor statements, ClusterRegions regions, Path logs) {
  private static final int VALUE_CHARS_MAX = 100;

  DirectiveExecutor.Result answer(
      Directive.Request request,
      PipeInfo pipe,
      ManagedSelection visible,
      List<ReceivedSetting> received)
      throws StatusException {
    boolean isLog = request.needs().orElse(null) == ManagedKind.LOG;
    AnswerTable all =
        switch (request.kind()) {
          case SERIES -> series(visible);
          case PIPE_DETAILS ->
              table(new PipeStatement.Details(pipe.getName(), List.of(), Slice.ALL));
          case QUARANTINE -> quarantine(pipe, visible);
          case USAGE -> table(new ClusterStatement.ShowUsage());
          case SETTINGS -> settings(received);
          case CONTINUOUS_QUERIES ->
              queries(received.stream().flatMap(one -> one.queries().stream()).toList());
          case COLLECTORS -> collectors(visible);
          case SYNC_LOG -> new LogTail(visible).of(logs.resolve("sync.log"));
          default -> new LogTail(visible).of(logs.resolve("node.log"));
        };
    AnswerTable sent = all.bounded(isLog);
    String summary =
        sent.rows().size() < all.rows().size()
            ? "%d rows. Further rows exceed the limit of an answer."
            : "%d rows";
    return new DirectiveExecutor.Result(
        Outcome.of(request, Outcome.State.DONE, summary.formatted(sent.rows().size())),
        Optional.of(sent));
  }

  private AnswerTable quarantine(PipeInfo pipe, ManagedSelection visible) throws StatusException {
    AnswerTable all = table(new PipeStatement.Quarantine(pipe.getName()));
    int series = all.columns().indexOf("Series");
    return new AnswerTable(
        all.columns(),
        all.rows().stream()
            .filter(row -> visible.includes(PathPattern.parse(row.get(series))))
            .toList());
  }

  /** A line that is too long for a cell continues in rows with the same number. */
  private static AnswerTable settings(List<ReceivedSetting> received) {
    List<List<String>> rows = new ArrayList<>();
    for (ReceivedSetting one : received) {
      int number = 0;
      String value = one.setting().value();
      String shown = one.setting().isOfQueries() ? StoredQueries.read(value) : value;
      for (String line : shown.lines().toList()) {
        number++;
        for (int at = 0; at < line.length(); at += AnswerTable.CELL_CHARS_MAX) {
          String text =
              line.substring(at, Math.min(at + AnswerTable.CELL_CHARS_MAX, line.length()));
          rows.add(List.of(one.setting().attribute(), String.valueOf(number), text));
        }
      }
    }
    return new AnswerTable(List.of("Attribute", "Line", "Text"), rows);
  }

  private AnswerTable queries(List<String> names) throws StatusException {
    AnswerTable all = table(new ContinuousQueryStatement.Show());
    return new AnswerTable(
        all.columns(), all.rows().stream().filter(row -> names.contains(row.get(0))).toList());
  }

  /** Returns the rows of SHOW COLLECTORS whose series are all visible. */
  AnswerTable collectors(ManagedSelection visible) throws StatusException {
    AnswerTable all = table(new ClusterStatement.ShowCollectors());
    // The receiver adds the sender's name as Name.
    return new AnswerTable(
        all.columns().stream().map(column -> column.equals("Name") ? "Collector" : column).toList(),
        all.rows().stream().filter(row -> visible.includes(seriesOf(all, row))).toList());
  }

  static PathPattern seriesOf(AnswerTable collectors, List<String> row) {
    return PathPattern.parse(row.get(collectors.columns().indexOf("Path"))).child("**");
  }

  /** Returns the matching series by path, and at most one more than an answer can have. */
  List<StoredSeries> firstSeries(List<PathPattern> patterns) throws StatusException {
    var matching = new PatternSet(patterns);
    NavigableMap<String, StoredSeries> first = new TreeMap<>();
    regions.refreshForRead(patterns);
    for (String database : regions.databasesOf(patterns)) {
      for (RegionAccess region : regions.regions(database)) {
        // The request also finds series by alias, which a selection does not match.
        region.ask(new SeriesRequest(patterns)).stream()
            .map(SeriesInfo::stored)
            .filter(one -> matching.matches(one.path()))
            .forEach(one -> first.put(one.path(), one));
        while (first.size() > AnswerTable.ROWS_MAX + 1) {
          first.pollLastEntry();
        }
      }
    }
    return List.copyOf(first.values());
  }

  private AnswerTable series(ManagedSelection visible) throws StatusException {
    List<StoredSeries> first = firstSeries(visible.patterns());
    if (first.isEmpty()) {
      throw new StatusException(
          StatusCode.PIPE_ERROR,
          "No series matches %s. Use the sender's own paths, without its prefix, and add .** to a device."
              .formatted(visible));
    }
    List<List<String>> rows = new ArrayList<>();
    for (StoredSeries series : first) {
      rows.add(withLastPoint(series));
    }
    return new AnswerTable(List.of("Timeseries", "DataType", "LastTime", "LastValue"), rows);
  }

  private List<String> withLastPoint(StoredSeries series) throws StatusException {
    List<String> nodes =
        PathPattern.split(series.path()).stream().skip(1).map(SqlParser::spelling).toList();
    String sql =
        "SELECT LAST "
            + nodes.get(nodes.size() - 1)
            + " FROM root."
            + String.join(".", nodes.subList(0, nodes.size() - 1));
    try (RowBlocks blocks =
        ((StatementResult.Rows) statements.execute(sql, DirectiveExecutor.asRoot())).blocks()) {
      TsBlock last = blocks.next();
      return List.of(
          series.path(),
          series.type().name(),
          last == null ? "" : regions.precision().instant(last.getTimeByIndex(0)).toString(),
          last == null ? "" : LogText.sanitize(cell(last, 1, 0), VALUE_CHARS_MAX));
    }
  }

  private AnswerTable table(Statement statement) throws StatusException {
    var shown = (StatementResult.Rows) statements.execute(statement, DirectiveExecutor.asRoot());
    List<List<String>> rows = new ArrayList<>();
    try (RowBlocks blocks = shown.blocks()) {
      for (TsBlock block = blocks.next(); block != null; block = blocks.next()) {
        for (int row = 0; row < block.getPositionCount(); row++) {
          rows.add(cells(shown.columns(), block, row));
        }
      }
    }
    return new AnswerTable(shown.columns().stream().map(ResultColumn::name).toList(), rows);
  }

  private static List<String> cells(List<ResultColumn> columns, TsBlock block, int row) {
    return columns.stream().map(column -> cell(block, column.block(), row)).toList();
  }

  private static String cell(TsBlock block, int column, int row) {
    Object value =
        block.getColumn(column).isNull(row) ? "" : block.getColumn(column).getObject(row);
    return value instanceof Binary text ? text.getStringValue(UTF_8) : value.toString();
  }
}
