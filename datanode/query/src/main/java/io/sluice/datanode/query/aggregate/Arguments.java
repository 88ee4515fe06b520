package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Order;
import java.util.List;
import org.apache.tsfile.enums.TSDataType;

/** Checks the arguments of functions. */
public final class Arguments {
  private Arguments() {}

  /**
   * @param given columns, or their types
   */
  public static void require(int count, List<?> given, Attributes attributes)
      throws StatusException {
    if (given.size() != count) {
      throw attributes.refusal(
          "takes %d argument%s, not %d".formatted(count, count == 1 ? "" : "s", given.size()));
    }
  }

  static void requireNumber(TSDataType type, Attributes attributes) throws StatusException {
    if (!Order.numeric(type)) {
      throw attributes.refusal("takes numbers, not " + type);
    }
  }

  static void requireNumberOrBoolean(TSDataType type, Attributes attributes)
      throws StatusException {
    if (type != TSDataType.BOOLEAN) {
      requireNumber(type, attributes);
    }
  }

  /** One argument of a function of rows, which is a number. Refused in IoTDB's words. */
  public static void requireNumber(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    require(1, arguments, attributes);
    TSDataType type = arguments.get(0).type();
    if (!Order.numeric(type)) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "Input series of Scalar function [%S] only supports numeric data types [INT32, INT64, FLOAT, DOUBLE], not %s"
              .formatted(attributes.function(), type));
    }
  }

  public static void requireText(ColumnExpression argument, Attributes attributes)
      throws StatusException {
    if (argument.type() != TSDataType.TEXT && argument.type() != TSDataType.STRING) {
      throw attributes.refusal("takes TEXT, not " + argument.type());
    }
  }
}
