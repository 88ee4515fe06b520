package io.sluice.common.config;

import static io.sluice.common.config.Parameter.ConfFile.COMMON;
import static io.sluice.common.config.Parameter.Reload.AT_RESTART;

import java.util.List;

/** The types that an INSERT gives new series when it names none. */
public final class InferenceParameters {
  private static final String[] NUMBER_TYPES = {"INT32", "INT64", "FLOAT", "DOUBLE", "TEXT"};

  public static final Parameter<String> BOOLEAN_INFERRED =
      inferred("boolean_string_infer_type", "BOOLEAN", "true and false", "BOOLEAN", "TEXT");
  public static final Parameter<String> INTEGER_INFERRED =
      inferred("integer_string_infer_type", "DOUBLE", "whole numbers", NUMBER_TYPES);
  public static final Parameter<String> LONG_INFERRED =
      inferred(
          "long_string_infer_type",
          "DOUBLE",
          "whole numbers above 2^24, which FLOAT would round. DOUBLE: those above 2^53 are INT64",
          NUMBER_TYPES);
  public static final Parameter<String> FLOATING_INFERRED =
      inferred("floating_string_infer_type", "DOUBLE", "decimals", "FLOAT", "DOUBLE", "TEXT");
  public static final Parameter<String> NAN_INFERRED =
      inferred("nan_string_infer_type", "DOUBLE", "NaN", "FLOAT", "DOUBLE", "TEXT");

  static final List<Parameter<?>> ALL =
      List.of(BOOLEAN_INFERRED, INTEGER_INFERRED, LONG_INFERRED, FLOATING_INFERRED, NAN_INFERRED);

  private InferenceParameters() {}

  private static Parameter<String> inferred(
      String key, String defaultType, String values, String... types) {
    return new Parameter<>(
        key,
        COMMON,
        Parameter.oneOf(types),
        defaultType,
        AT_RESTART,
        "Type that an INSERT without one gives a new series, for " + values + ".");
  }
}
