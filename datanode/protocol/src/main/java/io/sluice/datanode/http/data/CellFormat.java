package io.sluice.datanode.http.data;

import static java.util.stream.Collectors.joining;

import io.sluice.common.path.PathPattern;
import io.sluice.common.time.TimeBase;
import io.sluice.common.value.CsvQuoting;
import io.sluice.common.value.SpreadsheetText;
import io.sluice.datanode.http.ColumnText;
import io.sluice.storage.point.SeriesInfo;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.apache.tsfile.enums.TSDataType;

/** Writes times, names and values as the cells of a link. Immutable. */
final class CellFormat {
  /** The headings of {@link #time}. */
  static final List<String> TIME = List.of("time", "utc_offset");

  /** The headings of {@link #names}. */
  static final List<String> NAMES = List.of("series", "site", "device", "measurement");

  private final TimeBase base;
  private final boolean decimalComma;
  private final boolean guarded;
  private final DateTimeFormatter localTime;

  CellFormat(TimeBase base, boolean decimalComma, boolean guarded) {
    this.base = base;
    this.decimalComma = decimalComma;
    this.guarded = guarded;
    // Spreadsheets read a time as text if it has a zone, or not the decimal separator of the
    // locale.
    String fraction = (decimalComma ? "," : ".") + "S".repeat(base.precision().digits());
    this.localTime = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss" + fraction, Locale.ROOT);
  }

  String separator() {
    return decimalComma ? ";" : ",";
  }

  /** Returns two cells: the local time, and its offset from UTC in minutes. */
  String time(long timestamp) {
    ZonedDateTime time = base.dateTime(timestamp);
    return localTime.format(time) + separator() + time.getOffset().getTotalSeconds() / 60;
  }

  /** Returns four cells: the path of a series, and its three parts without back-quotes. */
  String names(SeriesInfo series) {
    List<String> nodes = PathPattern.split(series.key().path());
    int last = nodes.size() - 1;
    return Stream.of(
            series.key().path(),
            PathPattern.nameOf(nodes.get(1)),
            nodes.stream().limit(last).skip(2).map(PathPattern::nameOf).collect(joining(".")),
            PathPattern.nameOf(nodes.get(last)))
        .map(this::name)
        .collect(joining(separator()));
  }

  /**
   * Returns the cell of a name, which is empty if there is none. A spreadsheet can be told to keep
   * quoted names such as 007 or Dec-24 as text.
   */
  String name(String name) {
    if (name == null || name.isEmpty()) {
      return "";
    }
    return guarded || CsvQuoting.needsQuotes(name) || name.contains(separator())
        ? CsvQuoting.quoted(guard(name))
        : name;
  }

  /**
   * Returns two cells: a finite number and nothing, or else nothing and a quoted text.
   *
   * @param value as from {@link ColumnText#of}, or null if it is unknown
   */
  String point(TSDataType type, String value) {
    if (value == null) {
      return separator();
    }
    String number = number(type, value);
    if (number != null) {
      return number + separator();
    }
    return separator() + text(type, value);
  }

  private String text(TSDataType type, String value) {
    return CsvQuoting.quoted(guard(type == TSDataType.TIMESTAMP ? isoTime(value) : value));
  }

  /** Returns the cell of an aggregate, in which NaN and the infinities are spelled out. */
  String aggregate(TSDataType type, String value) {
    if (!ColumnText.isNumber(type)) {
      return text(type, value);
    }
    String number = number(type, value);
    return number == null ? guard(value) : number;
  }

  /**
   * Returns null unless the value is a finite number. Every number gets a decimal separator,
   * because readers infer the type of a column from its first rows and then round the others.
   */
  private String number(TSDataType type, String value) {
    String number =
        switch (type) {
          case BOOLEAN -> Boolean.parseBoolean(value) ? "1.0" : "0.0";
          case INT32, INT64 -> value + ".0";
          case FLOAT, DOUBLE -> ColumnText.isFinite(value) ? value : null;
          default -> null;
        };
    return number != null && decimalComma ? number.replace('.', ',') : number;
  }

  private String isoTime(String timestamp) {
    long time = Long.parseLong(timestamp);
    return base.shown(time) + base.dateTime(time).getOffset();
  }

  private String guard(String text) {
    return guarded ? SpreadsheetText.guarded(text) : text;
  }
}
