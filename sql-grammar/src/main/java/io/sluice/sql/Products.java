package io.sluice.sql;

import io.sluice.sql.grammar.SqlLexer;
import io.sluice.sql.refusal.ParseRefusal;
import java.util.Set;
import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.Lexer;
import org.antlr.v4.runtime.Token;

/**
 * Tells products from path patterns where there are no blanks: {@code s1*2} and {@code (s1+s2)*2}
 * multiply, {@code s1*} and {@code *s1} stand for many series. The lexer takes both for one word.
 */
final class Products {
  /** Tokens that a star behind them multiplies. */
  private static final Set<Integer> OPERANDS =
      Set.of(
          SqlLexer.ID,
          SqlLexer.QUOTED_ID,
          SqlLexer.INT,
          SqlLexer.DECIMAL,
          SqlLexer.EXPONENT,
          SqlLexer.RPAREN);

  private final Lexer lexer;
  private int before = Token.EOF;

  Products(Lexer lexer) {
    this.lexer = lexer;
  }

  /**
   * Returns the token, or only its first factor when it is a product; the lexer then continues
   * behind that.
   */
  Token parted(Token token) {
    if (token.getType() == SqlLexer.GLOB && token instanceof CommonToken word) {
      String text = word.getText();
      int star = text.indexOf('*');
      if (star == 0 && OPERANDS.contains(before)) {
        cut(word, 1, SqlLexer.STAR);
      } else if (star > 0 && (star < text.length() - 1 || operandFollows(word))) {
        cut(word, star, typeOf(text.substring(0, star)));
      }
    }
    return whole(token);
  }

  /** Returns a token that is no product. */
  Token whole(Token token) {
    before = token.getType();
    return token;
  }

  /**
   * Whether an operand touches the star that ends a word: {@code s1*-2} multiplies, and {@code s1*
   * - 2} takes 2 from many series. The form {@code s1* -2} can mean both, and is rejected.
   */
  private boolean operandFollows(Token word) {
    CharStream text = lexer.getInputStream();
    int at = 1;
    while (isBlank(text.LA(at))) {
      at++;
    }
    boolean sign = text.LA(at) == '-' || text.LA(at) == '+';
    if (sign && at > 1 && !isBlank(text.LA(at + 1))) {
      throw ParseRefusal.ofWord(
          word.getLine(),
          word.getCharPositionInLine(),
          "the star is ambiguous. Put a blank before it to multiply, or after the sign for a pattern");
    }
    return at == 1 && (sign || text.LA(1) == '(' || text.LA(1) == '`');
  }

  private static boolean isBlank(int c) {
    return Character.isWhitespace(c) || c == '\u00A0';
  }

  private void cut(CommonToken word, int length, int type) {
    CharStream text = lexer.getInputStream();
    word.setType(type);
    word.setStopIndex(word.getStartIndex() + length - 1);
    text.seek(word.getStopIndex() + 1);
    lexer.getInterpreter().setCharPositionInLine(word.getCharPositionInLine() + length);
  }

  private static int typeOf(String word) {
    return new SqlLexer(CharStreams.fromString(word)).nextToken().getType();
  }
}
