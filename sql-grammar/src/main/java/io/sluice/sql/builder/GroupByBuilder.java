package io.sluice.sql.builder;

import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.CalendarDuration;
import io.sluice.sql.statement.CalendarWindows;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.time.DurationText;
import io.sluice.sql.time.TimeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** GROUP BY from its tree. */
final class GroupByBuilder {
  private static final int LEVEL_MAX = 1_000;

  private final ExpressionBuilder expressions;
  private final TimePrecision precision;
  private final Moments moments;
  private final TimeRange whereTimes;
  private final boolean rangeLater;
  private final boolean held;
  private GroupBy.Rows rows;
  private final List<Integer> levels = new ArrayList<>();
  private final List<String> tags = new ArrayList<>();

  /**
   * @param whereTimes the range of windows that give none themselves
   * @param rangeLater whether windows may get their range later
   * @param held whether the query can hold values
   */
  GroupByBuilder(TimeContext moment, TimeRange whereTimes, boolean rangeLater, boolean held) {
    this.held = held;
    this.expressions = new ExpressionBuilder(moment);
    this.precision = moment.base().precision();
    this.moments = new Moments(moment);
    this.whereTimes = whereTimes;
    this.rangeLater = rangeLater;
  }

  GroupBy of(SqlGrammar.GroupByContext context) {
    for (SqlGrammar.GroupingContext grouping : context.grouping()) {
      if (grouping instanceof SqlGrammar.ByTimeContext windows) {
        rows(windows(windows), grouping);
      } else if (grouping instanceof SqlGrammar.ByCalendarContext byCalendar) {
        rows(windows(byCalendar), grouping);
      } else if (grouping instanceof SqlGrammar.ByLevelContext byLevel) {
        levels(byLevel);
      } else {
        values((SqlGrammar.ByValuesContext) grouping);
      }
    }
    if (!levels.isEmpty() && !tags.isEmpty()) {
      throw ParseRefusal.semantic("GROUP BY accepts LEVEL or TAGS, not both");
    }
    return new GroupBy(rows, List.copyOf(levels), List.copyOf(tags));
  }

  private void rows(GroupBy.Rows given, SqlGrammar.GroupingContext context) {
    if (rows != null) {
      throw ParseRefusal.semantic(
          "Rows can only be grouped in one way: " + ParseRefusal.textOf(context));
    }
    rows = given;
  }

  private GroupBy.Windows windows(SqlGrammar.ByTimeContext context) {
    CalendarDuration length = DurationText.span(context.DURATION(0).getText(), precision);
    CalendarDuration step =
        context.DURATION().size() == 1
            ? length
            : DurationText.span(context.DURATION(1).getText(), precision);
    if (!length.positive()) {
      throw ParseRefusal.semantic(
          "The second parameter time interval should be a positive integer.");
    }
    if (!step.positive()) {
      throw ParseRefusal.semantic(
          "The third parameter time slidingStep should be a positive integer.");
    }
    return windows(context.timeWindow(), length, step, null);
  }

  private GroupBy.Windows windows(SqlGrammar.ByCalendarContext context) {
    CalendarWindows calendar = CalendarBuilder.of(context, precision);
    CalendarDuration length = calendar.nominalLength();
    return windows(context.timeWindow(), length, length, calendar);
  }

  private GroupBy.Windows windows(
      SqlGrammar.TimeWindowContext window,
      CalendarDuration length,
      CalendarDuration step,
      CalendarWindows calendar) {
    if (window == null) {
      if (rangeLater) {
        return new GroupBy.Windows(TimeRange.ALL, length, step, false, calendar);
      }
      if (whereTimes.first() == Long.MIN_VALUE || whereTimes.last() == Long.MAX_VALUE) {
        throw ParseRefusal.semantic(
            "The query time range should be specified in the GROUP BY TIME clause.");
      }
      return new GroupBy.Windows(whereTimes, length, step, false, calendar);
    }
    long from = moment(window.condition(0));
    long to = moment(window.condition(1));
    if (from >= to) {
      throw ParseRefusal.semantic("Start time should be smaller than endTime in GroupBy");
    }
    boolean endsIncluded = window.RBRACKET() != null;
    TimeRange times = endsIncluded ? new TimeRange(from + 1, to) : new TimeRange(from, to - 1);
    return new GroupBy.Windows(times, length, step, endsIncluded, calendar);
  }

  private long moment(SqlGrammar.ConditionContext context) {
    OptionalLong moment = moments.of(expressions.of(context));
    return moment.orElseThrow(
        () -> ParseRefusal.semantic(ParseRefusal.textOf(context) + " is no moment"));
  }

  private void levels(SqlGrammar.ByLevelContext context) {
    if (!context.identifier().getText().equalsIgnoreCase("level")) {
      throw unknown(context);
    }
    for (var digits : context.INT()) {
      String text = digits.getText();
      int level = text.length() > 4 ? LEVEL_MAX : Integer.parseInt(text);
      levels.add(Math.min(level, LEVEL_MAX));
    }
  }

  private static ParseRefusal unknown(SqlGrammar.GroupingContext context) {
    return ParseRefusal.notSupported(
        context,
        "GROUP BY takes windows of time, LEVEL, TAGS, VARIATION, CONDITION, SESSION or COUNT: "
            + ParseRefusal.textOf(context));
  }

  private void values(SqlGrammar.ByValuesContext context) {
    List<SqlGrammar.ConditionContext> given = context.condition();
    switch (context.identifier().getText().toLowerCase(Locale.ROOT)) {
      case "tags" -> given.forEach(key -> tags.add(tag(key)));
      case "session" -> rows(session(given), context);
      case "variation" -> rows(variation(new Options(context)), context);
      case "condition" -> rows(condition(new Options(context)), context);
      case "count" -> rows(count(new Options(context)), context);
      default -> throw unknown(context);
    }
  }

  private String tag(SqlGrammar.ConditionContext context) {
    if (expressions.of(context) instanceof Expression.Path path && path.nodes().size() == 1) {
      String name = path.nodes().get(0);
      return name.startsWith("`") ? Words.unquoted(name) : name;
    }
    throw ParseRefusal.semantic("Invalid tag key: " + ParseRefusal.textOf(context));
  }

  private GroupBy.Session session(List<SqlGrammar.ConditionContext> given) {
    CalendarDuration gap = DurationText.span(given.get(0).getText(), precision);
    if (given.size() > 1 || gap.months() > 0 || gap.ticks() <= 0) {
      throw ParseRefusal.semantic("GROUP BY SESSION requires one duration, such as 10m");
    }
    return new GroupBy.Session(gap.ticks());
  }

  private static GroupBy.Variation variation(Options options) {
    double delta = options.number == null ? 0 : Double.parseDouble(options.number.text());
    if (delta < 0) {
      throw ParseRefusal.semantic("The delta of GROUP BY VARIATION cannot be less than 0");
    }
    return new GroupBy.Variation(options.value, delta, options.ignoreNull);
  }

  private GroupBy.Condition condition(Options options) {
    if (options.number == null && held) {
      return new GroupBy.Condition(options.value, Comparison.GREATER_OR_EQUAL, 0, false);
    } else if (options.number == null) {
      throw ParseRefusal.semantic("GROUP BY CONDITION needs a number of rows, such as KEEP>=2");
    }
    return new GroupBy.Condition(
        options.value,
        options.keep,
        Moments.wholeNumber(options.number.text()),
        options.ignoreNull);
  }

  private static GroupBy.Count count(Options options) {
    long rows = options.number == null ? 0 : Moments.wholeNumber(options.number.text());
    if (rows <= 0) {
      throw ParseRefusal.semantic("GROUP BY COUNT needs a positive number of rows");
    }
    return new GroupBy.Count(options.value, rows, options.ignoreNull);
  }

  /** The arguments in the parentheses: a value, a number with or without KEEP, ignoreNull=false. */
  private final class Options {
    private final Expression value;
    private Literal.Number number;
    private Comparison keep = Comparison.EQUAL;
    private boolean ignoreNull = true;

    Options(SqlGrammar.ByValuesContext context) {
      List<Expression> given = context.condition().stream().map(expressions::of).toList();
      value = given.get(0);
      for (Expression option : given.subList(1, given.size())) {
        if (!take(option)) {
          throw ParseRefusal.semantic(
              "Invalid GROUP BY option: " + ParseRefusal.shown(ExpressionText.of(option)));
        }
      }
    }

    private boolean take(Expression option) {
      if (option instanceof Expression.Compare compare
          && compare.right() instanceof Expression.Constant constant) {
        String key = name(compare.left()).toLowerCase(Locale.ROOT);
        if (key.equals("keep")) {
          keep = compare.operator();
          return number(constant);
        }
        // IoTDB's documentation uses both spellings.
        boolean known = key.equals("ignorenull") || key.equals("ignoringnull");
        if (known && constant.value() instanceof Literal.Bool bool) {
          ignoreNull = bool.value();
          return true;
        }
      }
      return option instanceof Expression.Constant constant && number(constant);
    }

    /** With or without quotes. */
    private static String name(Expression key) {
      return key instanceof Expression.Constant constant
              && constant.value() instanceof Literal.Text text
          ? text.value()
          : ExpressionText.of(key);
    }

    private boolean number(Expression.Constant constant) {
      number = constant.value() instanceof Literal.Number given ? given : null;
      return number != null;
    }
  }
}
