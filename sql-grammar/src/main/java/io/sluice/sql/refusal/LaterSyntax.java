package io.sluice.sql.refusal;

import java.util.Map;
import java.util.regex.Pattern;

/**
 * Says how a statement is written here that IoTDB 1.3 and later write in another way, or that there
 * is none: for those who come from there, the place of the first wrong word explains nothing.
 */
public final class LaterSyntax {
  private static final Map<Pattern, String> ADVICE =
      Map.of(
          begin(
              "create pipe (if not exists )?\\S+ with (source|extractor|processor|sink|connector)"),
          "In Sluice, a pipe requires a PIPESINK. Example: CREATE PIPESINK s AS IoTDB"
              + " (host='cloud.example.com', port=6667); CREATE PIPE p TO s; START PIPE p");

  private LaterSyntax() {}

  /**
   * @param words matched against text with single blanks only: where neighbours match the same
   *     blanks, a long row of them takes minutes
   */
  private static Pattern begin(String words) {
    return Pattern.compile(words + "\\b", Pattern.CASE_INSENSITIVE);
  }

  /** The refusal, with advice if there is some. */
  public static SqlException explained(String sql, SqlException refusal) {
    if (sql.length() > MistypedWord.STATEMENT_CHARS_MAX) {
      return refusal;
    }
    String words = sql.strip().replaceAll("\\s+", " ");
    for (Map.Entry<Pattern, String> one : ADVICE.entrySet()) {
      if (one.getKey().matcher(words).lookingAt()) {
        return refusal.with(one.getValue());
      }
    }
    return refusal;
  }
}
