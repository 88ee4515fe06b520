package io.sluice.cli.load.layout;

import io.sluice.cli.csv.CsvField;
import io.sluice.cli.csv.CsvRecord;
import io.sluice.cli.value.SeriesPath;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The lines of a file above its data.
 *
 * @param notes titles, notes and annotations above the header
 * @param header the line that names the columns, or null
 * @param units the lines between the header and the data, such as a row of units
 */
public record TableHead(
    List<CsvRecord.Fields> notes, CsvRecord.Fields header, List<CsvRecord.Fields> units) {
  private static final Pattern HEX_SUFFIX = Pattern.compile("(?i).*[(\\[]hex(adecimal)?[)\\]]");
  private static final Pattern HEX_FORMAT =
      Pattern.compile(HEX_SUFFIX + "|hex(adecimal|8|16|32|64)?");

  /** Returns all of these lines in the order of the file. */
  List<CsvRecord.Fields> lines() {
    List<CsvRecord.Fields> lines = new ArrayList<>(notes);
    if (header != null) {
      lines.add(header);
    }
    lines.addAll(units);
    return lines;
  }

  /** Returns the number of the first line that can contain data. */
  public long dataLine() {
    List<CsvRecord.Fields> lines = lines();
    return lines.isEmpty() ? 1 : lines.get(lines.size() - 1).line() + 1;
  }

  /**
   * Returns the names of the columns. If the header repeats a name, the names may span two lines,
   * as in "Hi" above "Temp", and are joined.
   */
  List<String> titles() {
    List<String> titles = withTimeTitles(texts(header));
    if (areDistinct(titles)) {
      return titles;
    }
    List<List<String>> joined = new ArrayList<>();
    if (!units.isEmpty()) {
      joined.add(join(titles, texts(units.get(0)), titles));
    }
    if (!notes.isEmpty()) {
      CsvRecord.Fields above = notes.get(notes.size() - 1);
      if (above.fields().size() >= DataShape.usedWidth(header.fields())) {
        joined.add(join(texts(above), titles, titles));
      }
    }
    return joined.stream().filter(TableHead::areDistinct).findFirst().orElse(titles);
  }

  /** In a header of several lines, the time may be named in another line than the values. */
  private List<String> withTimeTitles(List<String> titles) {
    List<String> filled = new ArrayList<>(titles);
    for (int i = 0; i < titles.size() && titles.get(i).isEmpty(); i++) {
      for (CsvRecord.Fields line : lines()) {
        if (line.fields().size() >= titles.size()
            && Titles.isTime(at(texts(line), i))
            && filled.get(i).isEmpty()) {
          filled.set(i, at(texts(line), i));
        }
      }
    }
    return filled;
  }

  /** Returns the title of a column together with what the rows of units say about it. */
  String description(int field) {
    StringBuilder text = new StringBuilder(header == null ? "" : at(texts(header), field));
    units.forEach(line -> text.append(" (").append(at(texts(line), field)).append(')'));
    return text.toString();
  }

  /** Returns whether the title, the unit or a line of formats declares a column hexadecimal. */
  boolean isHexadecimal(int field) {
    return header != null
        && lines().stream()
            .filter(line -> line.fields().size() >= header.fields().size())
            .anyMatch(
                line ->
                    (line.equals(header) ? HEX_SUFFIX : HEX_FORMAT)
                        .matcher(line.fields().get(field).text().strip())
                        .matches());
  }

  /** Returns what InfluxDB's annotation says about each field; empty without one. */
  List<CsvField> datatypes() {
    return notes.stream()
        .map(CsvRecord.Fields::fields)
        .filter(fields -> fields.get(0).text().equals("#datatype"))
        .findFirst()
        .orElse(List.of());
  }

  /** Describes the lines that are not imported; empty if the header is the first and only one. */
  public List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    if (!notes.isEmpty()) {
      String skipped = SkippedLines.range(1, notes.get(notes.size() - 1).line());
      remarks.add(
          header == null
              ? "Skipped " + skipped + " and found no header; --header-line names one."
              : "The header is line " + header.line() + ". Skipped " + skipped + " above it.");
    }
    if (header == null && notes.isEmpty()) {
      remarks.add("Found no header, so line 1 is read as data; --header-line names one.");
    }
    if (!units.isEmpty()) {
      String skipped = SkippedLines.range(units.get(0).line(), dataLine() - 1);
      remarks.add("Skipped " + skipped + " below the header as units.");
    }
    return remarks;
  }

  static List<String> texts(CsvRecord.Fields line) {
    return line.fields().stream().map(field -> SeriesPath.visible(field.text())).toList();
  }

  private static List<String> join(List<String> upper, List<String> lower, List<String> titles) {
    return IntStream.range(0, titles.size())
        .mapToObj(
            i ->
                Titles.isTime(titles.get(i)) && (i == 0 || Titles.isTime(titles.get(i - 1)))
                    ? titles.get(i)
                    : (at(upper, i) + " " + at(lower, i)).strip())
        .toList();
  }

  private static String at(List<String> texts, int field) {
    return field < texts.size() ? texts.get(field) : "";
  }

  private static boolean areDistinct(List<String> titles) {
    List<String> named = titles.stream().filter(title -> !title.isEmpty()).toList();
    return named.stream().distinct().count() == named.size();
  }
}
