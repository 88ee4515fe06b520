package io.sluice.cli.load.layout;

import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the names in a header that describes each column in several lines, such as its device, its
 * name, its address, its type and its unit. Most of these lines have nothing above the time.
 */
final class StackedHeader {
  private static final Pattern KIND =
      Pattern.compile(
          "(?i)analog(ue)?|digital|status|counter|bool(ean)?|bit|byte|d?word|[usdl]{0,2}int(eger)?\\d*|l?real"
              + "|u?short|u?long|float\\d*|double|string|text|u?s(8|16|32|64)|hex\\d*|bcd\\d*");

  private static final Pattern FORMAT =
      Pattern.compile(
          "(U?SHORT|U?LONG|FLOAT|DOUBLE|BCD\\d+)\\[(HEX|(DEC|EXP)\\.\\d+)]|BIT\\[.+;.+]");

  private StackedHeader() {}

  /**
   * Returns the index of the line of names, or nothing if the lines are not such a header.
   *
   * @param lines the lines directly above the data that are as wide as the data
   * @param values the positions of the columns that are not part of the time
   */
  static OptionalInt names(List<List<String>> lines, List<Integer> values) {
    if (values.isEmpty() || lines.stream().filter(line -> line.get(0).isEmpty()).count() < 2) {
      return OptionalInt.empty();
    }
    List<List<String>> cells =
        lines.stream().map(line -> values.stream().map(line::get).toList()).toList();
    // The first of several equally good lines wins.
    return IntStream.range(0, lines.size())
        .filter(i -> canBeNames(cells.get(i)))
        .reduce((best, next) -> quality(cells.get(next)) > quality(cells.get(best)) ? next : best);
  }

  private static boolean canBeNames(List<String> cells) {
    return cells.stream().map(FieldKind::of).allMatch(kind -> kind == FieldKind.OTHER)
        && !cells.stream().allMatch(Units::isUnit)
        && !cells.stream().allMatch(KIND.asMatchPredicate());
  }

  /** Returns whether most cells name a data type, or one has a format, as in SHORT[DEC.0]. */
  static boolean areKinds(List<String> cells) {
    return cells.stream().anyMatch(FORMAT.asMatchPredicate())
        || cells.stream()
                    .map(cell -> cell.replaceFirst("\\[.*", ""))
                    .filter(KIND.asMatchPredicate())
                    .count()
                * 2
            > cells.size();
  }

  /** Names differ from each other. Serial numbers and addresses do too, but have more digits. */
  private static int quality(List<String> cells) {
    boolean distinct = cells.stream().distinct().count() == cells.size();
    boolean words =
        cells.stream().filter(cell -> cell.matches(".*\\d.*")).count() * 2 <= cells.size();
    return (distinct ? 1 : 0) + (words ? 1 : 0);
  }
}
