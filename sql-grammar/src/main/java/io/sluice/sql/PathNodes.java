package io.sluice.sql;

import io.sluice.sql.grammar.SqlLexer;
import io.sluice.sql.refusal.ParseRefusal;
import java.util.Set;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.Lexer;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;
import org.antlr.v4.runtime.misc.Pair;

/**
 * Reads a node such as {@code line-1} or {@code 2024-01-31} as one name, so that a statement
 * accepts every path that a result shows. In an expression, this applies only where the hyphen
 * cannot be a minus sign.
 */
final class PathNodes {
  /** The keywords that an expression can follow. */
  private static final Set<Integer> BEFORE_EXPRESSIONS =
      Set.of(
          SqlLexer.SELECT,
          SqlLexer.LAST,
          SqlLexer.WHERE,
          SqlLexer.HAVING,
          SqlLexer.BY,
          SqlLexer.AND,
          SqlLexer.OR,
          SqlLexer.NOT,
          SqlLexer.BETWEEN,
          SqlLexer.CASE,
          SqlLexer.WHEN,
          SqlLexer.THEN,
          SqlLexer.ELSE);

  private static final Pattern NOT_A_NAME = Pattern.compile("[0-9]*|\\*|.*\\*\\*.*");
  private static final Pattern ENDS_IN_NUMBER = Pattern.compile(".*-[0-9]+");

  /** What the tokens so far have begun. */
  private enum Place {
    ELSEWHERE,
    /** A path of a statement's own clause, and the list that it belongs to. */
    PATH,
    /** The parentheses after such a path, as in INSERT. */
    MEASUREMENTS,
    /** The select list of a pipe, which has only paths. */
    SELECTION,
    /** A path from root in an expression. */
    OPERAND
  }

  private final Lexer lexer;
  private Place place = Place.ELSEWHERE;
  private int before = Token.EOF;
  private boolean ofPipe;
  private int dots;
  private int depth;

  PathNodes(Lexer lexer) {
    this.lexer = lexer;
  }

  /** Returns the node at the lexer's position and moves past it, or null for any other text. */
  Token read() {
    if (!expectsNode()) {
      return null;
    }
    CharStream text = lexer.getInputStream();
    int blanks = 0;
    while (before != SqlLexer.DOT && Character.isWhitespace(text.LA(blanks + 1))) {
      blanks++;
    }
    int end = blanks;
    while (isNameCharacter(text.LA(end + 1)) || text.LA(end + 1) == '*') {
      end++;
    }
    if (end == blanks) {
      return null;
    }
    String word = text.getText(Interval.of(text.index() + blanks, text.index() + end - 1));
    if (!isOneNode(word, text.LA(end + 1), text.LA(end + 2))) {
      return null;
    }
    consume(blanks);
    var node =
        new CommonToken(
            new Pair<>(lexer, text),
            word.contains("*") ? SqlLexer.GLOB : SqlLexer.ID,
            Token.DEFAULT_CHANNEL,
            text.index(),
            text.index() + end - blanks - 1);
    consume(end - blanks);
    return node;
  }

  private boolean expectsNode() {
    return switch (place) {
      case ELSEWHERE -> false;
      case PATH, OPERAND -> before == SqlLexer.DOT;
      case MEASUREMENTS -> depth == 1 && (before == SqlLexer.LPAREN || before == SqlLexer.COMMA);
      case SELECTION ->
          before == SqlLexer.SELECT || before == SqlLexer.COMMA || before == SqlLexer.DOT;
    };
  }

  private boolean isOneNode(String word, int next, int afterNext) {
    if (NOT_A_NAME.matcher(word).matches()) {
      return false;
    }
    return switch (place) {
      case PATH -> {
        if (word.endsWith("--") && next != '.' && next != ';' && next != CharStream.EOF) {
          throw ParseRefusal.ofWord(
              lexer.getLine(),
              lexer.getCharPositionInLine(),
              "-- is ambiguous here. Put a blank before it for a comment, or the name in backquotes");
        }
        yield word.contains("-") || !word.contains("*");
      }
      case MEASUREMENTS -> word.contains("-") && !word.contains("*");
      // Backquotes cannot help here, because they make a wildcard a character of the name.
      case SELECTION -> word.contains("*") && (word.contains("-") || next == '.');
      // The second node is no series, and no number is followed by a dot and a name.
      default ->
          next == '.'
              && (dots == 1
                  || (ENDS_IN_NUMBER.matcher(word).matches()
                      && (afterNext == '`' || isNameCharacter(afterNext))
                      && afterNext != '-'
                      && !Character.isDigit(afterNext)));
    };
  }

  private void consume(int characters) {
    for (int i = 0; i < characters; i++) {
      lexer.getInterpreter().consume(lexer.getInputStream());
    }
  }

  /** Returns whether a name that is shown without backquotes can have this character. */
  private static boolean isNameCharacter(int c) {
    int type = Character.getType(c);
    return Character.isLetterOrDigit(c)
        || type == Character.LETTER_NUMBER
        || type == Character.OTHER_NUMBER
        || "_$@#{}:-".indexOf(c) >= 0;
  }

  /** Takes each token that the parser gets. */
  void follow(Token token) {
    int type = token.getType();
    if (place == Place.MEASUREMENTS) {
      depth += type == SqlLexer.LPAREN ? 1 : 0;
      depth -= type == SqlLexer.RPAREN ? 1 : 0;
      place = depth == 0 ? Place.PATH : place;
    } else if (place == Place.SELECTION) {
      place = type == SqlLexer.FROM ? Place.ELSEWHERE : place;
    } else if (type == SqlLexer.SELECT && ofPipe) {
      place = Place.SELECTION;
    } else if (type == SqlLexer.ROOT && before != SqlLexer.DOT) {
      dots = 0;
      place = beginsClausePath() ? Place.PATH : Place.OPERAND;
    } else if (type == SqlLexer.DOT) {
      dots++;
    } else if (place == Place.PATH && type == SqlLexer.LPAREN) {
      depth = 1;
      place = Place.MEASUREMENTS;
    } else if (before != SqlLexer.DOT && !(place == Place.PATH && type == SqlLexer.COMMA)) {
      place = Place.ELSEWHERE;
    }
    boolean begins =
        type == SqlLexer.PIPE && (before == SqlLexer.CREATE || before == SqlLexer.ALTER);
    ofPipe = begins || (ofPipe && type != SqlLexer.SEMI);
    before = type;
  }

  private boolean beginsClausePath() {
    if (before == SqlLexer.COMMA) {
      return place == Place.PATH;
    }
    // The keywords are the lexer's first tokens.
    boolean word = before == SqlLexer.ID || (before != Token.EOF && before < SqlLexer.SEMI);
    return word && !BEFORE_EXPRESSIONS.contains(before);
  }
}
