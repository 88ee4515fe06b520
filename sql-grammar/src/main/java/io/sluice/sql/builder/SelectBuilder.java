package io.sluice.sql.builder;

import io.sluice.common.time.TimePrecision;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.grammar.SqlGrammar.SelectContext;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.statement.Fill;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Hold;
import io.sluice.sql.statement.Select;
import io.sluice.sql.statement.Slice;
import io.sluice.sql.statement.SortKey;
import io.sluice.sql.time.DurationText;
import io.sluice.sql.time.TimeContext;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** A SELECT from its tree; refuses by name what its text alone shows to be impossible. */
final class SelectBuilder {

  private final TimeContext moment;
  private final boolean continuous;
  private final ExpressionBuilder expressions;
  private final TimePrecision precision;
  private final Set<String> clauses = new HashSet<>();
  private Hold hold;
  private GroupBy groupBy = GroupBy.NOTHING;
  private Expression having;
  private Fill fill;
  private List<SortKey> orderBy = List.of();
  private boolean byDevice;
  private long limit;
  private long offset;
  private long seriesLimit;
  private long seriesOffset;

  SelectBuilder(TimeContext moment) {
    this(moment, false);
  }

  /**
   * @param continuous whether each run gives the windows of GROUP BY their range of time
   */
  SelectBuilder(TimeContext moment, boolean continuous) {
    this.moment = moment;
    this.continuous = continuous;
    this.expressions = new ExpressionBuilder(moment);
    this.precision = moment.base().precision();
    // Each run of a continuous query reads only times that have passed, whatever the clock says.
    this.hold =
        new Hold(Hold.UNLIMITED, continuous ? Long.MAX_VALUE : moment.now(), Hold.Kind.AUTOMATIC);
  }

  Select select(SelectContext select) {
    boolean last = select.LAST() != null;
    List<Select.Column> columns = select.selectColumn().stream().map(this::column).toList();
    Where where = Where.of(select.condition() == null ? null : expressions.of(select.condition()));
    Stream.concat(
            Stream.ofNullable(select.hold()),
            select.selectTail().stream()
                .filter(SqlGrammar.LaterHoldContext.class::isInstance)
                .map(clause -> ((SqlGrammar.LaterHoldContext) clause).hold()))
        .forEach(this::hold);
    select.selectTail().forEach(clause -> tail(clause, where));
    if (last) {
      checkLast(select, columns, where);
    } else {
      orderBy.forEach(key -> checkSortKey(key.value(), columns));
    }
    if (byDevice) {
      columns.forEach(column -> checkByDevice(column.value()));
    }

    return new Select(
        last,
        byDevice,
        columns,
        Words.patterns(select.path()),
        hold,
        where.times(),
        where.rows(),
        groupBy,
        having,
        fill,
        orderBy,
        new Slice(limit, offset),
        new Slice(seriesLimit, seriesOffset));
  }

  private void hold(SqlGrammar.HoldContext clause) {
    once("HOLD or RAW");
    if (clause.RAW() != null) {
      hold = null;
    } else if (clause.DURATION() == null) {
      hold = new Hold(Hold.UNLIMITED, hold.now(), Hold.Kind.BY_SAMPLING);
    } else {
      long ticksMax = DurationText.fixedTicks(clause.DURATION().getText(), precision).orElse(0);
      if (ticksMax <= 0) {
        throw ParseRefusal.semantic(
            "HOLD FOR requires a positive duration of fixed length, such as 10m");
      }
      hold = new Hold(ticksMax, hold.now());
    }
  }

  private void checkLast(SelectContext select, List<Select.Column> columns, Where where) {
    if (hold != null && hold.kind() != Hold.Kind.AUTOMATIC) {
      throw ParseRefusal.semantic(
          "SELECT LAST returns stored points. For the values at one time, omit LAST and write HOLD WHERE time = now() - 1m.");
    }
    if (!columns.stream().allMatch(column -> column.value() instanceof Expression.Path)) {
      throw ParseRefusal.notSupported(select, "SELECT LAST takes paths, no functions");
    }
    if (where.rows() != null && Where.hasSeries(where.rows())) {
      throw ParseRefusal.notSupported(select, "Only time filters are supported in LAST query");
    }
    boolean seriesCut = seriesLimit != 0 || seriesOffset != 0;
    if (byDevice || having != null || fill != null || groupBy != GroupBy.NOTHING || seriesCut) {
      throw ParseRefusal.notSupported(
          select, "SELECT LAST can be combined only with WHERE, ORDER BY, LIMIT and OFFSET");
    }
  }

  private static void checkSortKey(Expression key, List<Select.Column> columns) {
    if (!constant(key)) {
      return;
    }
    String shown = "ORDER BY " + ParseRefusal.shown(ExpressionText.of(key));
    OptionalInt position = Select.columnNamedBy(key, columns);
    if (position.isEmpty()) {
      throw ParseRefusal.semantic(
          "%s names no column. Write the expression or its name without quotes, or its position in SELECT without Time and Device, as in ORDER BY %d."
              .formatted(shown, columns.size()));
    }
    boolean isCounted = ((Expression.Constant) key).value() instanceof Literal.Number;
    if (isCounted
        && columns.subList(0, position.getAsInt()).stream()
            .flatMap(column -> Expression.flatten(column.value()))
            .anyMatch(SelectBuilder::hasWildcard)) {
      throw ParseRefusal.semantic(
          "%s is ambiguous, because a wildcard can select several columns before it. Use ORDER BY %s."
              .formatted(
                  shown,
                  ParseRefusal.shown(ExpressionText.of(columns.get(position.getAsInt()).value()))));
    }
  }

  private static boolean hasWildcard(Expression expression) {
    return expression instanceof Expression.Path path
        && path.nodes().stream().anyMatch(node -> !node.startsWith("`") && node.contains("*"));
  }

  private static void checkByDevice(Expression expression) {
    if (expression instanceof Expression.Path path && path.nodes().size() > 1) {
      throw ParseRefusal.semantic(
          "ALIGN BY DEVICE: the paths of the SELECT clause can only be measurements or wildcards");
    }
    expression.parts().forEach(SelectBuilder::checkByDevice);
  }

  private Select.Column column(SqlGrammar.SelectColumnContext column) {
    String alias = column.STRING() == null ? null : Words.unquoted(column.STRING().getText());
    alias = column.identifier() == null ? alias : Words.name(column.identifier());
    Expression value = expressions.of(column.condition());
    if (value instanceof Expression.Time) {
      throw ParseRefusal.notSupported(
          column, "Time stands first in every answer and cannot be selected");
    }
    if (constant(value)) {
      throw ParseRefusal.notSupported(
          column,
          "Constant operand is not allowed: " + ParseRefusal.shown(ExpressionText.of(value)));
    }
    requireNoFullPath(value);
    return new Select.Column(value, alias);
  }

  private static boolean constant(Expression expression) {
    return expression instanceof Expression.Constant
        || !expression.parts().isEmpty()
            && expression.parts().stream().allMatch(SelectBuilder::constant);
  }

  private static void requireNoFullPath(Expression expression) {
    if (expression instanceof Expression.Path path
        && path.nodes().size() > 1
        && path.nodes().get(0).equals("root")) {
      throw ParseRefusal.semantic("Path can not start with root in select clause.");
    }
    expression.parts().forEach(SelectBuilder::requireNoFullPath);
  }

  private void tail(SqlGrammar.SelectTailContext tail, Where where) {
    if (tail instanceof SqlGrammar.GroupByContext given) {
      once("GROUP BY");
      groupBy = new GroupByBuilder(moment, where.times(), continuous, hold != null).of(given);
    } else if (tail instanceof SqlGrammar.HavingContext given) {
      once("HAVING");
      having = expressions.of(given.condition());
    } else if (tail instanceof SqlGrammar.FillContext given) {
      once("FILL");
      fill = fill(given);
    } else if (tail instanceof SqlGrammar.OrderByContext given) {
      once("ORDER BY");
      orderBy = given.sortKey().stream().map(this::sortKey).toList();
    } else if (tail instanceof SqlGrammar.LimitOrOffsetContext rows) {
      rows(rows);
    } else if (tail instanceof SqlGrammar.AlignContext align && align.identifier() != null) {
      once("ALIGN BY");
      if (!align.identifier().getText().equalsIgnoreCase("device")) {
        throw ParseRefusal.notSupported(
            tail, ParseRefusal.textOf(tail) + " is not supported in SELECT");
      }
      byDevice = true;
    }
  }

  private Fill fill(SqlGrammar.FillContext context) {
    if (context.DURATION() != null) {
      if (!context.condition().getText().equalsIgnoreCase("previous")) {
        throw ParseRefusal.semantic(
            "Only FILL(PREVIOUS) support specifying the time duration threshold.");
      }
      return new Fill.Previous(DurationText.span(context.DURATION().getText(), precision));
    }
    Expression given = expressions.of(context.condition());
    if (given instanceof Expression.Constant constant) {
      return new Fill.With(constant.value());
    }
    return switch (context.condition().getText().toLowerCase(Locale.ROOT)) {
      case "previous" -> new Fill.Previous(null);
      case "linear" -> new Fill.Linear();
      default ->
          throw ParseRefusal.notSupported(context, "FILL requires PREVIOUS, LINEAR or a constant");
    };
  }

  private SortKey sortKey(SqlGrammar.SortKeyContext context) {
    String nulls = context.NULLS() == null ? "last" : context.identifier().getText();
    boolean first = nulls.equalsIgnoreCase("first");
    if (!first && !nulls.equalsIgnoreCase("last")) {
      throw ParseRefusal.notSupported(context, "NULLS must be followed by FIRST or LAST");
    }
    return new SortKey(expressions.of(context.condition()), context.DESC() != null, first);
  }

  private void rows(SqlGrammar.LimitOrOffsetContext clause) {
    String digits = clause.INT().getText();
    if (clause.LIMIT() != null) {
      once("LIMIT");
      limit = limit(digits);
    } else if (clause.OFFSET() != null) {
      once("OFFSET");
      offset = offset(digits);
    } else if (clause.SLIMIT() != null) {
      once("SLIMIT");
      seriesLimit = rowCount("SLIMIT <SN>", digits);
      if (seriesLimit == 0) {
        throw ParseRefusal.semantic("SLIMIT <SN>: SN should be greater than 0.");
      }
    } else {
      once("SOFFSET");
      seriesOffset = rowCount("SOFFSET <SOFFSETValue>", digits);
    }
  }

  private void once(String clause) {
    if (!clauses.add(clause)) {
      throw ParseRefusal.semantic(clause + " is given twice");
    }
  }

  /** Rows at most; 0 would mean none and is refused, since 0 stands for no limit. */
  static long limit(String digits) {
    long rows = rowCount("LIMIT <N>", digits);
    if (rows == 0) {
      throw ParseRefusal.semantic("LIMIT <N>: N should be greater than 0.");
    }
    return rows;
  }

  static long offset(String digits) {
    return rowCount("OFFSET <OFFSETValue>", digits);
  }

  private static long rowCount(String clause, String digits) {
    try {
      return Long.parseLong(digits);
    } catch (NumberFormatException tooLarge) {
      throw ParseRefusal.semantic("Out of range. " + clause + ": a number of rows is an INT64.");
    }
  }
}
