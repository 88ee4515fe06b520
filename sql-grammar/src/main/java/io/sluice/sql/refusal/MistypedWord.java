package io.sluice.sql.refusal;

import io.sluice.sql.grammar.SqlGrammar;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.antlr.v4.runtime.Token;

/**
 * Finds the keyword that a wrong word was meant to be: one that differs in a letter or two, and
 * with which the statement can be read further.
 */
public final class MistypedWord {
  /** Longer statements are not read again: they are data, and their errors rarely a keyword. */
  private static final int STATEMENT_CHARS_MAX = 10_000;

  private static final int WORD_CHARS_MIN = 3;
  private static final int TRIED_MAX = 8;

  private static final List<String> KEYWORDS =
      IntStream.rangeClosed(1, SqlGrammar.VOCABULARY.getMaxTokenType())
          .mapToObj(SqlGrammar.VOCABULARY::getLiteralName)
          .filter(literal -> literal != null && Character.isLetter(literal.charAt(1)))
          .map(literal -> literal.substring(1, literal.length() - 1))
          .toList();

  private MistypedWord() {}

  /** Reads a statement and answers its first error, null without one. */
  public interface Reading {
    ParseRefusal firstError(String sql);
  }

  /**
   * @return null when no keyword is near enough, or none helps
   */
  public static String meant(String sql, ParseRefusal refusal, Reading reading) {
    Token wrong = refusal.wrong();
    if (wrong == null || wrong.getType() == Token.EOF || sql.length() > STATEMENT_CHARS_MAX) {
      return null;
    }
    // The lexer counts characters beyond U+FFFF once.
    int from = sql.offsetByCodePoints(0, wrong.getStartIndex());
    int to = sql.offsetByCodePoints(0, wrong.getStopIndex() + 1);
    String word = sql.substring(from, to).toUpperCase(Locale.ROOT);
    UnaryOperator<String> with = keyword -> sql.substring(0, from) + keyword + sql.substring(to);
    if (word.length() < WORD_CHARS_MIN) {
      return null;
    }
    int changesMax = word.length() == WORD_CHARS_MIN ? 1 : 2;
    return KEYWORDS.stream()
        .filter(keyword -> Math.abs(word.length() - keyword.length()) <= changesMax)
        .filter(keyword -> !keyword.equals(word) && changes(word, keyword) <= changesMax)
        .sorted(Comparator.comparingInt(keyword -> changes(word, keyword)))
        .limit(TRIED_MAX)
        .filter(keyword -> readsFurther(reading.firstError(with.apply(keyword)), wrong))
        .findFirst()
        .orElse(null);
  }

  /** Also when what was read makes no sense: then its words stood in their places. */
  private static boolean readsFurther(ParseRefusal refusal, Token than) {
    return refusal == null
        || refusal.wrong() == null
        || refusal.wrong().getStartIndex() > than.getStartIndex();
  }

  /**
   * The letters to insert, remove, replace, or swap with the next one, to make one word of the
   * other (the distance of optimal string alignment).
   */
  private static int changes(String one, String other) {
    int[][] cost = new int[one.length() + 1][other.length() + 1];
    for (int i = 0; i <= one.length(); i++) {
      for (int j = 0; j <= other.length(); j++) {
        if (i == 0 || j == 0) {
          cost[i][j] = i + j;
          continue;
        }
        int replaced = one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1;
        cost[i][j] =
            Math.min(Math.min(cost[i - 1][j], cost[i][j - 1]) + 1, cost[i - 1][j - 1] + replaced);
        boolean swapped =
            i > 1
                && j > 1
                && one.charAt(i - 1) == other.charAt(j - 2)
                && one.charAt(i - 2) == other.charAt(j - 1);
        if (swapped) {
          cost[i][j] = Math.min(cost[i][j], cost[i - 2][j - 2] + 1);
        }
      }
    }
    return cost[one.length()][other.length()];
  }
}
