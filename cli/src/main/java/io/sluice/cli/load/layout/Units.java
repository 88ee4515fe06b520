package io.sluice.cli.load.layout;

import java.util.List;
import java.util.regex.Pattern;

/** Recognizes the units and processing labels that loggers write below the names of columns. */
final class Units {
  private static final Pattern UNIT =
      Pattern.compile(
          "[(\\[].*[)\\]]|[°%].{0,4}|deg(rees?)? ?[cfk]?|-|[mkcµuhM]?(m|g|l|s|v|a|w|wh|pa|bar|hz|ohm)"
              + "[23²³]?(/\\S{1,5})?|[cfkh]|min|max|avg|smp|tot|std|ppm|ppb|psi|rpm|lux|db|ntu|volts?"
              + "|mph|knots|rh|rn|units?",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern LABEL =
      Pattern.compile(
          "(?i)(units?|serial|s/?n|sensor|channel|range|height|depth|scale|offset|\\w* ?limit)\\b\\D*");

  private Units() {}

  /** Returns whether a text in place of a time says that its row describes the columns. */
  static boolean isLabel(String text) {
    return LABEL.matcher(text).matches();
  }

  static boolean isUnit(String text) {
    return UNIT.matcher(text).matches();
  }

  /** Returns whether at least half of the texts after the first field are units. */
  static boolean isRow(List<String> texts) {
    List<String> filled = texts.stream().skip(1).filter(text -> !text.isEmpty()).toList();
    long units = filled.stream().filter(Units::isUnit).count();
    return units * 2 >= filled.size();
  }
}
