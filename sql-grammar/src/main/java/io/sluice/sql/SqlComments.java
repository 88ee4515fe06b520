package io.sluice.sql;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the comments of SQL, and the optional semicolon before the END of a continuous query, by
 * blanks, so that no later step needs to know them.
 */
public final class SqlComments {
  /**
   * Two minus signs that a program may have meant as a subtraction of a negative operand: {@code
   * a--b} and {@code a --1}. They are left for the lexer, which rejects them.
   */
  private static final Pattern DOUBLE_MINUS =
      Pattern.compile("(?<=[\\p{L}\\p{N}_`)*])--[\\p{L}_`(]|--\\.?\\d");

  private static final String ROOT = "root.";

  /** The names of a path can have two hyphens. */
  private static final Pattern PATH =
      Pattern.compile(
          "(?<![\\p{L}\\p{N}_])root(?:\\.(?:[\\p{L}\\p{N}_$@#{}:*-]++|(?:`[^`]*+`)++))++");

  /** No statement begins with END, so such a semicolon separates none. */
  public static final Pattern BEFORE_END =
      Pattern.compile(
          ";(?=(?:\\s++|--[^\\n]*+|(?>/\\*.*?\\*/))*+END\\b)",
          Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

  private SqlComments() {}

  /**
   * Returns the text without its comments, and with every other character at its line and column. A
   * comment that is not closed stays.
   */
  public static String blank(String sql) {
    if (!sql.contains("--") && !sql.contains("/*") && !sql.contains(";")) {
      return sql;
    }
    char[] text = sql.toCharArray();
    Matcher doubleMinus = DOUBLE_MINUS.matcher(sql).useTransparentBounds(true);
    Matcher path = PATH.matcher(sql).useTransparentBounds(true);
    Matcher beforeEnd = BEFORE_END.matcher(sql);
    boolean operandMayPrecede = false;
    int at = 0;
    while (at >= 0 && at < text.length) {
      char c = text[at];
      if (sql.startsWith("/*", at)) {
        at = blank(text, at, after(sql, "*/", at + 2));
      } else if (c == ';' && beforeEnd.region(at, text.length).lookingAt()) {
        operandMayPrecede = false;
        at = blank(text, at, at + 1);
      } else if (sql.startsWith(ROOT, at) && path.region(at, text.length).lookingAt()) {
        operandMayPrecede = true;
        at = path.end();
      } else if (sql.startsWith("--", at)
          && !(operandMayPrecede && doubleMinus.region(at, text.length).lookingAt())) {
        at = blank(text, at, endOfLine(text, at));
      } else {
        operandMayPrecede = Character.isWhitespace(c) ? operandMayPrecede && c != '\n' : c != ';';
        at = c == '\'' || c == '"' || c == '`' ? after(sql, String.valueOf(c), at + 1) : at + 1;
      }
    }
    return new String(text);
  }

  /** Returns whether a text ends within a path, where two hyphens begin no comment. */
  public static boolean endsInPath(String sql) {
    // A further letter continues the last node, or begins one.
    String continued = sql + "x";
    return PATH.matcher(continued).results().anyMatch(path -> path.end() == continued.length());
  }

  /** Returns the index after the next {@code mark}, or -1 if there is none. */
  private static int after(String sql, String mark, int from) {
    int index = sql.indexOf(mark, from);
    return index < 0 ? -1 : index + mark.length();
  }

  private static int endOfLine(char[] text, int from) {
    int end = from;
    while (end < text.length && text[end] != '\n' && text[end] != '\r') {
      end++;
    }
    return end;
  }

  private static int blank(char[] text, int from, int end) {
    for (int i = from; i < end; i++) {
      text[i] = text[i] == '\n' ? '\n' : ' ';
    }
    return end;
  }
}
