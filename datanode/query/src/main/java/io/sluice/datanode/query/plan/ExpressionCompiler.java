package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.query.expression.Arithmetic;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Compared;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.IsMissing;
import io.sluice.datanode.query.expression.Joined;
import io.sluice.datanode.query.expression.Negative;
import io.sluice.datanode.query.expression.Not;
import io.sluice.datanode.query.expression.Order;
import io.sluice.datanode.query.expression.RowTime;
import io.sluice.datanode.query.expression.TextMatch;
import io.sluice.datanode.query.scalar.LocalTimeField;
import io.sluice.datanode.query.scalar.ScalarFunction;
import io.sluice.datanode.query.scalar.ScalarFunctions;
import io.sluice.datanode.query.scalar.Total;
import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.ExpressionText;
import io.sluice.sql.expression.Literal;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.PatternSyntaxException;
import org.apache.tsfile.enums.TSDataType;

/** Binds expressions to the columns of blocks and checks their types. */
public final class ExpressionCompiler {
  private final Inputs inputs;
  private final UserCalls userCalls;
  private final TimeBase timeBase;
  private final UnaryOperator<ColumnExpression> results;

  /** The expressions that are columns already: series of a scan, aggregates of groups. */
  @FunctionalInterface
  public interface Inputs {
    /** The column of an expression; null when it has to be computed. */
    ColumnExpression of(Expression expression) throws StatusException;
  }

  public ExpressionCompiler(Inputs inputs, UserCalls userCalls) {
    this(inputs, userCalls, UnaryOperator.identity());
  }

  /** Creates a compiler that wraps each arithmetic operation and each function. */
  ExpressionCompiler(Inputs inputs, UserCalls userCalls, UnaryOperator<ColumnExpression> results) {
    this.results = results;
    this.userCalls = userCalls;
    this.timeBase = userCalls.timeBase();
    this.inputs = inputs;
  }

  ColumnExpression compile(Expression expression) throws StatusException {
    ColumnExpression input = inputs.of(expression);
    if (input != null) {
      return input;
    }
    if (expression instanceof Expression.Constant constant) {
      return Constants.of(constant.value());
    } else if (expression instanceof Expression.Time) {
      return new RowTime();
    } else if (expression instanceof Expression.Arithmetic sum) {
      return results.apply(new Arithmetic(number(sum.left()), sum.operator(), number(sum.right())));
    } else if (expression instanceof Expression.Negative negative) {
      ColumnExpression value = compile(negative.value());
      boolean missing = value.type() == TSDataType.UNKNOWN;
      return missing ? value : new Negative(requireNumber(negative.value(), value));
    } else if (expression instanceof Expression.Call call) {
      return results.apply(scalar(call));
    } else if (expression instanceof Expression.DefaultCall builtIn) {
      return results.apply(scalar(builtIn));
    } else if (expression instanceof Expression.Case choice) {
      return choice(choice.branches());
    }
    return truth(expression);
  }

  /** Compiles a function. If an argument never has a value, the function has none either. */
  ColumnExpression scalar(Expression.Call call) throws StatusException {
    // Before the arguments: of a mistyped name it would be said that they may not stand there.
    userCalls.requireKnown(call.name());
    ScalarFunction function =
        UserCalls.isBuiltIn(call.name())
            ? ScalarFunctions.named(call.name())
            : (values, attributes) -> userCalls.scalar(call, values);
    List<ColumnExpression> arguments = each(Constants.columns(call));
    boolean missing = arguments.stream().anyMatch(one -> one.type() == TSDataType.UNKNOWN);
    return missing
        ? Constant.missing()
        : function.of(arguments, Constants.attributes(call, timeBase));
  }

  private ColumnExpression scalar(Expression.DefaultCall given) throws StatusException {
    Expression.Call call = DefaultFunction.withAttributes(given);
    if (AggregateCalls.is(given)) {
      throw ScalarFunctions.misplacedAggregate(call.name());
    }
    ScalarFunction function =
        DefaultFunction.TOTAL.isCalledBy(given) ? Total::of : LocalTimeField::of;
    return function.of(each(call.arguments()), Constants.attributes(call, timeBase));
  }

  private List<ColumnExpression> each(List<Expression> expressions) throws StatusException {
    List<ColumnExpression> compiled = new ArrayList<>();
    for (Expression expression : expressions) {
      compiled.add(compile(expression));
    }
    return compiled;
  }

  private ColumnExpression truth(Expression expression) throws StatusException {
    if (expression instanceof Expression.Compare compare) {
      return compared(compare.left(), compare.operator(), compare.right());
    } else if (expression instanceof Expression.And and) {
      return Joined.all(conditions(and.parts()));
    } else if (expression instanceof Expression.Or or) {
      return Joined.any(conditions(or.parts()));
    } else if (expression instanceof Expression.Not not) {
      return new Not(condition(not.value()));
    } else if (expression instanceof Expression.IsNull isNull) {
      return negated(new IsMissing(compile(isNull.value())), isNull.negated());
    } else if (expression instanceof Expression.Matches matches) {
      return negated(matches(matches), matches.negated());
    } else if (expression instanceof Expression.Between between) {
      ColumnExpression inside =
          Joined.all(
              List.of(
                  compared(between.value(), Comparison.GREATER_OR_EQUAL, between.from()),
                  compared(between.value(), Comparison.LESS_OR_EQUAL, between.to())));
      return negated(inside, between.negated());
    } else if (expression instanceof Expression.In in) {
      TSDataType type = compile(in.value()).type();
      List<ColumnExpression> options = new ArrayList<>();
      for (Expression option : in.options()) {
        options.add(compared(in.value(), Comparison.EQUAL, Constants.option(option, type)));
      }
      return negated(Joined.any(options), in.negated());
    }
    throw new StatusException(
        StatusCode.SEMANTIC_ERROR, ExpressionText.of(expression) + " cannot stand here");
  }

  private static ColumnExpression negated(ColumnExpression condition, boolean negated) {
    return negated ? new Not(condition) : condition;
  }

  /** Like {@link #compile}, for a condition. */
  ColumnExpression condition(Expression expression) throws StatusException {
    ColumnExpression compiled = compile(expression);
    if (!truth(compiled)) {
      throw wrongType(expression, compiled, "[BOOLEAN]");
    }
    return truthOrMissing(compiled);
  }

  /**
   * Compiles the condition of a clause.
   *
   * @param name of the clause
   */
  public ColumnExpression clause(String name, Expression expression) throws StatusException {
    ColumnExpression compiled = compile(expression);
    if (!truth(compiled)) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "The output type of the expression in %s clause should be BOOLEAN, actual data type: %s."
              .formatted(name, compiled.type()));
    }
    return truthOrMissing(compiled);
  }

  private static boolean truth(ColumnExpression compiled) {
    return compiled.type() == TSDataType.BOOLEAN || compiled.type() == TSDataType.UNKNOWN;
  }

  private static ColumnExpression truthOrMissing(ColumnExpression compiled) {
    return compiled.type() == TSDataType.UNKNOWN ? Constant.missing(TSDataType.BOOLEAN) : compiled;
  }

  /** The error for a wrong type, with IoTDB's message, which clients expect. */
  private static StatusException wrongType(
      Expression operand, ColumnExpression compiled, String wanted) {
    return new StatusException(
        StatusCode.SEMANTIC_ERROR,
        "Invalid input expression data type. expression: %s, actual data type: %s, expected data type(s): %s."
            .formatted(ExpressionText.of(operand), compiled.type(), wanted));
  }

  private List<ColumnExpression> conditions(List<Expression> expressions) throws StatusException {
    List<ColumnExpression> compiled = new ArrayList<>();
    for (Expression expression : expressions) {
      compiled.add(condition(expression));
    }
    return compiled;
  }

  private ColumnExpression number(Expression operand) throws StatusException {
    ColumnExpression compiled = compile(operand);
    boolean missing = compiled.type() == TSDataType.UNKNOWN;
    return missing ? Constant.missing(TSDataType.DOUBLE) : requireNumber(operand, compiled);
  }

  private static ColumnExpression requireNumber(Expression operand, ColumnExpression compiled)
      throws StatusException {
    if (!Order.numeric(compiled.type()) && compiled.type() != TSDataType.TIMESTAMP) {
      throw wrongType(operand, compiled, "[INT32, INT64, FLOAT, DOUBLE]");
    }
    return compiled;
  }

  private ColumnExpression compared(Expression left, Comparison comparison, Expression right)
      throws StatusException {
    ColumnExpression a = compile(left);
    ColumnExpression b = compile(right);
    a = ComparedConstants.beside(b, comparison.turned(), left, a, timeBase);
    b = ComparedConstants.beside(a, comparison, right, b, timeBase);
    if (a.type() == TSDataType.UNKNOWN || b.type() == TSDataType.UNKNOWN) {
      return Constant.missing(TSDataType.BOOLEAN);
    }
    Order order = Order.between(a.type(), b.type());
    if (order == null) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "%s and %s are of types that cannot be compared"
              .formatted(ExpressionText.of(left), ExpressionText.of(right)));
    }
    return new Compared(a, comparison, b, order);
  }

  private ColumnExpression matches(Expression.Matches matches) throws StatusException {
    ColumnExpression text = compile(matches.value());
    if (text.type() == TSDataType.UNKNOWN) {
      return Constant.missing(TSDataType.BOOLEAN);
    }
    if (text.type() != TSDataType.TEXT && text.type() != TSDataType.STRING) {
      throw wrongType(matches.value(), text, "[TEXT]");
    }
    try {
      return new TextMatch(text, TextMatch.compile(matches.pattern(), matches.regexp()));
    } catch (PatternSyntaxException e) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "'" + matches.pattern() + "' is not a valid regular expression",
          e);
    }
  }

  private ColumnExpression choice(List<Expression> branches) throws StatusException {
    List<ColumnExpression> conditions = new ArrayList<>();
    List<Expression> results = new ArrayList<>();
    for (int i = 0; i + 1 < branches.size(); i += 2) {
      conditions.add(condition(branches.get(i)));
      results.add(branches.get(i + 1));
    }
    boolean complete = branches.size() % 2 == 1;
    results.add(
        complete ? branches.get(branches.size() - 1) : new Expression.Constant(new Literal.Null()));
    return CaseResults.combine(
        conditions, results, each(results), timeBase, userCalls.context().held());
  }
}
