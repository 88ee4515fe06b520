package io.sluice.datanode.query.aggregate;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The attributes of a call: those given as {@code 'key'='value'}, and its constant arguments.
 *
 * @param function for messages
 * @param byKey keys in lower case
 * @param timeBase of the session
 */
public record Attributes(String function, Map<String, String> byKey, TimeBase timeBase) {
  /** The key of a second argument that is a constant. */
  public static final String SECOND = "2";

  /** Null when it is not given. */
  public String get(String key) {
    return byKey.get(key.toLowerCase(Locale.ROOT));
  }

  public String require(String key) throws StatusException {
    String value = get(key);
    if (value == null) {
      throw refusal("attribute \"%s\" is required but was not provided".formatted(key));
    }
    return value;
  }

  /** By name, or as the constant argument at a position. */
  public String require(String key, String position) throws StatusException {
    return get(key) == null && get(position) != null ? get(position) : require(key);
  }

  public double number(String key, double otherwise) throws StatusException {
    String value = get(key);
    try {
      return value == null ? otherwise : Double.parseDouble(value);
    } catch (NumberFormatException e) {
      throw refusal("takes a number as '" + key + "', not " + value);
    }
  }

  /** The same of a number without a fraction. */
  public long whole(String key, long otherwise) throws StatusException {
    String value = get(key);
    try {
      return value == null ? otherwise : Long.parseLong(value);
    } catch (NumberFormatException e) {
      throw refusal("takes a whole number as '" + key + "', not " + value);
    }
  }

  public boolean truth(String key, boolean otherwise) {
    String value = get(key);
    return value == null ? otherwise : Boolean.parseBoolean(value);
  }

  /** Rejects all other attributes. */
  public void requireOnly(List<String> keys) throws StatusException {
    for (String key : byKey.keySet()) {
      if (keys.stream().noneMatch(key::equalsIgnoreCase)) {
        throw refusal(
            "has no attribute '" + key + "'. Its attributes are " + String.join(", ", keys) + ".");
      }
    }
  }

  public StatusException refusal(String why) {
    return new StatusException(StatusCode.SEMANTIC_ERROR, function + " " + why);
  }
}
