package io.sluice.cli.load.layout;

import io.sluice.cli.csv.CsvRecord;
import io.sluice.cli.csv.TextFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * A file in the encoding that its header needs, and the start of its table. Windows programs write
 * "°C" in windows-1252 without saying so.
 *
 * @param start null if the file has no line
 * @param encodingAssumed whether the file is read as windows-1252 because it is not UTF-8
 */
public record DecodedTable(TextFile file, TableStart start, boolean encodingAssumed) {
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  /** Other encodings yield other characters in windows-1252, or long runs of these. */
  private static final Pattern NOT_WESTERN =
      Pattern.compile("[^\\p{ASCII}°ºµ²³±·©®ÄÖÜÅÉäöüßàâáãçèéêíîñóôõúûåæø\\xa0]|\\P{ASCII}{3}");

  /**
   * Finds the table in a file.
   *
   * @throws BadLayoutException if the lines above the data cannot be decoded
   */
  public static DecodedTable of(TextFile file, ImportOptions options)
      throws IOException, BadLayoutException {
    TableStart start = TableStart.of(file, options.separator(), options.headerLine());
    if (start == null || start.garbledLine() == 0) {
      return new DecodedTable(file, start, false);
    }
    boolean mayAssume = options.charset() == null && file.charset().equals(StandardCharsets.UTF_8);
    // Every byte is a character in ISO 8859-1, so that no line is missing from this sample.
    TableStart complete =
        mayAssume
            ? TableStart.of(
                file.in(StandardCharsets.ISO_8859_1), options.separator(), options.headerLine())
            : start;
    if (start.garbledLine() >= Math.max(2, complete.head().dataLine())) {
      return new DecodedTable(file, start, false);
    }
    if (mayAssume && isWestern(complete.head())) {
      TextFile windows = file.in(WINDOWS);
      return new DecodedTable(
          windows, TableStart.of(windows, options.separator(), options.headerLine()), true);
    }
    if (isReadableDespiteNotes(start, complete)) {
      return new DecodedTable(file, start, false);
    }
    throw new BadLayoutException(
        "line " + start.garbledLine() + ": " + CsvRecord.Bad.GARBLED + TableStart.OTHER_CHARSET);
  }

  private static boolean isReadableDespiteNotes(TableStart start, TableStart complete) {
    CsvRecord.Fields header = start.head().header();
    return header != null && header.equals(complete.head().header());
  }

  private static boolean isWestern(TableHead head) {
    return head.header() != null
        && head.lines().stream()
            .flatMap(line -> TableHead.texts(line).stream())
            .noneMatch(text -> NOT_WESTERN.matcher(text).find());
  }
}
