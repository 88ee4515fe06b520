package io.sluice.cli.load;

import io.sluice.cli.load.layout.FileSample;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/** Counts how many lines of a file are imported, replaced, empty or bad. */
final class ImportTally {
  private long lines;
  private long badLines;
  private long emptyLines;
  private long firstTime = Long.MAX_VALUE;
  private long lastTime = Long.MIN_VALUE;
  private boolean inOrder = true;
  private Replacements replaced = new Replacements();
  private final Map<String, Long> leftOut = new LinkedHashMap<>();
  private final Map<String, Long> notNumbers = new LinkedHashMap<>();
  private final Map<String, Long> missing = new LinkedHashMap<>();
  private final Map<TimeDoubt, LongSummaryStatistics> doubts = new EnumMap<>(TimeDoubt.class);
  private final RowPreview preview = new RowPreview();

  void badLine() {
    lines++;
    badLines++;
  }

  /** A row that is sent. */
  void row(RowReader.Row row) {
    lines++;
    preview.see(row);
    row.missing().forEach(title -> missing.merge(title, 1L, Long::sum));
    if (row.parts().isEmpty()) {
      emptyLines++;
      return;
    }
    row.leftOut().forEach(value -> leftOut.merge(value.title(), 1L, Long::sum));
    row.doubts()
        .forEach(
            doubt ->
                doubts
                    .computeIfAbsent(doubt, absent -> new LongSummaryStatistics())
                    .accept(row.line()));
    firstTime = Math.min(firstTime, row.time());
    lastTime = Math.max(lastTime, row.time());
    for (RowReader.Part part : row.parts()) {
      countNotNumbers(part);
      inOrder = inOrder && part.target().times().see(row, part.values(), replaced);
    }
  }

  private void countNotNumbers(RowReader.Part part) {
    for (int i = 0; i < part.values().length; i++) {
      if (part.values()[i] instanceof Number number && Double.isNaN(number.doubleValue())) {
        notNumbers.merge(part.target().plan().values().get(i).title(), 1L, Long::sum);
      }
    }
  }

  /** Whether all replaced lines have been found, since times were in order. */
  boolean inOrder() {
    return inOrder;
  }

  /** Adopts the replaced lines that a search through the whole file found. */
  void replaced(Replacements found) {
    replaced = found;
  }

  /**
   * The result.
   *
   * @param rows that the server has acknowledged
   * @param values that the server has acknowledged
   * @param look how the lines were read
   * @param remarks what was skipped and assumed
   */
  ImportResult result(long rows, long values, FileSample look, List<String> remarks) {
    return new ImportResult(
        lines,
        rows - replaced.rows(),
        values - replaced.values(),
        badLines,
        emptyLines,
        leftOut,
        notNumbers,
        look.texts(),
        replaced.lines(),
        replaced.changedLines(),
        replaced.firstLine(),
        firstTime,
        lastTime,
        look.times().zoneMissing(),
        look.times().zoneOfFile(),
        look.times().numberUnit(),
        look.assumed(),
        missing,
        remarks,
        doubts.entrySet().stream().map(doubt -> doubt.getKey().warning(doubt.getValue())).toList(),
        preview);
  }
}
