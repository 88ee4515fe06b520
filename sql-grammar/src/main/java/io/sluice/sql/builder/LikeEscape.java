package io.sluice.sql.builder;

import io.sluice.sql.refusal.ParseRefusal;

/** Rewrites a LIKE pattern that has an ESCAPE clause to use the default escape, the backslash. */
final class LikeEscape {
  private LikeEscape() {}

  /**
   * Returns an equivalent pattern.
   *
   * @param escape one character, or the empty text for no escape character
   */
  static String toBackslash(String pattern, String escape) {
    if (escape.codePointCount(0, escape.length()) > 1) {
      throw ParseRefusal.semantic(
          "ESCAPE requires a single character, not " + ParseRefusal.shown(escape));
    }
    int mark = escape.isEmpty() ? -1 : escape.codePointAt(0);
    StringBuilder rewritten = new StringBuilder();
    boolean escaped = false;
    for (int character : pattern.codePoints().toArray()) {
      if (character == mark && !escaped) {
        escaped = true;
        continue;
      }
      boolean wildcard = character == '%' || character == '_';
      if (escaped && !wildcard && character != mark) {
        throw misplacedEscape();
      }
      if (character == '\\' || (escaped && wildcard)) {
        rewritten.append('\\');
      }
      rewritten.appendCodePoint(character);
      escaped = false;
    }
    if (escaped) {
      throw misplacedEscape();
    }
    return rewritten.toString();
  }

  private static ParseRefusal misplacedEscape() {
    return ParseRefusal.semantic(
        "In a LIKE pattern, the escape character must be followed by %, _ or itself");
  }
}
