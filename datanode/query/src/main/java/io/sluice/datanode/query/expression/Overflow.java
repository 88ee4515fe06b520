package io.sluice.datanode.query.expression;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import org.apache.tsfile.enums.TSDataType;

/** The error for an integer result that does not fit its type. */
public final class Overflow {
  private Overflow() {}

  public static StatusException of(String operation, TSDataType type, ArithmeticException cause) {
    return new StatusException(
        StatusCode.EXECUTE_ERROR,
        "The result of %s is out of range for %s. CAST the argument to a wider type."
            .formatted(operation, type),
        cause);
  }
}
