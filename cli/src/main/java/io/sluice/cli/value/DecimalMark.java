package io.sluice.cli.value;

import io.sluice.common.value.Conversions;

/** Which character stands before the fraction of numbers; the other one may part thousands. */
public enum DecimalMark {
  POINT('.', ','),
  COMMA(',', '.');

  private final char mark;
  private final char grouping;

  DecimalMark(char mark, char grouping) {
    this.mark = mark;
    this.grouping = grouping;
  }

  public char mark() {
    return mark;
  }

  /**
   * The number as a program writes it: {@code 1012.5} for {@code 1,012.5}, {@code 1 012.5} or
   * {@code 1'012.5}. Thousands are parted by one character, always the same.
   *
   * @return null if the text is no such number
   */
  public String plain(String text) {
    String trimmed = trimmed(text);
    int markAt = trimmed.lastIndexOf(mark);
    String whole = markAt < 0 ? trimmed : trimmed.substring(0, markAt);
    String ungrouped = ungrouped(whole);
    if (ungrouped == null) {
      return null;
    }
    String plain = markAt < 0 ? ungrouped : ungrouped + "." + trimmed.substring(markAt + 1);
    return Conversions.isNumber(plain) ? plain : null;
  }

  private static String trimmed(String text) {
    int begin = 0;
    int end = text.length();
    while (begin < end && isBlank(text.charAt(begin))) {
      begin++;
    }
    while (begin < end && isBlank(text.charAt(end - 1))) {
      end--;
    }
    // Loggers that write fixed widths put blanks between the sign and the digits.
    boolean padded =
        end - begin > 2 && (text.startsWith("+ ", begin) || text.startsWith("- ", begin));
    return padded
        ? text.charAt(begin) + text.substring(begin + 1, end).strip()
        : text.substring(begin, end);
  }

  /** No-break blanks come with text copied from web pages. */
  private static boolean isBlank(char c) {
    return Character.isWhitespace(c) || Character.isSpaceChar(c);
  }

  private String ungrouped(String whole) {
    int digits = 0;
    char parted = 0;
    int sinceParted = 0;
    StringBuilder plain = new StringBuilder(whole.length());
    for (int i = 0; i < whole.length(); i++) {
      char c = whole.charAt(i);
      boolean parts = c == grouping || c == '\'' || c == '\u2019' || isBlank(c);
      if (!parts) {
        plain.append(c);
        digits += c >= '0' && c <= '9' ? 1 : 0;
        sinceParted++;
      } else if (parted == 0 ? digits > 0 && digits <= 3 : c == parted && sinceParted == 3) {
        parted = c;
        sinceParted = 0;
      } else {
        return null;
      }
    }
    boolean groupsWhole = parted == 0 || (sinceParted == 3 && firstDigit(plain) != '0');
    return groupsWhole ? plain.toString() : null;
  }

  private static char firstDigit(CharSequence plain) {
    char first = plain.charAt(0);
    return first == '-' || first == '+' ? plain.charAt(1) : first;
  }
}
