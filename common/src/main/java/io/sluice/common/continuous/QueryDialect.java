package io.sluice.common.continuous;

/**
 * Tells in which SQL a stored continuous query, or a stored list of them, is written (ADR 135). A
 * text without the mark has the meaning that it has in 0.6.0. That version cannot parse the mark.
 */
public final class QueryDialect {
  private static final String MARK = "/* 0.7.0 */\n";

  private QueryDialect() {}

  /** Returns the stored form of a text in today's SQL. */
  public static String marked(String text) {
    return MARK + text;
  }

  public static boolean isMarked(String stored) {
    return stored.startsWith(MARK);
  }

  public static String withoutMark(String stored) {
    return isMarked(stored) ? stored.substring(MARK.length()) : stored;
  }
}
