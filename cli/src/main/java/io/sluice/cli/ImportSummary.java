package io.sluice.cli;

import io.sluice.cli.load.ImportResult;
import io.sluice.cli.load.layout.AssumedMark;
import io.sluice.cli.table.TablePrinter;
import io.sluice.cli.value.DecimalMark;
import io.sluice.cli.value.TimeText;
import io.sluice.cli.value.ValueText;
import io.sluice.common.time.ImplausibleTimes;
import java.io.PrintWriter;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Prints what an import did, including everything that it left out, replaced or converted.
 *
 * @param times writes times as they were read
 * @param promptZone the zone in which the prompt shows them
 * @param zoneChosen whether the caller named the zone of times without one
 * @param dryRun whether nothing was written
 */
record ImportSummary(
    TimeText times, ZoneId promptZone, boolean zoneChosen, boolean dryRun, long nowMs) {
  /** Prints the result to {@code out} and what may surprise to {@code err}. */
  void print(ImportResult result, long elapsedMs, PrintWriter out, PrintWriter err) {
    if (dryRun && result.rows() > 0) {
      TablePrinter table = new TablePrinter(result.preview().titles(), out);
      result.preview().rows(times).forEach(table::row);
      table.end();
    }
    StringBuilder line = new StringBuilder();
    line.append(
        String.format(
            Locale.ROOT,
            "%s %d values in %d rows from %d lines in %.3fs.",
            dryRun ? "Dry run, nothing was written. Found" : "Imported",
            result.values(),
            result.rows(),
            result.lines() - result.badLines() - result.emptyLines(),
            elapsedMs / 1000.0));
    if (result.emptyLines() > 0) {
      line.append(" Lines without a value: ").append(result.emptyLines()).append('.');
    }
    if (result.badLines() > 0) {
      line.append(" Bad lines, not imported: ").append(result.badLines()).append('.');
    }
    out.println(line);
    result.remarks().forEach(out::println);
    if (!result.missing().isEmpty()) {
      out.println("Missing readings, such as NAN or ---: " + counts(result.missing()) + ".");
    }
    if (!result.leftOut().isEmpty()) {
      out.println("Values left out: " + counts(result.leftOut()) + ".");
    }
    if (result.sameTimeLines() > 0) {
      out.println(replaced(result));
    }
    if (!result.notNumbers().isEmpty()) {
      out.println(
          "Stored as NaN: "
              + counts(result.notNumbers())
              + "; their mean is NaN too. --null NaN leaves them out.");
    }
    if (!result.texts().isEmpty()) {
      out.println("Stored as text: " + counts(result.texts()) + ".");
    }
    if (result.rows() > 0) {
      printTimes(result, out, err);
    }
    result.warnings().forEach(warning -> err.println("WARN: " + warning));
    result.assumedMarks().forEach(assumed -> err.println(warning(assumed)));
  }

  private static String counts(Map<String, Long> byColumn) {
    return byColumn.entrySet().stream()
        .map(column -> column.getValue() + " in column " + column.getKey())
        .collect(Collectors.joining(", "));
  }

  private static String replaced(ImportResult result) {
    long lines = result.sameTimeLines();
    String text =
        lines == 1
            ? "1 line replaced an earlier one of the same time"
            : lines + " lines replaced earlier ones of the same time";
    return result.replacedLines() == 0
        ? text + ", with the same values."
        : text
            + ", "
            + result.replacedLines()
            + " with other values or finer times (the first is line "
            + result.firstReplaced()
            + "). To keep all of them, name the column that tells them apart with --node or"
            + " --series, or use a server with a finer timestamp_precision.";
  }

  private void printTimes(ImportResult result, PrintWriter out, PrintWriter err) {
    String range =
        "Times from " + times.write(result.firstTime()) + " to " + times.write(result.lastTime());
    ZoneId zone = times.zone();
    out.println(
        range
            + (result.numberUnit() == null
                ? ""
                : "; numbers are read as " + result.numberUnit().words())
            + (result.zoneMissing() ? "; those without a zone are read as " + name(zone) : "")
            + ".");
    long firstMs = times.precision().toMs(result.firstTime());
    long lastMs = times.precision().toMs(result.lastTime());
    // A file whose times are all small counts from zero on purpose.
    if (lastMs >= ImplausibleTimes.CLOCK_SET_MS) {
      ImplausibleTimes.check(firstMs, nowMs)
          .or(() -> ImplausibleTimes.check(lastMs, nowMs))
          .ifPresent(cause -> out.println("Note: " + cause + "."));
    }
    // The rules, not the names: UTC and Z are one zone.
    if (result.zoneMissing() && !zoneChosen && !zone.getRules().equals(promptZone.getRules())) {
      err.println(
          "WARN: times without a zone were read as "
              + name(zone)
              + ", and the prompt shows "
              + name(promptZone)
              + ": if they are of another zone, "
              + (dryRun ? "import" : "delete these rows and import again")
              + " with --zone local or its name");
    }
  }

  private static String warning(AssumedMark assumed) {
    DecimalMark mark = assumed.mark();
    DecimalMark other = mark == DecimalMark.POINT ? DecimalMark.COMMA : DecimalMark.POINT;
    return "WARN: line "
        + assumed.line()
        + ", column "
        + assumed.column()
        + ": "
        + ValueText.shown(assumed.text())
        + " was read as "
        + mark.plain(assumed.text())
        + ", with --decimal "
        + other.mark()
        + " it is "
        + other.plain(assumed.text());
  }

  private static String name(ZoneId zone) {
    return zone.getRules().equals(ZoneOffset.UTC.getRules()) ? "UTC" : zone.getId();
  }
}
