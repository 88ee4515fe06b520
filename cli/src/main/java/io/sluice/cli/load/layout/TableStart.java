package io.sluice.cli.load.layout;

import io.sluice.cli.csv.CsvField;
import io.sluice.cli.csv.CsvFormat;
import io.sluice.cli.csv.CsvReader;
import io.sluice.cli.csv.CsvRecord;
import io.sluice.cli.csv.TextFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The first lines of a file: which separator it has, and where below titles and notes its table
 * begins.
 *
 * @param separatorFound whether the file decided the separator and it is no comma
 * @param head the lines above the data
 * @param rows the first lines of data
 * @param garbledLine the first line that the file's charset cannot decode, or 0
 */
public record TableStart(
    char separator,
    boolean separatorFound,
    TableHead head,
    List<List<CsvField>> rows,
    long garbledLine) {
  /** What helps against bytes that are no characters. */
  public static final String OTHER_CHARSET =
      ": name the file's encoding, such as --encoding windows-1252";

  /** Records in which the header is sought. */
  private static final int RECORDS_MAX = 400;

  /** The sample ends here, unless it has fewer than {@link #ROWS_MAX} records. */
  private static final int FIELDS_MAX = 20_000;

  private static final int ROWS_MAX = 60;

  private static final char[] SEPARATORS = {',', ';', '\t', '|'};
  private static final String SEPARATOR_LINE = "sep=";

  private record Candidate(
      char separator, List<CsvRecord.Fields> records, long garbledLine, double fit) {}

  /**
   * Looks for it.
   *
   * @param wanted the separator that the caller names, or null
   * @param headerLine the line that the caller names as the header, 0 for none, or null
   * @return null if the file has no line
   * @throws BadLayoutException if {@code headerLine} has no record
   */
  public static TableStart of(TextFile file, Character wanted, Integer headerLine)
      throws IOException, BadLayoutException {
    Candidate best = null;
    for (char separator : wanted == null ? SEPARATORS : new char[] {wanted}) {
      Candidate candidate = candidate(file, separator, headerLine == null ? 0 : headerLine);
      if (best == null || candidate.fit > best.fit) {
        best = candidate;
      }
    }
    if (best.records.isEmpty() && best.garbledLine == 0) {
      return null;
    }
    TableHead head =
        headerLine == null || best.garbledLine == headerLine
            ? HeaderSearch.find(best.records)
            : HeaderSearch.at(best.records, headerLine);
    List<List<CsvField>> rows =
        best.records.stream()
            .filter(record -> record.line() >= head.dataLine())
            .limit(ROWS_MAX)
            .map(CsvRecord.Fields::fields)
            .toList();
    return new TableStart(
        best.separator, wanted == null && best.separator != ',', head, rows, best.garbledLine);
  }

  private static Candidate candidate(TextFile file, char separator, int headerLine)
      throws IOException {
    List<CsvRecord.Fields> notes = new ArrayList<>();
    List<CsvRecord.Fields> records = new ArrayList<>();
    long garbledLine = 0;
    try (CsvReader reader =
        new CsvReader(file.text(file.bytes()), new CsvFormat(separator, false, false))) {
      int count = 0;
      int fieldCount = 0;
      for (CsvRecord record = reader.next(); record != null; record = reader.next()) {
        boolean above = record.line() < headerLine;
        if (record instanceof CsvRecord.Bad bad) {
          garbledLine = garbledLine == 0 && bad.isGarbled() ? bad.line() : garbledLine;
        } else if (record instanceof CsvRecord.Fields fields && !fields.isBlank()) {
          (above ? notes : records).add(fields);
          fieldCount += above ? 0 : fields.fields().size();
        }
        if (notes.size() > RECORDS_MAX) {
          notes.remove(RECORDS_MAX - 1);
        }
        count += above ? 0 : 1;
        if (count >= (fieldCount > FIELDS_MAX ? ROWS_MAX : RECORDS_MAX)) {
          break;
        }
      }
    }
    double fit = fit(records);
    records.addAll(0, notes);
    boolean declared =
        !records.isEmpty() && TableHead.texts(records.get(0)).equals(List.of(SEPARATOR_LINE, ""));
    return new Candidate(separator, records, garbledLine, declared ? Double.MAX_VALUE : fit);
  }

  /** Lines that the separator splits count a little even if they have no time or number. */
  private static double fit(List<CsvRecord.Fields> records) {
    int width =
        DataShape.mostFrequent(records.stream().map(record -> record.fields().size()).toList());
    long split = records.stream().filter(record -> record.fields().size() == width).count();
    return DataShape.of(records).map(DataShape::score).orElse(0.0) + (width > 1 ? split : 0);
  }

  /** Whether people or a program put a blank behind each separator, as the header shows. */
  public boolean blanksBehindSeparators() {
    return head.header() != null
        && head.header().fields().stream()
            .skip(1)
            .allMatch(title -> !title.quoted() && title.text().startsWith(" "));
  }
}
