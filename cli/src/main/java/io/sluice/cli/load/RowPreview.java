package io.sluice.cli.load;

import io.sluice.cli.value.SeriesPath;
import io.sluice.cli.value.TimeText;
import io.sluice.cli.value.ValueText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.utils.Binary;

/** The first rows of an import as they are stored, for a dry run. */
public final class RowPreview {
  private static final int ROWS_MAX = 10;

  private final List<RowReader.Row> rows = new ArrayList<>();

  void see(RowReader.Row row) {
    if (rows.size() < ROWS_MAX) {
      rows.add(row);
    }
  }

  /** Returns the titles of a table: the line, the time, and each series with its type. */
  public List<String> titles() {
    List<String> titles = new ArrayList<>(List.of("Line", "Time"));
    rows.stream()
        .flatMap(row -> cells(row, TimeText.utc()).keySet().stream())
        .distinct()
        .forEach(titles::add);
    return titles;
  }

  /** Returns the rows of that table, with null where a row has no value. */
  public List<List<String>> rows(TimeText times) {
    List<String> titles = titles();
    List<List<String>> table = new ArrayList<>();
    for (RowReader.Row row : rows) {
      List<String> texts = new ArrayList<>();
      texts.add(String.valueOf(row.line()));
      texts.add(times.write(row.time()));
      titles.stream().skip(texts.size()).map(cells(row, times)::get).forEach(texts::add);
      table.add(texts);
    }
    return table;
  }

  private static Map<String, String> cells(RowReader.Row row, TimeText times) {
    Map<String, String> cells = new LinkedHashMap<>();
    for (RowReader.Part part : row.parts()) {
      DevicePlan plan = part.target().plan();
      for (int i = 0; i < part.values().length; i++) {
        DevicePlan.Value column = plan.values().get(i);
        String path = new SeriesPath(plan.device(), column.measurement()).path();
        Object value = part.values()[i];
        cells.put(
            path + "(" + column.type() + ")",
            value == null ? null : text(value, column.type(), times));
      }
    }
    return cells;
  }

  private static String text(Object value, TSDataType type, TimeText times) {
    return switch (type) {
      case BLOB -> ValueText.ofBlob(((Binary) value).getValues());
      case TIMESTAMP -> times.write((Long) value);
      default -> value.toString();
    };
  }
}
