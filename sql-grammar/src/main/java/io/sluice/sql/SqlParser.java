package io.sluice.sql;

import io.sluice.common.time.TimeBase;
import io.sluice.sql.builder.MisleadingTimes;
import io.sluice.sql.builder.StatementBuilder;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.FirstErrorStops;
import io.sluice.sql.refusal.MistypedWord;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.refusal.TerseErrors;
import io.sluice.sql.refusal.UnsupportedStatements;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.Statement;
import io.sluice.sql.time.TimeContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.UnbufferedTokenStream;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.Interval;

/** The grammar's public entry point. Stateless; any number of threads may parse at once. */
public final class SqlParser {
  /** The longest statement read, in UTF-16 units; longer ones are refused before they are read. */
  public static final int STATEMENT_CHARS_MAX = 16 << 20;

  private SqlParser() {}

  /**
   * Returns a node of a path as a statement must spell it, with backquotes only if it needs them.
   */
  public static String spelling(String node) {
    return node.startsWith("`") || selects(node) ? node : "`" + node + "`";
  }

  /** Returns the nodes of a path or pattern as a statement must spell them. Wildcards stay. */
  public static String spelling(List<String> nodes) {
    return nodes.stream()
        .map(node -> node.contains("*") ? node : spelling(node))
        .collect(Collectors.joining("."));
  }

  /**
   * Puts parentheses around the condition with which a text begins, so that it keeps its meaning
   * after {@code AND}. Other clauses may follow it.
   */
  public static String encloseCondition(String commented) throws SqlException {
    String text = SqlComments.blank(commented);
    CharStream chars = CharStreams.fromString(text);
    try {
      Token last =
          grammar(new BoundedLexer(chars), PredictionMode.LL, null)
              .leadingCondition()
              .condition()
              .getStop();
      int end = text.offsetByCodePoints(0, last.getStopIndex() + 1);
      return "(" + text.substring(0, end) + ")" + text.substring(end);
    } catch (ParseRefusal refusal) {
      throw refusal.meant();
    }
  }

  /** Splits a script at the semicolons outside quotes. */
  public static List<String> split(String script) throws SqlException {
    CharStream text = CharStreams.fromString(SqlComments.blank(script));
    var lexer = new BoundedLexer(text);
    List<String> statements = new ArrayList<>();
    try {
      Interval open = null;
      Token token;
      do {
        token = lexer.nextToken();
        if (token.getType() != SqlGrammar.SEMI && token.getType() != Token.EOF) {
          open = Interval.of(open == null ? token.getStartIndex() : open.a, token.getStopIndex());
        } else if (open != null) {
          statements.add(text.getText(open));
          open = null;
        }
      } while (token.getType() != Token.EOF);
    } catch (ParseRefusal refusal) {
      throw refusal.meant();
    }
    return statements;
  }

  /** A node such as 1m, time or true means something else in a SELECT clause. */
  private static boolean selects(String node) {
    try {
      TimeContext moment = new TimeContext(TimeBase.UTC_MS, 0);
      return parse("select " + node + " from root.d." + node, moment, PredictionMode.SLL, null)
              instanceof Select select
          && !select.last()
          && select.columns().size() == 1
          && select.columns().get(0).value().equals(new Expression.Path(List.of(node)));
    } catch (ParseRefusal refusal) {
      return false;
    }
  }

  /**
   * Reads one statement; semicolons after it are allowed.
   *
   * @param base gives the zone of dates without an offset, and the unit of timestamps
   * @param now the value of {@code now()}
   * @throws SqlException when the text is not a statement ({@link SqlException#SYNTAX}) or not a
   *     possible one ({@link SqlException#SEMANTIC})
   */
  public static Statement parse(String commented, TimeBase base, Instant now) throws SqlException {
    if (commented.length() > STATEMENT_CHARS_MAX) {
      throw SqlException.syntax(
          1, 0, "a statement has at most " + STATEMENT_CHARS_MAX + " characters");
    }
    String sql = SqlComments.blank(commented);
    TimeContext moment = TimeContext.at(base, now);
    try {
      return parse(sql, moment, PredictionMode.SLL, null);
    } catch (ParseRefusal refusal) {
      if (refusal.byLexer()) {
        throw UnsupportedStatements.refusal(sql).orElse(refusal.meant());
      }
      return parseExactly(sql, moment);
    }
  }

  /**
   * The fast SLL mode may refuse statements that the LL mode accepts, never the other way round. So
   * a refusal is checked in LL mode.
   */
  private static Statement parseExactly(String sql, TimeContext moment) throws SqlException {
    try {
      return parse(sql, moment, PredictionMode.LL, null);
    } catch (ParseRefusal refusal) {
      Optional<SqlException> unsupported = UnsupportedStatements.refusal(sql);
      if (unsupported.isPresent()) {
        throw unsupported.get();
      }
      Optional<String> advice =
          Optional.ofNullable(refusal.wrong()).flatMap(MisleadingTimes::adviceAt);
      if (advice.isPresent()) {
        throw ParseRefusal.semantic(advice.get()).meant();
      }
      String meant = MistypedWord.meant(sql, refusal, text -> refusalOf(text, moment, null));
      ParseRefusal said = meant == null ? refusal : refusalOf(sql, moment, meant);
      throw said.meant();
    }
  }

  private static ParseRefusal refusalOf(String sql, TimeContext moment, String meant) {
    try {
      parse(sql, moment, PredictionMode.LL, meant);
      return null;
    } catch (ParseRefusal refusal) {
      return refusal;
    }
  }

  private static Statement parse(
      String sql, TimeContext moment, PredictionMode mode, String meant) {
    BoundedLexer lexer = new BoundedLexer(CharStreams.fromString(sql));
    SqlGrammar grammar = grammar(lexer, mode, meant);
    ReadAlong readAlong = new ReadAlong(moment, lexer);
    grammar.addParseListener(readAlong);
    SqlGrammar.SingleStatementContext tree = grammar.singleStatement();
    MisleadingTimes.check(tree.statement());
    return new StatementBuilder(moment, readAlong.rows()).visit(tree);
  }

  static SqlGrammar grammar(BoundedLexer lexer, PredictionMode mode, String meant) {
    SqlGrammar grammar = new SqlGrammar(new UnbufferedTokenStream<>(lexer));
    grammar.removeErrorListeners();
    grammar.addErrorListener(new FirstErrorStops());
    grammar.setErrorHandler(new TerseErrors(meant));
    grammar.getInterpreter().setPredictionMode(mode);
    return grammar;
  }
}
