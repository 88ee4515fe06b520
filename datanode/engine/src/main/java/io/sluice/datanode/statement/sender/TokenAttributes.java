package io.sluice.datanode.statement.sender;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.BoxName;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.time.TimeBase;
import io.sluice.sql.expression.Attribute;
import io.sluice.sql.time.DurationText;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The validated WITH clause of CREATE JOIN TOKEN.
 *
 * @param manage the patterns that the printed command passes to {@code --manage}; empty for none
 * @param allow the same for {@code --allow}
 */
record TokenAttributes(
    long expiresAtMs, int uses, String namePattern, boolean replaces, String manage, String allow) {
  private static final long VALID_MS_MAX = 3_660L * 24 * 3_600_000;

  static TokenAttributes of(List<Attribute> attributes, long nowMs) throws StatusException {
    Map<String, String> given =
        byName(attributes, List.of("expires", "uses", "name", "replace", "manage", "allow"));
    String uses = given.getOrDefault("uses", "1");
    if (!uses.matches("[1-9][0-9]{0,5}")) {
      throw invalid("uses must be a number from 1 to 999999.");
    }
    String name = given.getOrDefault("name", "*");
    if (!name.matches("[A-Za-z*][A-Za-z0-9_*]{0,63}")) {
      throw invalid(
          "name must begin with a letter and consist of at most 64 letters, digits and underscores. * matches any characters.");
    }
    Optional<String> reserved = name.contains("*") ? Optional.empty() : BoxName.problem(name);
    if (reserved.isPresent()) {
      throw invalid("An edge cannot have the name " + name + ".");
    }
    String replace = given.getOrDefault("replace", "false").toLowerCase(Locale.ROOT);
    if (!replace.equals("true") && !replace.equals("false")) {
      throw invalid("replace must be true or false.");
    }
    if (replace.equals("true") && !given.containsKey("name")) {
      throw invalid(
          "replace=true requires the name of the edge that may be replaced, such as name='site17'.");
    }
    return new TokenAttributes(
        expiry(given.getOrDefault("expires", "24h"), nowMs),
        Integer.parseInt(uses),
        name,
        replace.equals("true"),
        given.getOrDefault("manage", ""),
        allow(given));
  }

  private static String allow(Map<String, String> given) throws StatusException {
    if (given.containsKey("allow") && given.getOrDefault("manage", "").isEmpty()) {
      throw invalid("allow requires manage, such as manage='root.**'.");
    }
    try {
      String kinds = SinkAttribute.MANAGED_KINDS.parse(given.getOrDefault("allow", ""));
      // An edge of an earlier version would reject the kinds that it does not know.
      return kinds.equals(SinkAttribute.MANAGED_KINDS.parse("all")) ? "all" : kinds;
    } catch (IllegalArgumentException e) {
      throw invalid(e.getMessage().replace(SinkAttribute.MANAGED_KINDS.key(), "allow"));
    }
  }

  /** Returns the values by their names in lower case, and rejects unknown and repeated names. */
  static Map<String, String> byName(List<Attribute> attributes, List<String> known)
      throws StatusException {
    Map<String, String> values = new HashMap<>();
    for (Attribute attribute : attributes) {
      String name = attribute.name().toLowerCase(Locale.ROOT);
      if (!known.contains(name)) {
        throw invalid("Unknown attribute %s. Use %s.".formatted(name, String.join(", ", known)));
      }
      if (values.put(name, attribute.value()) != null) {
        throw invalid("Attribute " + name + " is given more than once.");
      }
    }
    return values;
  }

  static long expiry(String duration, long nowMs) throws StatusException {
    long atMs =
        duration.matches("([0-9]{1,6}(y|mo|w|d|h|m|s)){1,4}")
            ? DurationText.shift(nowMs, false, duration, TimeBase.UTC_MS)
            : nowMs;
    if (atMs <= nowMs || atMs - nowMs > VALID_MS_MAX) {
      throw invalid("expires must be a duration from 1s to 10y, such as '30m', '24h' or '7d'.");
    }
    return atMs;
  }

  /** Returns the options of {@code sluice join} that go with these attributes. */
  String options() {
    return " --name "
        + (namePattern.contains("*") ? "NAME" : namePattern)
        + (manage.isEmpty() ? "" : " --manage '" + manage.replace("'", "'\\''") + "'")
        + (allow.isEmpty() ? "" : " --allow " + allow);
  }

  static StatusException invalid(String why) {
    return new StatusException(StatusCode.ILLEGAL_PARAMETER, why);
  }
}
