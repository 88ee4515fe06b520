package io.sluice.sql;

import io.sluice.sql.grammar.SqlGrammar;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.antlr.v4.runtime.CharStream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.Interval;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.Trees;

/**
 * The text of a statement with a SELECT, in one line. Its methods return it with one change, which
 * may make it invalid. Immutable.
 */
public final class QueryText {
  private final String text;
  private final SqlGrammar.SelectContext select;

  private QueryText(String text) {
    this.text = text;
    ParseTree tree =
        SqlParser.grammar(new BoundedLexer(CharStreams.fromString(text)), PredictionMode.LL, null)
            .singleStatement();
    this.select = descendants(tree, SqlGrammar.SelectContext.class).findFirst().orElseThrow();
  }

  /** Reads a statement that {@link SqlParser} has accepted. */
  public static QueryText of(String sql) {
    CharStream chars = CharStreams.fromString(SqlComments.blank(sql));
    var line = new StringBuilder();
    int end = 0;
    for (Token token : new BoundedLexer(chars).getAllTokens()) {
      if (token.getType() != SqlGrammar.SEMI) {
        line.append(token.getStartIndex() > end ? " " : "");
        line.append(chars.getText(Interval.of(token.getStartIndex(), token.getStopIndex())));
        end = token.getStopIndex() + 1;
      }
    }
    return new QueryText(line.toString().strip());
  }

  private static <T> Stream<T> descendants(ParseTree tree, Class<T> type) {
    return Trees.getDescendants(tree).stream().filter(type::isInstance).map(type::cast);
  }

  /** Adds HOLD, and removes a FILL other than that with a constant. */
  public QueryText held() {
    List<SqlGrammar.FillContext> fills =
        descendants(select, SqlGrammar.FillContext.class)
            .filter(one -> descendants(one, SqlGrammar.ConstantContext.class).findAny().isEmpty())
            .toList();
    boolean limited = !fills.isEmpty() && fills.get(0).DURATION() != null;
    return replaced(fills, "")
        .afterFrom(limited ? "HOLD FOR " + fills.get(0).DURATION().getText() : "HOLD");
  }

  /** Adds RAW. */
  public QueryText raw() {
    return afterFrom("RAW");
  }

  private QueryText afterFrom(String clause) {
    int from = end(select.path(select.path().size() - 1));
    return of(text.substring(0, from) + " " + clause + text.substring(from));
  }

  /** Adds ALIGN BY DEVICE, and removes GROUP BY LEVEL if that is the only grouping. */
  public QueryText byDevice() {
    QueryText rest =
        replaced(
            Stream.concat(
                    descendants(select, SqlGrammar.GroupByContext.class)
                        .filter(
                            one ->
                                one.grouping().size() == 1
                                    && one.grouping(0) instanceof SqlGrammar.ByLevelContext),
                    descendants(select, SqlGrammar.AlignContext.class))
                .sorted(Comparator.comparingInt(this::start))
                .toList(),
            "");
    int end = rest.end(rest.select);
    return of(rest.text.substring(0, end) + " ALIGN BY DEVICE" + rest.text.substring(end));
  }

  /** Returns the expression of a column, which is counted from 0, as an operand. */
  public String operand(int column) {
    SqlGrammar.ConditionContext value = select.selectColumn(column).condition();
    return descendants(value, SqlGrammar.PrimaryContext.class)
        .findFirst()
        .map(this::textOf)
        .filter(textOf(value)::equals)
        .orElse("(" + textOf(value) + ")");
  }

  /** Replaces a path in the WHERE clause. Backquotes are ignored in the comparison. */
  public QueryText withInWhere(String path, String replacement) {
    return replaced(
        descendants(select.condition(), SqlGrammar.PathOperandContext.class)
            .filter(one -> textOf(one).replace("`", "").equals(path.replace("`", "")))
            .toList(),
        replacement);
  }

  private QueryText replaced(List<? extends ParserRuleContext> parts, String replacement) {
    var result = new StringBuilder();
    int copied = 0;
    for (ParserRuleContext part : parts) {
      result.append(text, copied, start(part)).append(replacement);
      copied = end(part);
    }
    return new QueryText(result + text.substring(copied));
  }

  private String textOf(ParserRuleContext part) {
    return text.substring(start(part), end(part));
  }

  private int start(ParserRuleContext part) {
    return text.offsetByCodePoints(0, part.getStart().getStartIndex());
  }

  private int end(ParserRuleContext part) {
    return text.offsetByCodePoints(0, part.getStop().getStopIndex() + 1);
  }

  @Override
  public String toString() {
    return text;
  }
}
