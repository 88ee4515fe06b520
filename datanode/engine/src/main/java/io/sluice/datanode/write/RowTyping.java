package io.sluice.datanode.write;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.sql.expression.Literal;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.entry.LogEntry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Converts the values of one call's untyped rows to the types of their series. Not thread-safe. */
final class RowTyping {
  private final SeriesTypes types;
  private final DefaultStorage storage;
  private final InferredTypes inferred;
  private final List<UntypedRow> rows;
  private Set<String> pathsWithValues;

  RowTyping(
      SeriesTypes types, DefaultStorage storage, InferredTypes inferred, List<UntypedRow> rows) {
    this.types = types;
    this.storage = storage;
    this.inferred = inferred;
    this.rows = rows;
  }

  /** The part of a row that can be written, and the rest. */
  record Typed(LogEntry.Row row, LeftOut leftOut) {}

  Typed of(UntypedRow row) throws StatusException {
    SeriesTypes.Known known = types.of(row.device(), row.measurements());
    List<SeriesSpec> columns = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    LeftOut leftOut = new LeftOut();
    for (int i = 0; i < row.measurements().size(); i++) {
      String measurement = row.measurements().get(i);
      SeriesSpec spec = known.specs().get(measurement);
      try {
        Object value = value(row, i, spec);
        if (value != null) {
          columns.add(spec == null ? inferred(row, i) : spec);
          values.add(value);
        }
      } catch (StatusException e) {
        leftOut.add(measurement, e.getMessage());
      }
    }
    boolean aligned = known.specs().isEmpty() ? row.aligned() : known.aligned();
    LogEntry.Row typed = new LogEntry.Row(row.device(), aligned, row.timeMs(), columns, values);
    return new Typed(typed, leftOut);
  }

  private SeriesSpec inferred(UntypedRow row, int column) {
    return storage.spec(row.measurements().get(column), inferred.of(row.values().get(column)));
  }

  /** The converted value; null for no point. A null cannot create a series, as it has no type. */
  private Object value(UntypedRow row, int column, SeriesSpec spec) throws StatusException {
    Literal literal = row.values().get(column);
    String path = row.device() + "." + row.measurements().get(column);
    if (spec != null
        && !spec.type().isBinary()
        && literal instanceof Literal.Untyped sent
        && sent.text().equalsIgnoreCase("null")) {
      return null;
    }
    if (!(literal instanceof Literal.Null)) {
      return LiteralValue.as(
          (spec == null ? inferred(row, column) : spec).type(), literal, path, row.zone());
    }
    if (spec == null && !hasValueElsewhere(path)) {
      throw new StatusException(
          StatusCode.METADATA_ERROR,
          "Path [" + path + "] does not exist, and its data type cannot be inferred from null");
    }
    return null;
  }

  private boolean hasValueElsewhere(String path) {
    if (pathsWithValues == null) {
      pathsWithValues = new HashSet<>();
      for (UntypedRow row : rows) {
        for (int i = 0; i < row.measurements().size(); i++) {
          if (!(row.values().get(i) instanceof Literal.Null)) {
            pathsWithValues.add(row.device() + "." + row.measurements().get(i));
          }
        }
      }
    }
    return pathsWithValues.contains(path);
  }
}
