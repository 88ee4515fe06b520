package io.sluice.sql.builder;

import io.sluice.sql.expression.ArithmeticOperator;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.expression.Comparison;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.expression.Literal;
import io.sluice.sql.grammar.SqlGrammar;
import io.sluice.sql.grammar.SqlGrammar.ConditionContext;
import io.sluice.sql.grammar.SqlGrammar.ExpressionContext;
import io.sluice.sql.grammar.SqlGrammar.FactorContext;
import io.sluice.sql.grammar.SqlGrammar.TermContext;
import io.sluice.sql.refusal.ParseRefusal;
import io.sluice.sql.time.TimeContext;
import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.tree.TerminalNode;

/**
 * Expressions from their trees. Moments are resolved: what is compared with time is a number or a
 * {@link Literal.Time}, and durations have been added to theirs.
 */
final class ExpressionBuilder {
  /** Limit of nested operators, since expressions are processed recursively. */
  static final int DEPTH_MAX = 200;

  private final TimeContext moment;
  private final Moments moments;

  ExpressionBuilder(TimeContext moment) {
    this.moment = moment;
    this.moments = new Moments(moment);
  }

  Expression of(ConditionContext context) {
    Expression expression = condition(context);
    if (deeper(expression, DEPTH_MAX)) {
      throw ParseRefusal.notSupported(
          context, "An expression is nested more than " + DEPTH_MAX + " operators deep");
    }
    return expression;
  }

  private static boolean deeper(Expression expression, int levels) {
    if (levels == 0) {
      return true;
    }
    for (Expression part : expression.parts()) {
      if (deeper(part, levels - 1)) {
        return true;
      }
    }
    return false;
  }

  private Expression condition(ConditionContext context) {
    List<Expression> parts = new ArrayList<>();
    for (SqlGrammar.ConjunctionContext conjunction : context.conjunction()) {
      List<Expression> inner = conjunction.negation().stream().map(this::negation).toList();
      parts.add(inner.size() == 1 ? inner.get(0) : new Expression.And(inner));
    }
    return parts.size() == 1 ? parts.get(0) : new Expression.Or(List.copyOf(parts));
  }

  private Expression negation(SqlGrammar.NegationContext context) {
    Expression value = comparison(context.comparison());
    for (int i = 1; i < context.getChildCount(); i++) {
      value = new Expression.Not(value);
    }
    return value;
  }

  private Expression comparison(SqlGrammar.ComparisonContext context) {
    Expression value = sum(context.expression());
    for (SqlGrammar.PredicateContext predicate : context.predicate()) {
      value = predicate(value, predicate);
    }
    return value;
  }

  private Expression predicate(Expression value, SqlGrammar.PredicateContext context) {
    if (context instanceof SqlGrammar.CompareContext compare) {
      Expression other = sum(compare.expression());
      return new Expression.Compare(
          moments.beside(other, value, context),
          operator(compare),
          moments.beside(value, other, context));
    } else if (context instanceof SqlGrammar.BetweenContext between) {
      return new Expression.Between(
          value,
          moments.beside(value, sum(between.expression(0)), context),
          moments.beside(value, sum(between.expression(1)), context),
          between.NOT() != null);
    } else if (context instanceof SqlGrammar.InContext in) {
      List<Expression> options =
          in.expression().stream()
              .map(option -> moments.beside(value, sum(option), context))
              .toList();
      return new Expression.In(value, options, in.NOT() != null);
    } else if (context instanceof SqlGrammar.LikeContext like) {
      String pattern = Words.unquoted(like.STRING(0).getText());
      if (like.ESCAPE() != null) {
        pattern = LikeEscape.toBackslash(pattern, Words.unquoted(like.STRING(1).getText()));
      }
      return new Expression.Matches(value, pattern, like.REGEXP() != null, like.NOT() != null);
    }
    return new Expression.IsNull(value, ((SqlGrammar.IsNullContext) context).NOT() != null);
  }

  private static Comparison operator(SqlGrammar.CompareContext context) {
    if (context.LT() != null) {
      return Comparison.LESS;
    } else if (context.LE() != null) {
      return Comparison.LESS_OR_EQUAL;
    } else if (context.GT() != null) {
      return Comparison.GREATER;
    } else if (context.GE() != null) {
      return Comparison.GREATER_OR_EQUAL;
    }
    return context.NE() != null ? Comparison.NOT_EQUAL : Comparison.EQUAL;
  }

  private Expression sum(ExpressionContext context) {
    // Fetched once: each look-up by index walks the whole list.
    List<TermContext> terms = context.term();
    List<SqlGrammar.SignContext> signs = context.sign();
    Expression sum = product(terms.get(0));
    for (int i = 1; i < terms.size(); i++) {
      boolean minus = signs.get(i - 1).MINUS() != null;
      String duration = duration(terms.get(i));
      sum =
          duration != null
              ? moments.shifted(sum, minus, duration, context)
              : new Expression.Arithmetic(
                  sum,
                  minus ? ArithmeticOperator.SUBTRACT : ArithmeticOperator.ADD,
                  product(terms.get(i)));
    }
    return sum;
  }

  /** The text of a term that is a duration, else null. */
  private static String duration(TermContext term) {
    FactorContext factor = term.factor(0);
    boolean plain = term.factor().size() == 1 && factor.sign().isEmpty();
    return plain
            && factor.primary() instanceof SqlGrammar.ConstantOperandContext operand
            && operand.constant().DURATION() != null
        ? operand.getText()
        : null;
  }

  private Expression product(TermContext context) {
    List<FactorContext> factors = context.factor();
    Expression product = signed(factors.get(0));
    for (int i = 1; i < factors.size(); i++) {
      TerminalNode sign = (TerminalNode) context.getChild(2 * i - 1);
      product =
          new Expression.Arithmetic(
              product,
              switch (sign.getSymbol().getType()) {
                case SqlGrammar.STAR -> ArithmeticOperator.MULTIPLY;
                case SqlGrammar.SLASH -> ArithmeticOperator.DIVIDE;
                default -> ArithmeticOperator.REMAINDER;
              },
              signed(factors.get(i)));
    }
    return product;
  }

  private Expression signed(FactorContext context) {
    Expression value = primary(context.primary());
    if (context.BANG().isEmpty()
        && value instanceof Expression.Constant constant
        && constant.value() instanceof Literal.Number number
        && !number.text().startsWith("-")) {
      return signed(number, context.sign());
    }
    for (int i = context.getChildCount() - 2; i >= 0; i--) {
      String sign = context.getChild(i).getText();
      if (sign.equals("!")) {
        value = new Expression.Not(value);
      } else if (sign.equals("-")) {
        value = new Expression.Negative(value);
      }
    }
    return value;
  }

  private static Expression signed(Literal.Number number, List<SqlGrammar.SignContext> signs) {
    long minuses = signs.stream().filter(sign -> sign.MINUS() != null).count();
    return new Expression.Constant(
        minuses % 2 == 0 ? number : new Literal.Number("-" + number.text(), number.whole()));
  }

  private Expression primary(SqlGrammar.PrimaryContext context) {
    if (context instanceof SqlGrammar.ConstantOperandContext operand) {
      return new Expression.Constant(literal(operand.constant()));
    } else if (context instanceof SqlGrammar.TimeOperandContext) {
      return new Expression.Time();
    } else if (context instanceof SqlGrammar.PathOperandContext path) {
      return new Expression.Path(Words.suffix(path.suffixPath()));
    } else if (context instanceof SqlGrammar.GroupedContext grouped) {
      return condition(grouped.condition());
    } else if (context instanceof SqlGrammar.CaseWhenContext caseWhen) {
      return caseWhen(caseWhen);
    }
    return call((SqlGrammar.FunctionContext) context);
  }

  private Literal literal(SqlGrammar.ConstantContext constant) {
    if (constant.number() != null) {
      boolean whole = constant.number().INT() != null && constant.number().DOT() == null;
      return new Literal.Number(constant.getText(), whole);
    } else if (constant.STRING() != null) {
      return new Literal.Text(Words.unquoted(constant.getText()));
    } else if (constant.TRUE() != null || constant.FALSE() != null) {
      return new Literal.Bool(constant.TRUE() != null);
    } else if (constant.DATETIME() != null) {
      return new Literal.Time(moment.requireDate(constant.getText()), constant.getText());
    } else if (constant.NOW() != null) {
      return new Literal.Time(moment.now(), constant.getText());
    } else if (constant.NULL() != null) {
      return new Literal.Null();
    } else if (constant.NAN() != null) {
      return new Literal.Number("NaN", false);
    } else if (constant.BLOB() != null) {
      return InsertRows.blob(constant.getText());
    }
    throw ParseRefusal.notSupported(
        constant, "A duration can only be added to a timestamp: " + ParseRefusal.textOf(constant));
  }

  /** {@code CASE x WHEN 1 ...} is {@code CASE WHEN x = 1 ...}. */
  private Expression caseWhen(SqlGrammar.CaseWhenContext context) {
    List<ConditionContext> given = context.condition();
    int branches = 2 * context.WHEN().size();
    boolean otherwise = context.ELSE() != null;
    boolean compared = given.size() > branches + (otherwise ? 1 : 0);
    List<Expression> parts = new ArrayList<>();
    for (ConditionContext part : given) {
      parts.add(condition(part));
    }
    if (compared) {
      Expression value = parts.remove(0);
      for (int i = 0; i < branches; i += 2) {
        Expression option = moments.beside(value, parts.get(i), context);
        parts.set(i, new Expression.Compare(value, Comparison.EQUAL, option));
      }
    }
    return new Expression.Case(List.copyOf(parts));
  }

  private Expression call(SqlGrammar.FunctionContext context) {
    List<Expression> arguments = new ArrayList<>();
    List<Attribute> attributes = new ArrayList<>();
    String name = Words.name(context.identifier());
    boolean keeps = name.equalsIgnoreCase("count_if");
    for (SqlGrammar.ArgumentContext argument : context.argument()) {
      Expression value = condition(argument.condition());
      value = keeps && !arguments.isEmpty() ? keep(value) : value;
      if (attribute(value) != null) {
        attributes.add(attribute(value));
      } else {
        arguments.add(value);
      }
      if (argument.AS() != null) {
        attributes.add(new Attribute("type", typeName(argument)));
      } else if (argument.FROM() != null) {
        attributes.addAll(substring(argument, name));
      }
    }
    return new Expression.Call(name, List.copyOf(arguments), List.copyOf(attributes));
  }

  private static String typeName(SqlGrammar.ArgumentContext argument) {
    if (argument.TIMESTAMP() != null) {
      return argument.TIMESTAMP().getText();
    }
    return argument.STRING() != null
        ? Words.unquoted(argument.STRING().getText())
        : Words.name(argument.identifier());
  }

  /** {@code FROM 1 FOR 2} */
  private static List<Attribute> substring(SqlGrammar.ArgumentContext argument, String function) {
    boolean ends = argument.identifier() != null;
    if (!function.equalsIgnoreCase("substring")
        || ends && !argument.identifier().getText().equalsIgnoreCase("for")) {
      throw ParseRefusal.semantic("FROM in a call is that of SUBSTRING(s FROM 1 FOR 2)");
    }
    Attribute from = new Attribute("from", argument.INT(0).getText());
    return ends ? List.of(from, new Attribute("for", argument.INT(1).getText())) : List.of(from);
  }

  /** Not a condition on a series called keep. */
  private static Expression keep(Expression argument) {
    return argument instanceof Expression.Compare compare
            && compare.left() instanceof Expression.Path name
            && name.nodes().size() == 1
            && name.nodes().get(0).equalsIgnoreCase("keep")
            && compare.right() instanceof Expression.Constant constant
            && constant.value() instanceof Literal.Number number
        ? new Expression.Keep(compare.operator(), Moments.wholeNumber(number.text()))
        : argument;
  }

  /** {@code 'key'='value'}, which as a condition would be a constant; null for anything else. */
  private static Attribute attribute(Expression argument) {
    return argument instanceof Expression.Compare compare
            && compare.operator() == Comparison.EQUAL
            && compare.left() instanceof Expression.Constant key
            && key.value() instanceof Literal.Text name
            && compare.right() instanceof Expression.Constant constant
            && constant.value() instanceof Literal.Text value
        ? new Attribute(name.value(), value.value())
        : null;
  }
}
