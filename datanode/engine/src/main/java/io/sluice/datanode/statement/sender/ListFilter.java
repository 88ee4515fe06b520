package io.sluice.datanode.statement.sender;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.query.expression.TextMatch;
import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.time.TimeContext;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/**
 * Compiles the WHERE clause of a {@link Listing}, in which columns are compared with constants. As
 * in SQL, a comparison with an unknown value is neither true nor false, so negations are moved down
 * to the comparisons.
 */
final class ListFilter<T> {
  private final Listing<T> listing;
  private final TimeContext dates;

  /** The unit of parsed dates. The columns are in milliseconds. */
  private final TimePrecision precision;

  ListFilter(Listing<T> listing, TimeBase base) {
    this.listing = listing;
    this.precision = base.precision();
    this.dates = new TimeContext(new TimeBase(base.zone(), TimePrecision.MILLISECOND), 0);
  }

  Predicate<T> of(Expression where) throws StatusException {
    return where == null ? row -> true : rows(where, true);
  }

  /** Returns the rows for which a condition has the given truth value. */
  private Predicate<T> rows(Expression condition, boolean truth) throws StatusException {
    if (condition instanceof Expression.Not not) {
      return rows(not.value(), !truth);
    } else if (condition instanceof Expression.And and) {
      return combine(and.parts(), truth, truth);
    } else if (condition instanceof Expression.Or or) {
      return combine(or.parts(), truth, !truth);
    } else if (condition instanceof Expression.Between between) {
      List<Expression> bounds =
          List.of(
              new Expression.Compare(between.value(), Comparison.GREATER_OR_EQUAL, between.from()),
              new Expression.Compare(between.value(), Comparison.LESS_OR_EQUAL, between.to()));
      return rows(new Expression.And(bounds), truth != between.negated());
    } else if (condition instanceof Expression.In in) {
      List<Expression> options = new ArrayList<>();
      in.options()
          .forEach(
              option -> options.add(new Expression.Compare(in.value(), Comparison.EQUAL, option)));
      return rows(new Expression.Or(options), truth != in.negated());
    } else if (condition instanceof Expression.IsNull isNull) {
      Listing.Column<T> column = column(isNull.value());
      return row -> (column.value().apply(row) == null) == (truth != isNull.negated());
    } else if (condition instanceof Expression.Matches matches) {
      return matching(matches, truth != matches.negated());
    } else if (condition instanceof Expression.Compare compare) {
      return compare.left() instanceof Expression.Constant
          ? comparing(column(compare.right()), compare.operator().turned(), compare.left(), truth)
          : comparing(column(compare.left()), compare.operator(), compare.right(), truth);
    }
    throw invalid(
        "each condition must compare a column with a constant, as in " + listing.example());
  }

  private Predicate<T> combine(List<Expression> parts, boolean truth, boolean all)
      throws StatusException {
    List<Predicate<T>> tests = new ArrayList<>();
    for (Expression part : parts) {
      tests.add(rows(part, truth));
    }
    return all
        ? row -> tests.stream().allMatch(test -> test.test(row))
        : row -> tests.stream().anyMatch(test -> test.test(row));
  }

  private Predicate<T> matching(Expression.Matches matches, boolean truth) throws StatusException {
    Listing.Column<T> column = column(matches.value());
    if (!column.isText()) {
      throw invalid("LIKE and REGEXP need a text column, and " + column.name() + " is not one");
    }
    try {
      Predicate<String> pattern = TextMatch.compile(matches.pattern(), matches.regexp());
      return row -> column.value().apply(row) instanceof String text && pattern.test(text) == truth;
    } catch (PatternSyntaxException e) {
      throw invalid("the regular expression is malformed: " + e.getDescription());
    }
  }

  private Predicate<T> comparing(
      Listing.Column<T> column, Comparison operator, Expression operand, boolean truth)
      throws StatusException {
    Literal literal = operand instanceof Expression.Constant constant ? constant.value() : null;
    if (column.isText()) {
      String wanted = text(column, literal);
      return row ->
          column.value().apply(row) instanceof String text
              && operator.holds(text.compareTo(wanted)) == truth;
    }
    BigDecimal wanted = number(column, literal);
    return row ->
        column.value().apply(row) instanceof Long number
            && operator.holds(BigDecimal.valueOf(number).compareTo(wanted)) == truth;
  }

  private String text(Listing.Column<T> column, Literal literal) throws StatusException {
    if (!(literal instanceof Literal.Text text)) {
      throw invalid(column.name() + " must be compared with a text in quotes");
    }
    boolean keyword = column.type() == Listing.Type.KEYWORD;
    return keyword ? text.value().toUpperCase(Locale.ROOT) : text.value();
  }

  private BigDecimal number(Listing.Column<T> column, Literal literal) throws StatusException {
    boolean time = column.type() == Listing.Type.TIME;
    if (literal instanceof Literal.Number number
        && Double.isFinite(Double.parseDouble(number.text()))) {
      return number.whole()
          ? new BigDecimal(number.text())
          : BigDecimal.valueOf(Double.parseDouble(number.text()));
    } else if (time && literal instanceof Literal.Time moment) {
      return BigDecimal.valueOf(precision.toMs(moment.epochMs()));
    }
    OptionalLong date =
        time && literal instanceof Literal.Text text
            ? dates.date(text.value())
            : OptionalLong.empty();
    if (date.isEmpty()) {
      throw invalid(
          column.name()
              + " must be compared with "
              + (time ? "a time, such as now() - 1h" : "a number"));
    }
    return BigDecimal.valueOf(date.getAsLong());
  }

  private Listing.Column<T> column(Expression operand) throws StatusException {
    String name = operand instanceof Expression.Path path ? String.join(".", path.nodes()) : null;
    for (Listing.Column<T> column : listing.columns()) {
      if (column.name().equalsIgnoreCase(name)) {
        return column;
      }
    }
    throw invalid(
        (name == null ? "each condition must name a column" : "there is no column " + name)
            + ". The columns are "
            + listing.columns().stream()
                .map(Listing.Column::name)
                .collect(Collectors.joining(", ")));
  }

  private StatusException invalid(String reason) {
    return new StatusException(
        StatusCode.SEMANTIC_ERROR,
        "Invalid WHERE clause in " + listing.statement() + ": " + reason + ".");
  }
}
