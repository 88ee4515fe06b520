package io.sluice.datanode.statement.schema;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Validates the settings of lossy compression of new series, as IoTDB does. Points are left out
 * when they are written to a file; digits are always kept.
 */
final class LossSettings {
  private static final String LOSS = "loss";
  private static final String DEVIATION = "compdev";
  private static final String SHORTEST = "compmintime";
  private static final String LONGEST = "compmaxtime";

  /** IoTDB's other name for LOSS. */
  private static final String DEADBAND = "deadband";

  /** Limits of digits and characters, which have no effect here, so that any value is accepted. */
  private static final Set<String> LENGTHS = Set.of("max_point_number", "max_string_length");

  private LossSettings() {}

  /**
   * @param path of the series
   * @param given names in any case
   * @return parameters of {@code LOSS=SDT} by lower-case name, empty without it
   * @throws StatusException 303 for invalid values, 701 for an unknown name
   */
  static Map<String, String> deadband(String path, Map<String, String> given)
      throws StatusException {
    Map<String, String> parameters = new TreeMap<>();
    String loss = null;
    for (Map.Entry<String, String> setting : given.entrySet()) {
      String name = setting.getKey().toLowerCase(Locale.ROOT);
      switch (name) {
        case LOSS, DEADBAND -> loss = setting.getValue();
        case DEVIATION, SHORTEST, LONGEST -> parameters.put(name, setting.getValue());
        default -> {
          if (!LENGTHS.contains(name)) {
            throw new StatusException(
                StatusCode.SEMANTIC_ERROR, setting.getKey() + " is not a legal prop.");
          }
        }
      }
    }
    if (loss == null) {
      return Map.of();
    } else if (!loss.equalsIgnoreCase("SDT")) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "Unsupported loss: %s. Only SDT is supported.".formatted(loss));
    }
    requireDeviation(path, parameters.get(DEVIATION));
    long shortest = time(path, parameters.getOrDefault(SHORTEST, "0"), "minimum");
    long longest =
        time(path, parameters.getOrDefault(LONGEST, String.valueOf(Long.MAX_VALUE)), "maximum");
    if (longest <= shortest) {
      throw refused(path, "maximum time needs to be greater than compression minimum time");
    }
    return parameters;
  }

  private static void requireDeviation(String path, String text) throws StatusException {
    if (text == null) {
      throw refused(path, "deviation is required");
    }
    double deviation;
    try {
      deviation = Double.parseDouble(text);
    } catch (NumberFormatException e) {
      throw refused(path, "deviation formatting error");
    }
    if (!(deviation >= 0)) {
      throw refused(path, "deviation cannot be negative");
    }
  }

  private static long time(String path, String text, String which) throws StatusException {
    try {
      long time = Long.parseLong(text);
      if (time >= 0) {
        return time;
      }
    } catch (NumberFormatException e) {
      // NaN is refused like a negative value.
    }
    throw refused(path, which + " time formatting error");
  }

  private static StatusException refused(String path, String why) {
    return new StatusException(
        StatusCode.ILLEGAL_PARAMETER,
        "SDT compression %s. Failed to create timeseries for path %s".formatted(why, path));
  }
}
