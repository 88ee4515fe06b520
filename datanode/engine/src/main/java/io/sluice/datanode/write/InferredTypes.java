package io.sluice.datanode.write;

import io.sluice.common.config.InferenceParameters;
import io.sluice.common.config.Parameter;
import io.sluice.common.config.Settings;
import io.sluice.common.value.Conversions;
import io.sluice.sql.expression.Literal;
import java.util.OptionalLong;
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
  private static final long FLOAT_EXACT_MAX = 1 << 24;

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
      return number.whole() ? ofWhole(number) : ofDecimal(number);
    }
    if (literal instanceof Literal.Exact) {
      return TSDataType.INT64;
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
  private TSDataType ofWhole(Literal.Number number) {
    OptionalLong value = Conversions.exactLong(number.text());
    if (value.isEmpty()) {
      return large;
    }
    long size = Math.abs(Math.max(-Long.MAX_VALUE, value.getAsLong()));
    if (size <= FLOAT_EXACT_MAX) {
      return whole;
    }
    return large == TSDataType.DOUBLE && size > Conversions.DOUBLE_EXACT_MAX
        ? TSDataType.INT64
        : large;
  }
}
