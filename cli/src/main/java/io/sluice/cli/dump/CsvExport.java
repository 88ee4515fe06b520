package io.sluice.cli.dump;

import io.sluice.cli.csv.CsvWriter;
import io.sluice.cli.server.RefusedException;
import io.sluice.cli.server.ResultRows;
import io.sluice.cli.server.UnreachableException;
import io.sluice.cli.value.TimeText;
import io.sluice.common.value.SpreadsheetText;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.tsfile.enums.TSDataType;

/** Writes the rows of one query. For one run, on one thread. */
public final class CsvExport {
  private static final List<String> LAST_COLUMNS =
      List.of(ResultRows.TIME_COLUMN, "Timeseries", "Value", "DataType");
  private static final Pattern NUMBER_WITH_TYPE =
      Pattern.compile("-?[\\d.]+(E-?\\d+)? (INT32|INT64|FLOAT|DOUBLE)");

  /** Spreadsheets know UTF-8 by it. */
  private static final char BYTE_ORDER_MARK = '\ufeff';

  private final ExportLayout layout;
  private final boolean forSpreadsheets;
  private final TimeText times;
  private long formulas;

  /**
   * @param forSpreadsheets whether texts are guarded from being taken for formulas
   * @param times writes the time stamps
   */
  public CsvExport(ExportLayout layout, boolean forSpreadsheets, TimeText times) {
    this.layout = layout;
    this.forSpreadsheets = forSpreadsheets;
    this.times = times;
  }

  /**
   * Writes all rows and finishes the target.
   *
   * @return the number of lines without the header
   * @throws BadColumnsException if the columns do not fit the layout; nothing is written
   */
  public long run(ResultRows rows, ExportTarget target)
      throws IOException, BadColumnsException, RefusedException, UnreachableException {
    DeviceColumns devices = layout == ExportLayout.DEVICE ? DeviceColumns.of(rows) : null;
    Writer text =
        new BufferedWriter(new OutputStreamWriter(target.bytes(), StandardCharsets.UTF_8));
    if (forSpreadsheets) {
      text.write(BYTE_ORDER_MARK);
    }
    CsvWriter out = new CsvWriter(text);
    long lines = write(rows, devices, out);
    out.flush();
    target.finish();
    return lines;
  }

  private long write(ResultRows rows, DeviceColumns devices, CsvWriter out)
      throws IOException, RefusedException, UnreachableException {
    out.write(devices == null ? header(rows) : header(devices));
    long lines = 0;
    boolean isLast = rows.names().equals(LAST_COLUMNS);
    while (rows.next()) {
      List<String> row = rows.texts(times);
      guardOrCount(row, isLast ? typesOfLast(row, rows.types()) : rows.types());
      if (devices == null) {
        out.write(row);
        lines++;
      } else {
        lines += writeByDevice(out, devices, row);
      }
    }
    return lines;
  }

  /** How many of the written texts a spreadsheet would evaluate. */
  public long formulas() {
    return formulas;
  }

  /** SELECT LAST returns its numbers as text, with their type in the next column. */
  private static List<TSDataType> typesOfLast(List<String> row, List<TSDataType> types) {
    boolean isNumber = NUMBER_WITH_TYPE.matcher(row.get(2) + " " + row.get(3)).matches();
    return isNumber ? List.of(types.get(0), types.get(1), TSDataType.DOUBLE, types.get(3)) : types;
  }

  private void guardOrCount(List<String> row, List<TSDataType> types) {
    for (int i = 0; i < row.size(); i++) {
      if (row.get(i) == null || !isText(types.get(i))) {
        continue;
      }
      if (forSpreadsheets) {
        row.set(i, SpreadsheetText.guarded(row.get(i)));
      } else if (SpreadsheetText.isFormula(row.get(i))) {
        formulas++;
      }
    }
  }

  private static boolean isText(TSDataType type) {
    return type == TSDataType.TEXT || type == TSDataType.STRING;
  }

  private static int writeByDevice(CsvWriter out, DeviceColumns devices, List<String> row)
      throws IOException {
    int lines = 0;
    for (String device : devices.fields().keySet()) {
      List<String> line = devices.line(device, name -> name, row);
      if (line != null) {
        out.write(line);
        lines++;
      }
    }
    return lines;
  }

  private List<String> header(ResultRows rows) {
    List<String> header = new ArrayList<>();
    for (int i = 0; i < rows.names().size(); i++) {
      boolean isTime = i == 0 && rows.hasTime();
      header.add(isTime ? rows.names().get(i) : title(rows.names().get(i), rows.types().get(i)));
    }
    return header;
  }

  private List<String> header(DeviceColumns devices) {
    List<String> header =
        new ArrayList<>(List.of(ResultRows.TIME_COLUMN, DeviceColumns.DEVICE_COLUMN));
    for (int i = 0; i < devices.measurements().size(); i++) {
      header.add(title(devices.measurements().get(i), devices.types().get(i)));
    }
    return header;
  }

  /** An apostrophe behind the type tells the import to take those of the texts away. */
  private String title(String name, TSDataType type) {
    return name + "(" + type + (forSpreadsheets && isText(type) ? "')" : ")");
  }
}
