package io.sluice.cli.load;

import io.sluice.cli.load.layout.AssumedMark;
import io.sluice.cli.value.TimeUnit;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/**
 * The result of an import.
 *
 * @param lines number of lines with data, valid or not
 * @param rows number of imported rows: one per time and device
 * @param values number of imported values
 * @param badLines lines that were invalid and not imported
 * @param emptyLines lines with a time but no value
 * @param leftOut values left out of imported lines, by column
 * @param notNumbers values stored as NaN, by column
 * @param texts values stored as text because of their form, by column
 * @param sameTimeLines lines whose time had occurred before
 * @param replacedLines those of them that changed a value
 * @param firstReplaced the first of these
 * @param firstTime the earliest time, in the server's unit
 * @param lastTime the latest
 * @param zoneMissing whether times named no zone
 * @param zoneOfFile the zone in which those were read, where the file named it; or null
 * @param numberUnit what times that are numbers count, where the file decided it; or null
 * @param assumedMarks columns whose numbers could as well be others
 * @param missing placeholders for missing readings, by column
 * @param remarks what was skipped and assumed, in sentences
 * @param warnings about times that may be wrong
 * @param preview the first rows
 */
public record ImportResult(
    long lines,
    long rows,
    long values,
    long badLines,
    long emptyLines,
    Map<String, Long> leftOut,
    Map<String, Long> notNumbers,
    Map<String, Long> texts,
    long sameTimeLines,
    long replacedLines,
    long firstReplaced,
    long firstTime,
    long lastTime,
    boolean zoneMissing,
    ZoneId zoneOfFile,
    TimeUnit numberUnit,
    List<AssumedMark> assumedMarks,
    Map<String, Long> missing,
    List<String> remarks,
    List<String> warnings,
    RowPreview preview) {
  /** Of a file without a line. */
  static final ImportResult NOTHING =
      new ImportResult(
          0,
          0,
          0,
          0,
          0,
          Map.of(),
          Map.of(),
          Map.of(),
          0,
          0,
          0,
          0,
          0,
          false,
          null,
          null,
          List.of(),
          Map.of(),
          List.of(),
          List.of(),
          new RowPreview());
}
