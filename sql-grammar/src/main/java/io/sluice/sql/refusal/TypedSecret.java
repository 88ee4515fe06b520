package io.sluice.sql.refusal;

import java.util.regex.Pattern;
import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.misc.Interval;

/**
 * Finds passwords at the place of a syntax error, where the message would quote them: it may end in
 * a client's log. The command line keeps its history free of passwords by a similar pattern.
 */
final class TypedSecret {
  static final String SHOWN = "'***'";

  private static final int LOOKED_BACK_CHARS = 200;
  private static final Pattern ANNOUNCED =
      Pattern.compile(
          "\\b((create|alter)\\s+(user|webhook)|authorization|\\w*password|\\w*pwd)\\b",
          Pattern.CASE_INSENSITIVE);

  private TypedSecret() {}

  /** Whether the token at {@code index} may be a password. */
  static boolean mayBeAt(CharStream text, int index) {
    int from = Math.max(0, index - LOOKED_BACK_CHARS);
    return announces(text, from, index) || announces(text, 0, Math.min(index, LOOKED_BACK_CHARS));
  }

  private static boolean announces(CharStream text, int from, int to) {
    return to > from && ANNOUNCED.matcher(text.getText(Interval.of(from, to - 1))).find();
  }
}
