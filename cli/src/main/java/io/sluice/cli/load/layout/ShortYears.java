package io.sluice.cli.load.layout;

import io.sluice.cli.value.ValueText;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes dates such as 25/07/14 whose year may be first, because only the last number changes
 * from day to day.
 */
final class ShortYears {
  private static final Pattern DATE =
      Pattern.compile("(\\d\\d)([-/.])(0[1-9]|1[0-2])\\2([0-3]\\d)[ T](.+)");

  private MatchResult previous;
  private boolean possible = true;
  private boolean lastAdvances;
  private boolean timesDiffer;

  void see(String text) {
    Matcher date = DATE.matcher(text);
    if (!possible || !date.matches()) {
      return;
    }
    if (previous != null) {
      if (isSame(date, 3)) {
        possible = isSame(date, 1);
        lastAdvances |= !isSame(date, 4);
      }
      timesDiffer |= !isSame(date, 5);
    }
    previous = date;
  }

  private boolean isSame(MatchResult date, int group) {
    return date.group(group).equals(previous.group(group));
  }

  /** Throws if the year is probably first. Yearly readings all have the same time of day. */
  void requireYearLast() throws BadLayoutException {
    if (possible && lastAdvances && timesDiffer) {
      throw new BadLayoutException(
          ValueText.shown(previous.group())
              + " seems to have the year first: give its pattern, such as --time-format 'yy/MM/dd HH:mm:ss'"
                  .replace("/", previous.group(2)));
    }
  }
}
