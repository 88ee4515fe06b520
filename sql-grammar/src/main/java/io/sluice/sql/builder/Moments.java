package io.sluice.sql.builder;

import io.sluice.sql.expression.ArithmeticOperator;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.time.TimeContext;
import java.util.OptionalLong;
import org.antlr.v4.runtime.ParserRuleContext;

/** Constants that name a moment: dates quoted or not, {@code now()}, timestamps. */
final class Moments {
  private final TimeContext context;

  Moments(TimeContext context) {
    this.context = context;
  }

  /**
   * {@code operand} as it is meant when compared with {@code other}: a constant beside the time is
   * a moment.
   *
   * @param clause for refusals
   */
  Expression beside(Expression other, Expression operand, ParserRuleContext clause) {
    if (!(other instanceof Expression.Time)) {
      return operand;
    }
    OptionalLong moment = of(operand);
    if (moment.isPresent()) {
      return new Expression.Constant(new Literal.Number(Long.toString(moment.getAsLong()), true));
    }
    if (operand instanceof Expression.Constant constant
        && constant.value() instanceof Literal.Text text) {
      throw ParseRefusal.notSupported(clause, context.noDate(text.value()));
    }
    if (operand instanceof Expression.Constant constant
        && !(constant.value() instanceof Literal.Number)) {
      throw ParseRefusal.notSupported(
          clause,
          "This WHERE clause can only compare time with a timestamp: "
              + ParseRefusal.textOf(clause));
    }
    return operand;
  }

  /** A moment with a duration added, or taken away when {@code back}. */
  Expression shifted(Expression start, boolean back, String duration, ParserRuleContext clause) {
    OptionalLong moment = of(start);
    if (moment.isEmpty()) {
      throw ParseRefusal.notSupported(
          clause, "A duration can only be added to a timestamp: " + ParseRefusal.textOf(clause));
    }
    long shifted = context.shift(moment.getAsLong(), back, duration);
    return new Expression.Constant(new Literal.Time(shifted, Long.toString(shifted)));
  }

  /**
   * The moment that an expression names, empty for none. Whole numbers added to a moment are ticks.
   */
  OptionalLong of(Expression expression) {
    Expression start = expression;
    long addedMs = 0;
    // A loop, since the depth of long sums has not been checked yet.
    while (start instanceof Expression.Arithmetic sum) {
      OptionalLong step = wholeNumber(sum.right());
      boolean back = sum.operator() == ArithmeticOperator.SUBTRACT;
      if (step.isEmpty() || !back && sum.operator() != ArithmeticOperator.ADD) {
        return OptionalLong.empty();
      }
      addedMs = sum(addedMs, back ? -step.getAsLong() : step.getAsLong());
      start = sum.left();
    }
    OptionalLong moment = constant(start);
    return moment.isEmpty() ? moment : OptionalLong.of(sum(moment.getAsLong(), addedMs));
  }

  private static long sum(long a, long b) {
    try {
      return Math.addExact(a, b);
    } catch (ArithmeticException beyondLong) {
      throw ParseRefusal.semantic("A sum of times is out of range of INT64");
    }
  }

  private OptionalLong constant(Expression expression) {
    if (expression instanceof Expression.Constant constant) {
      if (constant.value() instanceof Literal.Time time) {
        return OptionalLong.of(time.epochMs());
      } else if (constant.value() instanceof Literal.Text text) {
        return context.date(text.value());
      }
    }
    return wholeNumber(expression);
  }

  private static OptionalLong wholeNumber(Expression expression) {
    return expression instanceof Expression.Constant constant
            && constant.value() instanceof Literal.Number number
            && number.whole()
        ? OptionalLong.of(wholeNumber(number.text()))
        : OptionalLong.empty();
  }

  static long wholeNumber(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException tooLarge) {
      throw ParseRefusal.semantic(
          "Timestamp " + ParseRefusal.shown(text) + " is out of range of INT64");
    }
  }
}
