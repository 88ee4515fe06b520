package io.sluice.sql;

import io.sluice.sql.builder.MisleadingTimes;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.refusal.SqlException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.Trees;

/**
 * Translates between the SQL of 0.6.0 and that of today, for statements that are stored as text
 * (ADR 135). A script has statements between semicolons. All that need not change keeps its
 * spelling.
 */
public final class FormerDialect {
  private static final String NAME = "(?<![*\\p{L}\\p{N}_])[\\p{L}\\p{N}_]++";

  /**
   * Skips comment lines and quotes. Its group ends where a blank keeps two operators from becoming
   * a comment, or keeps a star a product or a wildcard.
   */
  private static final Pattern OPERATORS =
      Pattern.compile(
          "(?m)^\\h*+--.*+|'[^']*+'|\"[^\"]*+\"|`[^`]*+`|(-(?=-)|/(?=\\*)|"
              + NAME
              + "(?:(?=\\* ++[-+]\\S)|\\*(?=[-+]\\s)))");

  /** Characters that editors leave in a script, such as a byte order mark. */
  private static final Pattern INVISIBLE =
      Pattern.compile("[\\p{Cf}\\p{Zs}&&[^\\x{10000}-\\x{10FFFF}]]");

  /**
   * A script in today's SQL.
   *
   * @param misleadingTimes the error messages for the times that were respelled
   * @param constantKeys whether constants were removed from ORDER BY
   */
  public record Translation(String text, List<String> misleadingTimes, boolean constantKeys) {}

  /** Replaces the characters from {@code start} to before {@code end}. */
  private record Edit(int start, int end, String text) {}

  /** A statement that begins at {@code offset} of its script. */
  private record Parsed(String text, int offset, ParseTree tree) {
    int index(int codePoint) {
      return offset + text.offsetByCodePoints(0, codePoint);
    }

    int start(ParserRuleContext part) {
      return index(part.getStart().getStartIndex());
    }

    int end(ParserRuleContext part) {
      return index(part.getStop().getStopIndex() + 1);
    }

    Edit respelled(MisleadingTimes.Finding time) {
      return new Edit(index(time.place().a), index(time.place().b + 1), time.plain());
    }
  }

  private FormerDialect() {}

  /** Returns today's spelling of continuous queries. An invalid script stays invalid. */
  public static Translation toCurrent(String former) {
    String script = withSeparateOperators(former);
    List<Edit> edits = new ArrayList<>();
    List<Edit> ofKeys = new ArrayList<>();
    List<String> misleading = new ArrayList<>();
    for (Parsed statement : parse(script).orElse(List.of())) {
      for (MisleadingTimes.Finding time : MisleadingTimes.in(statement.tree())) {
        edits.add(statement.respelled(time));
        misleading.add(time.advice());
      }
      for (var select : all(statement.tree(), SqlGrammar.SelectContext.class).toList()) {
        if (all(select, SqlGrammar.HoldContext.class).findAny().isEmpty()) {
          int afterFrom = statement.end(select.path(select.path().size() - 1));
          edits.add(new Edit(afterFrom, afterFrom, " RAW"));
        }
        all(select, SqlGrammar.OrderByContext.class)
            .forEach(order -> ofKeys.addAll(withoutConstants(order, statement)));
      }
    }
    edits.addAll(ofKeys);
    return new Translation(apply(script, edits), misleading, !ofKeys.isEmpty());
  }

  /** Translates each statement of a script separately. */
  public static List<Translation> each(String former) throws SqlException {
    return SqlParser.split(withSeparateOperators(former)).stream()
        .map(FormerDialect::toCurrent)
        .toList();
  }

  /** Returns continuous queries as 0.6.0 spells them, unless its SQL cannot express them. */
  public static Optional<String> fromCurrent(String script) {
    Optional<List<Parsed>> statements = parse(script);
    if (statements.isEmpty()
        || !withSeparateOperators(script).equals(script)
        || SqlComments.BEFORE_END.matcher(script).find()) {
      return Optional.empty();
    }
    List<Edit> edits = new ArrayList<>();
    for (Parsed statement : statements.get()) {
      List<SqlGrammar.HoldContext> clauses =
          all(statement.tree(), SqlGrammar.HoldContext.class).toList();
      if (clauses.size() != 1) {
        return Optional.empty();
      } else if (clauses.get(0).RAW() != null) {
        int start = statement.start(clauses.get(0));
        int blanks = script.charAt(start - 1) == ' ' ? 1 : 0;
        edits.add(new Edit(start - blanks, statement.end(clauses.get(0)), ""));
      }
    }
    String former = apply(script, edits);
    Translation back = toCurrent(former);
    return back.misleadingTimes().isEmpty() && !back.constantKeys()
        ? Optional.of(former)
        : Optional.empty();
  }

  /** Returns any statement with its misleading times spelled as 0.6.0 has read them. */
  public static String withPlainTimes(String sql) {
    return apply(
        sql,
        parse(sql).orElse(List.of()).stream()
            .flatMap(one -> MisleadingTimes.in(one.tree()).stream().map(one::respelled))
            .toList());
  }

  private static String withSeparateOperators(String script) {
    List<Edit> edits = new ArrayList<>();
    Matcher operator = OPERATORS.matcher(visible(script));
    while (operator.find()) {
      if (operator.group(1) != null) {
        edits.add(new Edit(operator.end(), operator.end(), " "));
      }
    }
    return apply(script, edits);
  }

  /**
   * A constant key did not sort. If there is no other, the usual order takes its place, because a
   * query without ORDER BY would compute its windows by other rules.
   */
  private static List<Edit> withoutConstants(SqlGrammar.OrderByContext order, Parsed statement) {
    List<SqlGrammar.SortKeyContext> keys = order.sortKey();
    if (keys.stream().allMatch(FormerDialect::isConstant)) {
      boolean byDevice =
          all(order.getParent(), SqlGrammar.AlignContext.class).anyMatch(one -> one.TIME() == null);
      return List.of(
          new Edit(
              statement.start(keys.get(0)), statement.end(order), byDevice ? "DEVICE" : "TIME"));
    }
    List<Edit> edits = new ArrayList<>();
    boolean followsOther = false;
    for (int i = 0; i < keys.size(); i++) {
      if (!isConstant(keys.get(i))) {
        followsOther = true;
      } else if (followsOther) {
        edits.add(new Edit(statement.end(keys.get(i - 1)), statement.end(keys.get(i)), ""));
      } else {
        edits.add(new Edit(statement.start(keys.get(i)), statement.start(keys.get(i + 1)), ""));
      }
    }
    return List.copyOf(edits);
  }

  private static boolean isConstant(SqlGrammar.SortKeyContext key) {
    return all(key, SqlGrammar.PrimaryContext.class)
        .noneMatch(
            one ->
                one instanceof SqlGrammar.PathOperandContext
                    || one instanceof SqlGrammar.TimeOperandContext);
  }

  /** Returns nothing if a statement has a syntax error. */
  private static Optional<List<Parsed>> parse(String script) {
    String blanked = SqlComments.blank(visible(script));
    List<Parsed> statements = new ArrayList<>();
    try {
      int end = 0;
      for (String text : SqlParser.split(blanked)) {
        int offset = blanked.indexOf(text, end);
        var lexer = new BoundedLexer(CharStreams.fromString(text));
        statements.add(
            new Parsed(
                text, offset, SqlParser.grammar(lexer, PredictionMode.LL, null).singleStatement()));
        end = offset + text.length();
      }
    } catch (SqlException | ParseRefusal invalid) {
      return Optional.empty();
    }
    return Optional.of(statements);
  }

  private static String visible(String script) {
    return INVISIBLE.matcher(script).replaceAll(" ");
  }

  private static <T> Stream<T> all(ParseTree tree, Class<T> type) {
    return Trees.getDescendants(tree).stream().filter(type::isInstance).map(type::cast);
  }

  /** An edit within the characters that another one replaces has no effect. */
  private static String apply(String script, List<Edit> edits) {
    var result = new StringBuilder();
    int copied = 0;
    Comparator<Edit> outerFirst =
        Comparator.comparingInt(Edit::start).thenComparingInt(edit -> -edit.end());
    for (Edit edit : edits.stream().sorted(outerFirst).toList()) {
      if (edit.start() >= copied) {
        result.append(script, copied, edit.start()).append(edit.text());
        copied = edit.end();
      }
    }
    return result.append(script, copied, script.length()).toString();
  }
}
