package io.sluice.sql.expression;

import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Expressions as IoTDB names their columns: {@code count(root.sg.d.s1 + root.sg.d.s2)}. Parentheses
 * stand only where the expression would mean something else without them.
 */
public final class ExpressionText {
  /** From weak to strong; an operand that binds weaker than its operator needs parentheses. */
  private static final int OR = 0;

  private static final int AND = 1;
  private static final int PREDICATE = 2;
  private static final int COMPARISON = 3;
  private static final int SUM = 4;
  private static final int PRODUCT = 5;
  private static final int SIGN = 6;
  private static final int OPERAND = 7;

  private ExpressionText() {}

  public static String of(Expression expression) {
    if (expression instanceof Expression.Constant constant) {
      return text(constant.value());
    } else if (expression instanceof Expression.Time) {
      return "Time";
    } else if (expression instanceof Expression.Path path) {
      return String.join(".", path.nodes());
    } else if (expression instanceof Expression.Series series) {
      return series.name();
    } else if (expression instanceof Expression.Call call) {
      return call(call);
    } else if (expression instanceof Expression.UserAggregate aggregate) {
      return plain(aggregate.call());
    } else if (expression instanceof Expression.DefaultCall builtIn) {
      return plain(builtIn.call());
    } else if (expression instanceof Expression.Keep keep) {
      return "keep " + keep.operator().sign() + " " + keep.rows();
    } else if (expression instanceof Expression.Negative negative) {
      String value = inside(negative.value(), SIGN);
      return value.startsWith("-") ? "-(" + value + ")" : "-" + value;
    } else if (expression instanceof Expression.Not not) {
      return "!" + inside(not.value(), OPERAND);
    } else if (expression instanceof Expression.Arithmetic sum) {
      int strength = strength(sum);
      // a - (b - c) is no a - b - c.
      return inside(sum.left(), strength)
          + " "
          + sum.operator().sign()
          + " "
          + inside(sum.right(), strength + 1);
    } else if (expression instanceof Expression.Compare compare) {
      return inside(compare.left(), COMPARISON)
          + " "
          + compare.operator().sign()
          + " "
          + inside(compare.right(), COMPARISON + 1);
    } else if (expression instanceof Expression.And and) {
      return joined(and.parts(), " & ", AND);
    } else if (expression instanceof Expression.Or or) {
      return joined(or.parts(), " | ", OR);
    }
    return predicate(expression);
  }

  private static String predicate(Expression expression) {
    if (expression instanceof Expression.Between between) {
      return inside(between.value(), PREDICATE)
          + (between.negated() ? " NOT BETWEEN " : " BETWEEN ")
          + inside(between.from(), SUM)
          + " AND "
          + inside(between.to(), SUM);
    } else if (expression instanceof Expression.In in) {
      String options =
          in.options().stream().map(ExpressionText::unquoted).collect(Collectors.joining(","));
      return inside(in.value(), OPERAND) + (in.negated() ? " NOT IN (" : " IN (") + options + ")";
    } else if (expression instanceof Expression.IsNull isNull) {
      return inside(isNull.value(), PREDICATE) + (isNull.negated() ? " IS NOT NULL" : " IS NULL");
    } else if (expression instanceof Expression.Matches matches) {
      return inside(matches.value(), PREDICATE)
          + (matches.negated() ? " NOT" : "")
          + (matches.regexp() ? " REGEXP '" : " LIKE '")
          + matches.pattern()
          + "'";
    }
    return caseWhen(((Expression.Case) expression).branches());
  }

  private static String caseWhen(List<Expression> branches) {
    StringBuilder text = new StringBuilder("CASE ");
    for (int i = 0; i + 1 < branches.size(); i += 2) {
      text.append("WHEN ").append(of(branches.get(i)));
      text.append(" THEN ").append(of(branches.get(i + 1))).append(' ');
    }
    if (branches.size() % 2 == 1) {
      text.append("ELSE ").append(of(branches.get(branches.size() - 1))).append(' ');
    }
    return text.append("END").toString();
  }

  /** These names are keywords of IoTDB: it writes them in capitals, and arguments closer. */
  private static String call(Expression.Call call) {
    String name = call.name().toUpperCase(Locale.ROOT);
    int attributes = call.attributes().size();
    if (name.equals("CAST") && attributes == 1) {
      String type = call.attributes().get(0).value();
      return "CAST(" + joined(call.arguments(), ", ") + " AS " + type + ")";
    } else if (name.equals("COUNT_TIME")) {
      return "count_time(*)";
    } else if (name.equals("SUBSTRING")) {
      return "SUBSTRING(" + joined(call.arguments(), ",") + part(call) + ")";
    } else if (name.equals("ROUND") && attributes == 0) {
      return "ROUND(" + joined(call.arguments(), ",") + ")";
    } else if (name.equals("REPLACE") && attributes == 0) {
      return "REPLACE(" + replaced(call.arguments()) + ")";
    }
    return plain(call);
  }

  private static String plain(Expression.Call call) {
    String arguments = joined(call.arguments(), ", ");
    String attributes =
        call.attributes().stream().map(ExpressionText::text).collect(Collectors.joining(", "));
    boolean both = !arguments.isEmpty() && !attributes.isEmpty();
    return call.name() + "(" + arguments + (both ? ", " : "") + attributes + ")";
  }

  /** The arguments of REPLACE are printed in single quotes. */
  private static String replaced(List<Expression> arguments) {
    return arguments.stream()
        .map(one -> text(one) == null ? of(one) : "'" + text(one) + "'")
        .collect(Collectors.joining(", "));
  }

  private static String unquoted(Expression option) {
    return text(option) == null ? of(option) : text(option);
  }

  /** Null for what is no constant text. */
  private static String text(Expression expression) {
    return expression instanceof Expression.Constant constant
            && constant.value() instanceof Literal.Text text
        ? text.value()
        : null;
  }

  private static String joined(List<Expression> arguments, String separator) {
    return arguments.stream().map(ExpressionText::of).collect(Collectors.joining(separator));
  }

  /** {@code FROM 1 FOR 2} */
  private static String part(Expression.Call substring) {
    return substring.attributes().stream()
        .map(part -> " %S %s".formatted(part.name(), part.value()))
        .collect(Collectors.joining());
  }

  private static String text(Attribute attribute) {
    return "\"" + attribute.name() + "\"=\"" + attribute.value() + "\"";
  }

  private static String text(Literal literal) {
    if (literal instanceof Literal.Bool bool) {
      return Boolean.toString(bool.value());
    } else if (literal instanceof Literal.Number number) {
      return number.text();
    } else if (literal instanceof Literal.Text text) {
      return "\"" + text.value() + "\"";
    } else if (literal instanceof Literal.Time time) {
      return Long.toString(time.epochMs());
    }
    return literal instanceof Literal.Blob blob
        ? "X'" + HexFormat.of().formatHex(blob.bytes()) + "'"
        : "null";
  }

  private static String joined(List<Expression> parts, String sign, int strength) {
    return parts.stream().map(part -> inside(part, strength + 1)).collect(Collectors.joining(sign));
  }

  private static String inside(Expression operand, int strength) {
    return strength(operand) < strength ? "(" + of(operand) + ")" : of(operand);
  }

  private static int strength(Expression expression) {
    if (expression instanceof Expression.Or) {
      return OR;
    } else if (expression instanceof Expression.And) {
      return AND;
    } else if (expression instanceof Expression.Compare) {
      return COMPARISON;
    } else if (expression instanceof Expression.Arithmetic sum) {
      return switch (sum.operator()) {
        case ADD, SUBTRACT -> SUM;
        case MULTIPLY, DIVIDE, REMAINDER -> PRODUCT;
      };
    } else if (expression instanceof Expression.Negative || expression instanceof Expression.Not) {
      return SIGN;
    }
    boolean predicate =
        expression instanceof Expression.Between
            || expression instanceof Expression.In
            || expression instanceof Expression.IsNull
            || expression instanceof Expression.Matches;
    return predicate ? PREDICATE : OPERAND;
  }
}
