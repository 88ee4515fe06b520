package io.sluice.crash;

import io.sluice.it.Sql;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.iotdb.session.Session;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.write.record.Tablet;
import org.apache.tsfile.write.schema.IMeasurementSchema;
import org.apache.tsfile.write.schema.MeasurementSchema;

/**
 * The kinds of writes that {@link LastWriteIT} restarts a node after. They differ in what they
 * leave at the end of a log: one small entry, a burst of large entries, an entry in parts, or an
 * entry of the ConfigNode's log. Each kind uses its own database.
 */
enum WriteKind {
  SINGLE_VALUE(1),
  RECORDS(2_000),
  TABLETS(6_000),
  ALIGNED_TABLET(10_000),
  WIDE_TABLET(10),
  LARGE_TEXT(1),
  OVERWRITE(1),
  DELETE_RANGE(1),
  DELETE_TIMESERIES(1),
  FLUSH(1),
  DELETE_DATABASE(0),
  CREATE_DATABASE(1);

  private final int rows;

  WriteKind(int rows) {
    this.rows = rows;
  }

  /** Returns the number of rows that {@link #read} finds after {@link #write}. */
  int rows() {
    return rows;
  }

  /** Returns the rows that show the effect of this kind. */
  Sql.Table read(Sql sql) throws Exception {
    return sql.table(
        this == CREATE_DATABASE ? "SHOW DATABASES " + database() : "SELECT * FROM " + device());
  }

  /**
   * Returns when the node has acknowledged the write.
   *
   * @param tablets sends the tablets
   */
  void write(Sql sql, Session tablets) throws Exception {
    switch (this) {
      case SINGLE_VALUE -> sql.run(insert("s", 1, "1"));
      case RECORDS -> insertRecords(sql);
      case TABLETS -> {
        for (int first = 0; first < rows; first += 2_000) {
          tablets.insertTablet(tablet(first, 2_000, 10));
        }
      }
      case ALIGNED_TABLET -> tablets.insertAlignedTablet(tablet(0, rows, 10));
      case WIDE_TABLET -> tablets.insertTablet(tablet(0, rows, 2_000));
      case LARGE_TEXT -> sql.run(insert("s", 1, "'" + randomText(1 << 20) + "'"));
      case OVERWRITE -> sql.run(insert("s", 1, "1"), insert("s", 1, "2"));
      case DELETE_RANGE ->
          sql.run(
              insert("s", 1, "1"),
              insert("s", 2, "2"),
              "DELETE FROM " + device() + ".s WHERE time < 2");
      case DELETE_TIMESERIES ->
          sql.run(insert("a", 1, "1"), insert("b", 2, "2"), "DELETE TIMESERIES " + device() + ".a");
      case FLUSH -> sql.run(insert("s", 1, "1"), "FLUSH " + database());
      case DELETE_DATABASE -> sql.run(insert("s", 1, "1"), "DELETE DATABASE " + database());
      case CREATE_DATABASE -> sql.run("CREATE DATABASE " + database());
    }
  }

  private String database() {
    return "root.kind_" + name().toLowerCase(Locale.ROOT);
  }

  private String device() {
    return database() + ".d";
  }

  private String insert(String measurement, long time, String value) {
    return "INSERT INTO %s(timestamp, %s) VALUES(%d, %s)"
        .formatted(device(), measurement, time, value);
  }

  private void insertRecords(Sql sql) throws Exception {
    sql.session()
        .insertRecords(
            Collections.nCopies(rows, device()),
            LongStream.range(0, rows).boxed().toList(),
            Collections.nCopies(rows, List.of("s")),
            IntStream.range(0, rows).mapToObj(row -> List.of("text " + row)).toList());
  }

  private Tablet tablet(long firstTime, int rowCount, int columnCount) {
    List<IMeasurementSchema> columns = new ArrayList<>();
    for (int column = 0; column < columnCount; column++) {
      columns.add(new MeasurementSchema("s" + column, TSDataType.DOUBLE));
    }
    Random random = new Random(firstTime);
    Tablet tablet = new Tablet(device(), columns, rowCount);
    for (int row = 0; row < rowCount; row++) {
      tablet.addTimestamp(row, firstTime + row);
      for (int column = 0; column < columnCount; column++) {
        tablet.addValue(row, column, random.nextDouble());
      }
    }
    return tablet;
  }

  /** Random letters, so that the log cannot compress the text into a small entry. */
  private static String randomText(int length) {
    StringBuilder text = new StringBuilder(length);
    new Random(1).ints(length, 'a', 'z' + 1).forEach(text::appendCodePoint);
    return text.toString();
  }
}
