package io.sluice.sql.refusal;

import io.sluice.sql.grammar.SqlGrammar;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.antlr.v4.runtime.DefaultErrorStrategy;
import org.antlr.v4.runtime.InputMismatchException;
import org.antlr.v4.runtime.NoViableAltException;
import org.antlr.v4.runtime.Parser;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.ATNConfig;
import org.antlr.v4.runtime.atn.Transition;
import org.antlr.v4.runtime.misc.Interval;
import org.antlr.v4.runtime.misc.IntervalSet;

/**
 * ANTLR's messages with short lists: where any name may stand, the eighty keywords that are names
 * too are not listed, and of a mistyped keyword only that one. Texts are taken from the characters,
 * since tokens that were read are gone.
 */
public final class TerseErrors extends DefaultErrorStrategy {
  private static final int SHOWN_TOKENS_MAX = 40;

  /** As IoTDB's messages call them. */
  private static final Map<Integer, String> LITERALS =
      Map.of(
          SqlGrammar.INT, "INTEGER_LITERAL",
          SqlGrammar.STRING, "STRING_LITERAL",
          SqlGrammar.DURATION, "DURATION_LITERAL",
          SqlGrammar.DATETIME, "DATETIME_LITERAL");

  private final String meant;

  /**
   * @param meant the keyword that the first wrong word was meant to be; null when nothing is known
   */
  public TerseErrors(String meant) {
    this.meant = meant;
  }

  @Override
  protected void reportNoViableAlternative(Parser parser, NoViableAltException error) {
    reportNoAlternative(
        parser,
        error.getStartToken(),
        error.getOffendingToken(),
        wholeFrom(parser) == null ? " expecting " + names(wouldFit(error)) : "",
        error);
  }

  /** What could have stood in the place of the offending token. */
  private static IntervalSet wouldFit(NoViableAltException error) {
    IntervalSet fitting = new IntervalSet();
    for (ATNConfig reached : error.getDeadEndConfigs()) {
      for (Transition next : reached.state.getTransitions()) {
        if (next.label() != null) {
          fitting.addAll(next.label());
        }
      }
    }
    return fitting;
  }

  /**
   * The first token of the clause that IoTDB quotes as a whole when an error is inside it: a row of
   * an INSERT, or a window of time. Null elsewhere.
   */
  private static Token wholeFrom(Parser parser) {
    for (ParserRuleContext at = parser.getContext(); at != null; at = at.getParent()) {
      if (at instanceof SqlGrammar.InsertRowContext || at instanceof SqlGrammar.ByTimeContext) {
        return at.getStart();
      }
    }
    return null;
  }

  private void reportNoAlternative(
      Parser parser, Token start, Token offending, String expecting, RecognitionException error) {
    String read = "<EOF>";
    if (start.getType() != Token.EOF) {
      Token last = offending.getType() == Token.EOF ? parser.getInputStream().LT(-1) : offending;
      int to = Math.max(last == null ? 0 : last.getStopIndex(), offending.getStopIndex());
      read =
          start
              .getInputStream()
              .getText(Interval.of(start.getStartIndex(), Math.max(to, start.getStopIndex())));
    }
    parser.notifyErrorListeners(
        offending,
        "no viable alternative at input "
            + escapeWSAndQuote(ParseRefusal.shown(read.stripTrailing()))
            + expecting,
        error);
  }

  @Override
  protected void reportInputMismatch(Parser parser, InputMismatchException error) {
    if (parser.getContext() instanceof SqlGrammar.CreatePipeContext
        && error.getExpectedTokens().contains(SqlGrammar.TO)) {
      // The clauses of IoTDB 2.x may stand here too, but a forgotten TO is far more likely.
      Token found = error.getOffendingToken();
      parser.notifyErrorListeners(found, "missing TO at " + getTokenErrorDisplay(found), error);
      return;
    }
    Token start = wholeFrom(parser);
    if (start != null) {
      reportNoAlternative(parser, start, error.getOffendingToken(), "", error);
      return;
    }
    parser.notifyErrorListeners(
        error.getOffendingToken(),
        "mismatched input "
            + getTokenErrorDisplay(error.getOffendingToken())
            + " expecting "
            + names(error.getExpectedTokens()),
        error);
  }

  @Override
  protected void reportUnwantedToken(Parser parser) {
    if (inErrorRecoveryMode(parser)) {
      return;
    }
    beginErrorCondition(parser);
    Token token = parser.getCurrentToken();
    Token start = wholeFrom(parser);
    if (start != null) {
      reportNoAlternative(parser, start, token, "", null);
      return;
    }
    parser.notifyErrorListeners(
        token,
        "extraneous input "
            + getTokenErrorDisplay(token)
            + " expecting "
            + names(getExpectedTokens(parser)),
        null);
  }

  @Override
  protected void reportMissingToken(Parser parser) {
    if (inErrorRecoveryMode(parser)) {
      return;
    }
    beginErrorCondition(parser);
    Token token = parser.getCurrentToken();
    parser.notifyErrorListeners(
        token,
        "missing " + names(getExpectedTokens(parser)) + " at " + getTokenErrorDisplay(token),
        null);
  }

  /**
   * Hides what may be a password. Keywords and signs cannot be one, and are mostly what is wrong.
   */
  @Override
  protected String getTokenErrorDisplay(Token token) {
    boolean word =
        token != null
            && token.getType() != Token.EOF
            && SqlGrammar.VOCABULARY.getLiteralName(token.getType()) == null;
    return word && TypedSecret.mayBeAt(token.getInputStream(), token.getStartIndex())
        ? TypedSecret.SHOWN
        : super.getTokenErrorDisplay(token);
  }

  @Override
  protected String escapeWSAndQuote(String text) {
    return super.escapeWSAndQuote(ParseRefusal.shown(text));
  }

  private String names(IntervalSet expected) {
    if (meant != null) {
      return meant;
    }
    boolean anyName = expected.contains(SqlGrammar.ID);
    List<String> names = new ArrayList<>();
    for (int type : expected.toList()) {
      String literal = SqlGrammar.VOCABULARY.getLiteralName(type);
      boolean keyword = literal != null && Character.isLetter(literal.charAt(1));
      boolean looksLikeName = type == SqlGrammar.DURATION || type == SqlGrammar.EXPONENT;
      if (anyName && (keyword || looksLikeName)) {
        continue;
      }
      if (names.size() == SHOWN_TOKENS_MAX) {
        names.add("...");
        break;
      }
      names.add(name(type, literal, keyword));
    }
    return names.size() == 1 ? names.get(0) : "{" + String.join(", ", names) + "}";
  }

  private static String name(int type, String literal, boolean keyword) {
    if (type == Token.EOF) {
      return "<EOF>";
    }
    return literal == null || keyword
        ? LITERALS.getOrDefault(type, SqlGrammar.VOCABULARY.getSymbolicName(type))
        : literal;
  }
}
