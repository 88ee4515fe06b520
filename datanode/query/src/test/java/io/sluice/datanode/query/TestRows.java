package io.sluice.datanode.query;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.into.TargetWriter;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.FakeDatabases;
import io.sluice.datanode.routing.FakeRegionAccess;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.statement.DeleteData;
import io.sluice.sql.statement.Insert;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.sql.statement.Statement;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.ApplyResult;
import io.sluice.storage.region.entry.LogEntry;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.utils.DateUtils;

/**
 * Fills fake databases from CREATE TIMESERIES, INSERT and DELETE, so that the tests of queries can
 * state their data in SQL. It validates nothing; the engine's tests cover these statements.
 */
record TestRows(FakeDatabases databases) implements TargetWriter {
  void apply(Statement statement) throws StatusException {
    if (statement instanceof SeriesStatement.Create create) {
      create(create);
    } else if (statement instanceof Insert insert) {
      insert(insert);
    } else {
      DeleteData delete = (DeleteData) statement;
      var entry =
          new LogEntry.DeleteData(
              delete.patterns().stream().map(PathPattern::of).toList(), delete.times());
      for (List<FakeRegionAccess> regions : databases.databases.values()) {
        regions.forEach(region -> region.propose(entry).join());
      }
    }
  }

  private void create(SeriesStatement.Create create) throws StatusException {
    String device = String.join(".", create.device());
    List<SeriesInfo> all = new ArrayList<>();
    for (SeriesStatement.Definition series : create.series()) {
      TSDataType type = TSDataType.valueOf(series.dataType().toUpperCase(Locale.ROOT));
      SeriesStatement.Properties given = series.properties();
      all.add(
          new SeriesInfo(device, create.aligned(), spec(series.measurement(), type))
              .with(
                  SeriesProperties.NONE
                      .withAlias(given.alias())
                      .with(given.tags(), given.attributes())));
    }
    propose(device, new LogEntry.CreateSeries(all, false));
  }

  private void insert(Insert insert) throws StatusException {
    String device = String.join(".", insert.device());
    for (Insert.Row row : insert.rows()) {
      List<SeriesSpec> columns = new ArrayList<>();
      List<Object> values = new ArrayList<>();
      for (int i = 0; i < row.values().size(); i++) {
        Literal literal = row.values().get(i);
        if (!(literal instanceof Literal.Null)) {
          SeriesSpec column = column(device, insert.measurements().get(i), literal);
          columns.add(column);
          values.add(value(column.type(), literal));
        }
      }
      write(List.of(new LogEntry.Row(device, insert.aligned(), row.timeMs(), columns, values)));
    }
  }

  @Override
  public List<Optional<StatusException>> write(List<LogEntry.Row> rows) {
    return rows.stream().map(this::write).toList();
  }

  private Optional<StatusException> write(LogEntry.Row row) {
    try {
      boolean aligned =
          row.aligned() || series(row.device(), "*").stream().anyMatch(SeriesInfo::aligned);
      propose(
          row.device(),
          new LogEntry.InsertRows(
              List.of(
                  new LogEntry.Row(
                      row.device(), aligned, row.time(), row.columns(), row.values()))));
      return Optional.empty();
    } catch (StatusException e) {
      return Optional.of(e);
    }
  }

  private List<SeriesInfo> series(String device, String measurement) throws StatusException {
    return databases
        .regionForWriting(device)
        .ask(new SeriesRequest(List.of(PathPattern.parse(device + "." + measurement))));
  }

  private SeriesSpec column(String device, String measurement, Literal literal)
      throws StatusException {
    List<SeriesInfo> known = series(device, measurement);
    if (!known.isEmpty()) {
      return known.get(0).spec();
    }
    TSDataType other = literal instanceof Literal.Bool ? TSDataType.BOOLEAN : TSDataType.TEXT;
    return spec(measurement, literal instanceof Literal.Number ? TSDataType.DOUBLE : other);
  }

  @Override
  public SeriesSpec spec(String measurement, TSDataType type) {
    return new SeriesSpec(measurement, type, TSEncoding.PLAIN, CompressionType.LZ4);
  }

  private static Object value(TSDataType type, Literal literal) {
    if (literal instanceof Literal.Bool bool) {
      return bool.value();
    } else if (literal instanceof Literal.Blob blob) {
      return new Binary(blob.bytes());
    } else if (literal instanceof Literal.Time time && type != TSDataType.DATE) {
      return time.epochMs();
    }
    String text = text(literal);
    return switch (type) {
      case INT32 -> Integer.valueOf(text);
      case INT64, TIMESTAMP -> Long.valueOf(text);
      case FLOAT -> Float.valueOf(text);
      case DOUBLE -> Double.valueOf(text);
      case DATE -> DateUtils.parseDateExpressionToInt(LocalDate.parse(text));
      default -> new Binary(text, StandardCharsets.UTF_8);
    };
  }

  private static String text(Literal literal) {
    if (literal instanceof Literal.Number number) {
      return number.text();
    }
    return literal instanceof Literal.Time time ? time.text() : ((Literal.Text) literal).value();
  }

  private void propose(String device, LogEntry entry) throws StatusException {
    ApplyResult result = databases.regionForWriting(device).propose(entry).join();
    if (!(result instanceof ApplyResult.Applied)) {
      throw new IllegalArgumentException(entry + " was not applied: " + result);
    }
  }
}
