package io.sluice.sql.refusal;

import io.sluice.sql.grammar.SqlGrammar;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;

/**
 * Carries a {@link SqlException} out of generated code, which declares no checked ones. Never
 * leaves the grammar.
 */
public final class ParseRefusal extends RuntimeException {
  private static final int SHOWN_CHARS_MAX = 200;

  private final transient SqlException meant;
  private final boolean byLexer;
  private final transient Token wrong;

  private ParseRefusal(SqlException meant, boolean byLexer, Token wrong) {
    super(null, null, false, false);
    this.meant = meant;
    this.byLexer = byLexer;
    this.wrong = wrong;
  }

  public SqlException meant() {
    return meant;
  }

  /** Whether the lexer refused the text, so that no parser mode can accept it. */
  public boolean byLexer() {
    return byLexer;
  }

  /**
   * The word that the grammar does not allow where it stands; null when something else is wrong.
   */
  public Token wrong() {
    return wrong;
  }

  public static ParseRefusal syntax(int line, int column, String text) {
    return syntax(null, line, column, text);
  }

  static ParseRefusal syntax(Token wrong, int line, int column, String text) {
    return new ParseRefusal(SqlException.syntax(line, column, text), false, wrong);
  }

  public static ParseRefusal ofWord(int line, int column, String text) {
    return new ParseRefusal(SqlException.syntax(line, column, text), true, null);
  }

  public static ParseRefusal semantic(String text) {
    return new ParseRefusal(SqlException.semantic(text), false, null);
  }

  /** Rejects a statement that asks for the table model. */
  public static ParseRefusal ofTableModel(String statement) {
    return new ParseRefusal(SqlException.tableModel(statement), false, null);
  }

  public static ParseRefusal ofContinuousQuery(String text) {
    return new ParseRefusal(SqlException.continuousQuery(text), false, null);
  }

  /** Rejects the SELECT of a pipe. Clients match the first sentence of the message. */
  public static ParseRefusal inPipe(String cause) {
    return semantic("Not support for this sql in pipe. " + cause);
  }

  /** For known but unsupported clauses: {@code text}, in a pipe's SELECT after the pipe's own. */
  public static ParseRefusal notSupported(ParserRuleContext clause, String text) {
    for (ParserRuleContext at = clause; at != null; at = at.getParent()) {
      if (at instanceof SqlGrammar.CreatePipeContext || at instanceof SqlGrammar.AlterPipeContext) {
        return inPipe(text);
      }
    }
    return semantic(text);
  }

  /** What {@code context} was made of, as written, cut to a length fit for a message. */
  public static String textOf(ParserRuleContext context) {
    return shown(wholeTextOf(context));
  }

  /** The same, whole. */
  public static String wholeTextOf(ParserRuleContext context) {
    if (context.getStart() == null || context.getStop() == null) {
      return "";
    }
    int from = context.getStart().getStartIndex();
    int to = context.getStop().getStopIndex();
    if (to < from) {
      return "";
    }
    return context.getStart().getInputStream().getText(Interval.of(from, to));
  }

  public static String shown(String text) {
    return cut(text, SHOWN_CHARS_MAX);
  }

  static String cut(String text, int charsMax) {
    return text.length() <= charsMax ? text : text.substring(0, charsMax) + "...";
  }
}
