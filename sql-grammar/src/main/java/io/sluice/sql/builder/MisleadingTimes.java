package io.sluice.sql.builder;

import io.sluice.common.time.DurationSyntax;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.tree.ParseTree;
import org.antlr.v4.runtime.tree.TerminalNode;

/**
 * Finds times that are valid SQL but rarely mean what their author thinks. The partial date {@code
 * 2026-04} is a subtraction, and {@code 6M} is six minutes. A statement that removes or overwrites
 * points is rejected for them. Any other keeps its meaning, on which programs may rely, and gets a
 * note.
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

  private MisleadingTimes() {}

  private static Pattern leading(String date) {
    return Pattern.compile("[(\\s]*(?<date>" + date + ")(?!\\w|[-/.]\\d)");
  }

  /** Returns the note for a statement, which is usually empty, or rejects the statement. */
  public static String check(SqlGrammar.StatementContext statement) {
    String note = firstIn(statement).orElse("");
    if (!note.isEmpty() && removesPoints(statement)) {
      throw ParseRefusal.semantic(note + " Nothing was changed.");
    }
    return note;
  }

  /** Returns the note for a duration with the unit {@code M}. */
  public static Optional<String> ofDuration(String duration) {
    Matcher unit = DurationSyntax.CAPITAL_M.matcher(ParseRefusal.shown(duration));
    return DurationSyntax.CAPITAL_M.matcher(duration).find()
        ? Optional.of(
            "The unit M in %s means minutes. Write %s for months, or %s for minutes."
                .formatted(
                    ParseRefusal.shown(duration), unit.replaceAll("mo"), unit.replaceAll("m")))
        : Optional.empty();
  }

  private static boolean removesPoints(SqlGrammar.StatementContext statement) {
    return statement instanceof SqlGrammar.DeleteDataContext
        || statement instanceof SqlGrammar.SetTtlContext
        || statement instanceof SqlGrammar.RecomputeContinuousQueryContext
        || statement.getChild(0) instanceof SqlGrammar.RecomputeSendersContext
        || statement instanceof SqlGrammar.RepairPipeContext
        || (statement.getChild(0) instanceof SqlGrammar.CompareSendersContext compare
            && compare.REPAIR() != null);
  }

  private static Optional<String> firstIn(ParseTree statement) {
    Deque<ParseTree> open = new ArrayDeque<>(List.of(statement));
    Optional<String> note = Optional.empty();
    while (note.isEmpty() && !open.isEmpty()) {
      ParseTree node = open.pop();
      note = noteOn(node);
      for (int i = node.getChildCount() - 1; i >= 0; i--) {
        open.push(node.getChild(i));
      }
    }
    return note;
  }

  private static Optional<String> noteOn(ParseTree node) {
    if (node instanceof TerminalNode token
        && token.getSymbol().getType() == SqlGrammar.DURATION
        && !(node.getParent() instanceof SqlGrammar.IdentifierContext)) {
      return ofDuration(token.getText());
    }
    if (node instanceof SqlGrammar.TimeWindowContext
        || node instanceof SqlGrammar.ResampleContext) {
      return ofMoments(
          ((ParserRuleContext) node).getRuleContexts(SqlGrammar.ConditionContext.class));
    }
    if (node instanceof SqlGrammar.ComparisonContext comparison && node.getChildCount() > 1) {
      List<ParserRuleContext> operands = new ArrayList<>(List.of(comparison.expression()));
      comparison
          .predicate()
          .forEach(one -> operands.addAll(one.getRuleContexts(SqlGrammar.ExpressionContext.class)));
      return operands.stream().anyMatch(MisleadingTimes::isTime)
          ? ofMoments(operands)
          : Optional.empty();
    }
    return Optional.empty();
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

  private static Optional<String> ofMoments(List<? extends ParserRuleContext> moments) {
    return moments.stream().flatMap(one -> ofMoment(ParseRefusal.textOf(one)).stream()).findFirst();
  }

  private static Optional<String> ofMoment(String text) {
    String note =
        "%s is read as a number, because it is not a complete date. Write the year, the month and the day, as in %s.";
    for (Pattern form : MONTHS) {
      Matcher date = form.matcher(text);
      if (date.lookingAt()) {
        return Optional.of(
            note.formatted(
                date.group("date"),
                LocalDate.of(
                    Integer.parseInt(date.group("year")),
                    Integer.parseInt(date.group("month")),
                    1)));
      }
    }
    Matcher date = OTHER_DATE.matcher(text);
    return date.lookingAt()
        ? Optional.of(note.formatted(date.group("date"), "2026-04-01"))
        : Optional.empty();
  }
}
