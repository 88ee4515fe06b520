package io.sluice.datanode.write;

import io.sluice.common.config.InferenceParameters;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Settings;
import io.sluice.sql.expression.Literal;
import java.math.BigInteger;
import org.apache.tsfile.enums.TSDataType;

/**
 * The types of series that are created by writing a constant without a declared type.
 *
 * @param whole for integers that FLOAT represents exactly
 * @param large for larger integers
 */
public record InferredTypes(
    TSDataType bool, TSDataType whole, TSDataType large, TSDataType floating, TSDataType nan) {
  /** FLOAT represents all integers up to this exactly. */
  private static final BigInteger FLOAT_EXACT_MAX = BigInteger.ONE.shiftLeft(24);

  private static final BigInteger DOUBLE_EXACT_MAX = BigInteger.ONE.shiftLeft(53);

  private static final BigInteger LONG_MAX = BigInteger.valueOf(Long.MAX_VALUE);

  public static InferredTypes of(Settings settings) {
    return new InferredTypes(
        type(settings, InferenceParameters.BOOLEAN_INFERRED),
        type(settings, InferenceParameters.INTEGER_INFERRED),
        type(settings, InferenceParameters.LONG_INFERRED),
        type(settings, InferenceParameters.FLOATING_INFERRED),
        type(settings, InferenceParameters.NAN_INFERRED));
  }

  private static TSDataType type(Settings settings, Parameter<String> parameter) {
    return TSDataType.valueOf(settings.get(parameter));
  }

  /** The configuration's defaults, chosen so that later values lose no precision either. */
  public static InferredTypes defaults() {
    return new InferredTypes(
        TSDataType.BOOLEAN,
        TSDataType.DOUBLE,
        TSDataType.DOUBLE,
        TSDataType.DOUBLE,
        TSDataType.DOUBLE);
  }

  /** Constants of TEXT, TIMESTAMP and BLOB state their own type. */
  TSDataType of(Literal literal) {
    if (literal instanceof Literal.Untyped untyped) {
      return of(LiteralValue.ofText(untyped.text()));
    }
    if (literal instanceof Literal.Bool) {
      return bool;
    }
    if (literal instanceof Literal.Number number) {
      return number.whole() ? ofWhole(new BigInteger(number.text()).abs()) : ofDecimal(number);
    }
    if (literal instanceof Literal.Blob) {
      return TSDataType.BLOB;
    }
    return literal instanceof Literal.Time ? TSDataType.TIMESTAMP : TSDataType.TEXT;
  }

  private TSDataType ofDecimal(Literal.Number number) {
    return Double.isNaN(Double.parseDouble(number.text())) ? nan : floating;
  }

  /** DOUBLE would change an identifier of 17 digits. */
  private TSDataType ofWhole(BigInteger size) {
    if (size.compareTo(FLOAT_EXACT_MAX) <= 0) {
      return whole;
    }
    boolean rounded = large == TSDataType.DOUBLE && size.compareTo(DOUBLE_EXACT_MAX) > 0;
    return rounded && size.compareTo(LONG_MAX) <= 0 ? TSDataType.INT64 : large;
  }
}
