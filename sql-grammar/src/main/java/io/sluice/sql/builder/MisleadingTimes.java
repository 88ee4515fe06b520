package io.sluice.sql.builder;

import io.sluice.common.time.DurationSyntax;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.time.DurationText;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;

/**
 * Finds times that rarely mean what their author thinks. The partial date {@code 2026-04} would be
 * a subtraction, and {@code 6M} would be six minutes. Every statement is rejected for them.
 */
public final class MisleadingTimes {
  private static final String YEAR = "(?<year>(?:19|2[01])\\d\\d)";
  private static final String MONTH = "(?<month>0?[1-9]|1[0-2])";

  /** With spaces, only a leading zero tells a date from a subtraction such as 2000 - 1. */
  private static final List<Pattern> MONTHS =
      List.of(leading(YEAR + "(?:[-/.]|\\s*-\\s*(?=0))" + MONTH), leading(MONTH + "[-/.]" + YEAR));

  /** A date without its year or its century, with the day of the year, or a year with an offset. */
  private static final Pattern OTHER_DATE =
      leading("[0-3]?\\d[-/][0-3]\\d|" + YEAR + "-0\\d\\d|20[23]\\d\\s*[-+]\\s*\\d\\w{1,2}");

  /** A month that is an unlikely subtraction even where a number can be meant. */
  private static final Pattern EVIDENT_MONTH = leading(YEAR + "-0[1-9]|20[23]\\d-1[0-2]");

  private static final Set<String> FUNCTIONS = Set.of("time_integral", "time_weighted_avg");
  private static final Set<String> FUNCTION_DURATIONS = Set.of("unit", "maxgap");
  private static final Set<String> STATEMENT_DURATIONS =
      Set.of("ttl", "expires", "interval", "pause", "backup_interval", "backup_check_interval");

  /** Enough for a month with blanks around its sign. */
  private static final int MONTH_CHARS_MAX = 16;

  /**
   * A misleading time.
   *
   * @param place its code points in the statement
   * @param plain an accepted spelling of what 0.6.0 has read there
   */
  public record Finding(Interval place, String plain, String advice) {}

  private MisleadingTimes() {}

  private static Pattern leading(String date) {
    return Pattern.compile("[(\\s'\"]*(?<date>" + date + ")(?!\\w|[-/.]\\d)");
  }

  /** Rejects a statement with a misleading time. */
  public static void check(ParseTree statement) {
    List<Finding> findings = in(statement);
    if (!findings.isEmpty()) {
      throw ParseRefusal.semantic(findings.get(0).advice());
    }
  }

  /** Returns the advice for a syntax error at the sign of a partial date, as in an INSERT. */
  public static Optional<String> adviceAt(Token wrong) {
    int start = wrong.getStartIndex() - "2026".length();
    if (wrong.getType() != SqlGrammar.MINUS || start < 0) {
      return Optional.empty();
    }
    String text = wrong.getInputStream().getText(Interval.of(start, start + MONTH_CHARS_MAX));
    return ofMonth(text, start).map(Finding::advice);
  }

  /** Returns the misleading times of a statement. */
  public static List<Finding> in(ParseTree statement) {
    Deque<ParseTree> open = new ArrayDeque<>(List.of(statement));
    List<Finding> findings = new ArrayList<>();
    while (!open.isEmpty()) {
      ParseTree node = open.pop();
      findings.addAll(of(node));
      for (int i = node.getChildCount() - 1; i >= 0; i--) {
        open.push(node.getChild(i));
      }
    }
    return findings;
  }

  private static List<Finding> of(ParseTree node) {
    if (node instanceof TerminalNode token) {
      return token.getSymbol().getType() == SqlGrammar.DURATION
              && !(node.getParent() instanceof SqlGrammar.IdentifierContext)
          ? ofDuration(token.getSymbol())
          : List.of();
    }
    var rule = (ParserRuleContext) node;
    if (setsDuration(rule)) {
      return ofDuration(rule.getStop());
    } else if (rule instanceof SqlGrammar.TimeWindowContext
        || rule instanceof SqlGrammar.ResampleContext) {
      return ofMoments(rule.getRuleContexts(SqlGrammar.ConditionContext.class).stream());
    } else if (rule instanceof SqlGrammar.ComparisonContext comparison
        && rule.getChildCount() > 1) {
      List<ParserRuleContext> operands = new ArrayList<>(List.of(comparison.expression()));
      comparison
          .predicate()
          .forEach(one -> operands.addAll(one.getRuleContexts(SqlGrammar.ExpressionContext.class)));
      boolean ofTime = operands.stream().anyMatch(MisleadingTimes::isTime);
      return ofMoments(operands.stream().filter(one -> ofTime || isEvidentMonth(one)));
    }
    return List.of();
  }

  /** Tags and the attributes of user-defined functions can have any text under the same keys. */
  private static boolean setsDuration(ParserRuleContext rule) {
    ParserRuleContext parent = rule.getParent();
    if (rule instanceof SqlGrammar.ArgumentContext) {
      return rule.getStop().getType() == SqlGrammar.STRING
          && FUNCTIONS.contains(word(parent.getStart()))
          && FUNCTION_DURATIONS.contains(word(rule.getStart()));
    }
    return (rule instanceof SqlGrammar.AttributeContext
            || rule instanceof SqlGrammar.SettingContext)
        && (parent instanceof SqlGrammar.StatementContext
            || parent instanceof SqlGrammar.ProblemsContext)
        && STATEMENT_DURATIONS.contains(word(rule.getStart()));
  }

  private static String word(Token token) {
    return token.getText().replaceAll("['\"`]", "").toLowerCase(Locale.ROOT);
  }

  private static List<Finding> ofDuration(Token token) {
    return DurationText.ambiguity(token.getText()).stream()
        .map(
            advice ->
                new Finding(
                    Interval.of(token.getStartIndex(), token.getStopIndex()),
                    DurationSyntax.CAPITAL_M.matcher(token.getText()).replaceAll("m"),
                    advice))
        .toList();
  }

  private static boolean isEvidentMonth(ParserRuleContext operand) {
    return operand.getChildCount() > 1
        && EVIDENT_MONTH.matcher(ParseRefusal.textOf(operand)).lookingAt();
  }

  private static boolean isTime(ParseTree operand) {
    ParseTree node = operand;
    while (!(node instanceof SqlGrammar.TimeOperandContext)) {
      if (node instanceof SqlGrammar.GroupedContext group) {
        node = group.condition();
      } else if (node.getChildCount() == 1) {
        node = node.getChild(0);
      } else {
        return false;
      }
    }
    return true;
  }

  private static List<Finding> ofMoments(Stream<? extends ParserRuleContext> moments) {
    return moments
        .flatMap(one -> ofMoment(ParseRefusal.textOf(one), one.getStart().getStartIndex()).stream())
        .toList();
  }

  private static Optional<Finding> ofMoment(String text, int start) {
    Matcher date = OTHER_DATE.matcher(text);
    return ofMonth(text, start)
        .or(
            () ->
                date.lookingAt()
                    ? Optional.of(partial(date, start, LocalDate.of(2026, 4, 1)))
                    : Optional.empty());
  }

  private static Optional<Finding> ofMonth(String text, int start) {
    for (Pattern form : MONTHS) {
      Matcher date = form.matcher(text);
      if (date.lookingAt()) {
        int year = Integer.parseInt(date.group("year"));
        int month = Integer.parseInt(date.group("month"));
        return Optional.of(partial(date, start, LocalDate.of(year, month, 1)));
      }
    }
    return Optional.empty();
  }

  private static Finding partial(Matcher date, int start, LocalDate example) {
    return new Finding(
        Interval.of(start + date.start("date"), start + date.end("date") - 1),
        "0 + " + date.group("date"),
        "%s is not a complete date. Write the year, the month and the day, as in %s."
            .formatted(date.group("date"), example));
  }
}
