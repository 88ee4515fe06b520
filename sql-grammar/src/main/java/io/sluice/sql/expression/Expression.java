package io.sluice.sql.expression;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What SELECT, WHERE, HAVING, GROUP BY and ORDER BY are made of. Conditions are expressions that
 * are true, false or, where a value is missing, neither.
 */
public sealed interface Expression {
  /** The operands, from left to right; empty for a leaf. */
  default List<Expression> parts() {
    return List.of();
  }

  /**
   * The same expression with other operands.
   *
   * @param parts as many as {@link #parts} has
   */
  default Expression with(List<Expression> parts) {
    return this;
  }

  /** Returns an expression and all its parts, or nothing for null. */
  static Stream<Expression> flatten(Expression expression) {
    return expression == null
        ? Stream.empty()
        : Stream.concat(
            Stream.of(expression), expression.parts().stream().flatMap(Expression::flatten));
  }

  record Constant(Literal value) implements Expression {}

  /** The row's time stamp. */
  record Time() implements Expression {}

  /** Series by their path, wildcards allowed: after each prefix of the FROM, or from the root. */
  record Path(List<String> nodes) implements Expression {}

  /**
   * One column of what is read. The parser makes none: who knows the schema puts them in place of
   * each {@link Path}.
   *
   * @param name the series' path, or its measurement where rows are by device
   */
  record Series(String name) implements Expression {}

  /**
   * A function, scalar or aggregate.
   *
   * @param name as written
   * @param attributes those given as {@code 'key'='value'}
   */
  record Call(String name, List<Expression> arguments, List<Attribute> attributes)
      implements Expression {
    @Override
    public List<Expression> parts() {
      return arguments;
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new Call(name, parts, attributes);
    }
  }

  /**
   * A call of a user-defined aggregate function. The parser makes none: who knows the functions
   * puts them in place of such calls.
   */
  record UserAggregate(Call call) implements Expression {
    @Override
    public List<Expression> parts() {
      return call.arguments();
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new UserAggregate(new Call(call.name(), parts, call.attributes()));
    }
  }

  /**
   * A call of a built-in function that a user-defined one of the same name would replace. The
   * parser makes none, because it does not know which functions exist.
   */
  record DefaultCall(Call call) implements Expression {
    @Override
    public List<Expression> parts() {
      return call.arguments();
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new DefaultCall(new Call(call.name(), parts, call.attributes()));
    }
  }

  /** {@code keep >= 3}: an argument of COUNT_IF that says which numbers of rows count. */
  record Keep(Comparison operator, long rows) implements Expression {}

  /** {@code -value}. */
  record Negative(Expression value) implements Expression {
    @Override
    public List<Expression> parts() {
      return List.of(value);
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new Negative(parts.get(0));
    }
  }

  record Arithmetic(Expression left, ArithmeticOperator operator, Expression right)
      implements Expression {
    @Override
    public List<Expression> parts() {
      return List.of(left, right);
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new Arithmetic(parts.get(0), operator, parts.get(1));
    }
  }

  record Compare(Expression left, Comparison operator, Expression right) implements Expression {
    @Override
    public List<Expression> parts() {
      return List.of(left, right);
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new Compare(parts.get(0), operator, parts.get(1));
    }
  }

  record Not(Expression value) implements Expression {
    @Override
    public List<Expression> parts() {
      return List.of(value);
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new Not(parts.get(0));
    }
  }

  /** Two parts or more. */
  record And(List<Expression> parts) implements Expression {
    @Override
    public Expression with(List<Expression> others) {
      return new And(others);
    }
  }

  /** Two parts or more. */
  record Or(List<Expression> parts) implements Expression {
    @Override
    public Expression with(List<Expression> others) {
      return new Or(others);
    }
  }

  /** Both ends belong to it. */
  record Between(Expression value, Expression from, Expression to, boolean negated)
      implements Expression {
    @Override
    public List<Expression> parts() {
      return List.of(value, from, to);
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new Between(parts.get(0), parts.get(1), parts.get(2), negated);
    }
  }

  record In(Expression value, List<Expression> options, boolean negated) implements Expression {
    @Override
    public List<Expression> parts() {
      List<Expression> parts = new ArrayList<>(options.size() + 1);
      parts.add(value);
      parts.addAll(options);
      return parts;
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new In(parts.get(0), parts.subList(1, parts.size()), negated);
    }
  }

  /**
   * LIKE or REGEXP.
   *
   * @param regexp false when {@code %} and {@code _} stand for any text and any character
   */
  record Matches(Expression value, String pattern, boolean regexp, boolean negated)
      implements Expression {
    @Override
    public List<Expression> parts() {
      return List.of(value);
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new Matches(parts.get(0), pattern, regexp, negated);
    }
  }

  record IsNull(Expression value, boolean negated) implements Expression {
    @Override
    public List<Expression> parts() {
      return List.of(value);
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new IsNull(parts.get(0), negated);
    }
  }

  /**
   * CASE: the result of the first condition that is true.
   *
   * @param branches conditions and results by turns, then perhaps the result when none is true
   */
  record Case(List<Expression> branches) implements Expression {
    @Override
    public List<Expression> parts() {
      return branches;
    }

    @Override
    public Expression with(List<Expression> parts) {
      return new Case(parts);
    }
  }
}
