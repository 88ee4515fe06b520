package io.sluice.sql;

import io.sluice.sql.grammar.SqlLexer;
import io.sluice.sql.refusal.FirstErrorStops;
import io.sluice.sql.refusal.ParseRefusal;
import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.Token;

/**
 * The generated lexer with limits, since neither the thread's stack nor the heap may depend on what
 * a client sends: the parser enters itself once for each parenthesis, and its tree holds every
 * token except those of rows that were taken out of it.
 */
final class BoundedLexer extends SqlLexer {
  static final int DEPTH_MAX = 64;

  /** Exact arithmetic takes quadratic time. The longest DOUBLE has fewer digits. */
  static final int NUMBER_CHARS_MAX = 2_000;

  /**
   * Tokens that a parse tree may hold, some ten megabytes. Rows of an INSERT count one at a time,
   * since each leaves the tree once it is read.
   */
  static final int TREE_TOKENS_MAX = 1 << 17;

  private final Products products = new Products(this);
  private final PathNodes nodes = new PathNodes(this);
  private int depth;
  private int treeTokens;

  BoundedLexer(CharStream text) {
    super(text);
    removeErrorListeners();
    addErrorListener(new FirstErrorStops());
  }

  @Override
  public Token nextToken() {
    // ANTLR remembers that it has reached the end, although Products may have moved back since.
    _hitEOF = _input.LA(1) == CharStream.EOF;
    Token node = nodes.read();
    Token token = node == null ? products.parted(super.nextToken()) : products.whole(node);
    nodes.follow(token);
    if (token.getType() == LPAREN && ++depth > DEPTH_MAX) {
      throw refusal(token, "parentheses are nested more than " + DEPTH_MAX + " levels deep");
    }
    if (++treeTokens > TREE_TOKENS_MAX) {
      throw refusal(token, "more than " + TREE_TOKENS_MAX + " words in one statement or row");
    }
    if (isNumber(token) && token.getStopIndex() - token.getStartIndex() >= NUMBER_CHARS_MAX) {
      throw refusal(token, "a number has more than " + NUMBER_CHARS_MAX + " characters");
    }
    if (token.getType() == MINUS && _input.LA(1) == '-') {
      throw refusal(
          token, "-- is ambiguous here. Put a blank after it for a comment, or between the signs");
    }
    if (token.getType() == SLASH && _input.LA(1) == '*') {
      throw refusal(token, "the comment is not closed. To divide by a pattern, write / *");
    }
    if (token.getType() == RPAREN && depth > 0) {
      depth--;
    }
    return token;
  }

  private static boolean isNumber(Token token) {
    return switch (token.getType()) {
      case INT, DECIMAL, EXPONENT, DURATION, DATETIME -> true;
      default -> false;
    };
  }

  /** The tokens read so far have left the tree. */
  void treeIsEmpty() {
    treeTokens = 0;
  }

  private static ParseRefusal refusal(Token token, String text) {
    return ParseRefusal.ofWord(token.getLine(), token.getCharPositionInLine(), text);
  }
}
