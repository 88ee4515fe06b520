package io.sluice.datanode.query.into;

import io.sluice.common.continuous.QueryDialect;
import io.sluice.sql.FormerDialect;

/**
 * Converts continuous queries between the text that users write and the text that is stored and
 * sent (ADR 135). A text is one statement, or the value of the setting {@code continuous_queries}.
 */
public final class StoredQueries {
  private StoredQueries() {}

  /** Returns the stored form, which nodes and senders of 0.6.0 can run if their SQL suffices. */
  public static String store(String text) {
    return FormerDialect.fromCurrent(text).orElseGet(() -> QueryDialect.marked(text));
  }

  /** Returns the text with which a user would create the same queries today. */
  public static String read(String stored) {
    return QueryDialect.isMarked(stored)
        ? QueryDialect.withoutMark(stored)
        : FormerDialect.toCurrent(stored).text();
  }
}
