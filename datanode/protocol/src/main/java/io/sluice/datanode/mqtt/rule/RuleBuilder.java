package io.sluice.datanode.mqtt.rule;

import io.sluice.common.config.Parameter;
import io.sluice.common.path.InvisibleCharacters;
import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimeBase;
import io.sluice.datanode.lineprotocol.LinePaths;
import io.sluice.datanode.lineprotocol.Precision;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.tsfile.enums.TSDataType;

/** Collects the settings of one rule. An invalid setting throws IllegalArgumentException. */
final class RuleBuilder {
  private static final String TYPE_OF = "type.";
  private static final List<String> TYPES =
      List.of("BOOLEAN", "INT32", "INT64", "FLOAT", "DOUBLE", "TEXT", "STRING");

  /** A comma that is not in backquotes. */
  private static final Pattern COMMA = Pattern.compile(",(?=[^`]*+(?:`[^`]*+`[^`]*+)*+$)");

  private final TopicFilter filter;
  private final int line;
  private final Set<String> given = new HashSet<>();
  private final Map<String, TSDataType> types = new HashMap<>();
  private boolean ignored;
  private Rule.Retained retained = Rule.Retained.DEFAULT;
  private boolean fixedAliases;
  private Rule.Timestamps timestamps = Rule.Timestamps.AUTO;
  private Sampling sampling = Rule.DEFAULT.sampling();
  private boolean mapped;
  private PathTemplate path;
  private boolean noTime;
  private JsonKey timeKey;
  private Precision unit = Precision.GUESSED;
  private ZoneId zone;
  private long notBeforeMs = Long.MIN_VALUE;
  private JsonKey arrayKey;
  private List<JsonKey> valueKeys = List.of();
  private Set<String> omitted = Set.of();
  private TSDataType type;

  RuleBuilder(TopicFilter filter, int line) {
    this.filter = filter;
    this.line = line;
  }

  void set(String name, String value) {
    try {
      if (value.isEmpty()) {
        throw new IllegalArgumentException("the value is missing");
      }
      if (!given.add(name)) {
        throw new IllegalArgumentException("the rule already has this setting");
      }
      checkSparkplug(name);
      switch (name) {
        case "aliases" -> fixedAliases = oneOf(value, "fixed", "confirmed").equals("fixed");
        case "timestamps" ->
            timestamps =
                Rule.Timestamps.valueOf(
                    oneOf(value, "auto", "metric", "message").toUpperCase(Locale.ROOT));
        case "sampling" -> sampling = sampling(value);
        case "ignore" -> ignored = Parameter.flag().parse(value);
        case "retained" ->
            retained =
                Rule.Retained.valueOf(
                    oneOf(value, "store", "ignore", "changed").toUpperCase(Locale.ROOT));
        default -> setMapping(name, value);
      }
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  private void checkSparkplug(String name) {
    if (name.equals("aliases")
        || name.equals("timestamps")
        || (filter.isSparkplug() && name.equals("path"))) {
      if (!filter.namesEdgeNodes()) {
        throw new IllegalArgumentException(
            "the topic filter must be spBv1.0/GROUP/+/NODE/#, where GROUP and NODE may be +");
      }
    } else if (filter.isSparkplug() && !name.equals("ignore")) {
      throw new IllegalArgumentException(
          "a rule for Sparkplug can have only path, aliases, timestamps and ignore");
    }
  }

  private void setMapping(String name, String value) {
    mapped = true;
    switch (name) {
      case "path" -> path = path(value);
      case "time_key" -> {
        noTime = value.equalsIgnoreCase("none");
        timeKey = noTime ? null : JsonKey.parse(value);
      }
      case "time_unit" -> unit = unit(value);
      case "time_zone" -> zone = zone(value);
      case "time_not_before" -> notBeforeMs = dateMs(value);
      case "array_key" -> arrayKey = JsonKey.parse(value);
      case "value_keys" -> valueKeys = keys(value);
      case "omit" ->
          omitted =
              keys(value).stream().map(RuleBuilder::name).collect(Collectors.toUnmodifiableSet());
      case "type" -> type = type(value);
      default -> {
        if (!name.startsWith(TYPE_OF)) {
          throw new IllegalArgumentException(
              "there is no such setting. Use path, time_key, time_unit, time_zone, time_not_before,"
                  + " array_key, value_keys, omit, type, type.NAME, sampling, retained, ignore, aliases or timestamps");
        }
        String node = LinePaths.node(name(JsonKey.parse(name.substring(TYPE_OF.length()))));
        if (types.put(node, type(value)) != null) {
          throw new IllegalArgumentException("the rule already has this setting");
        }
      }
    }
  }

  Rule build() {
    Mapping mapping =
        new Mapping(
            path,
            new Mapping.Time(noTime, timeKey, unit, zone, notBeforeMs),
            arrayKey,
            valueKeys,
            omitted,
            type,
            Map.copyOf(types));
    return new Rule(
        filter,
        line,
        ignored,
        retained,
        fixedAliases,
        timestamps,
        mapped ? mapping : null,
        sampling);
  }

  private PathTemplate path(String value) {
    PathTemplate template = PathTemplate.parse(value, filter);
    if (filter.isSparkplug() && !template.keys().isEmpty()) {
      throw new IllegalArgumentException(
          "the path of an edge node can use only {2}, the group, and {4}, the node");
    }
    return template;
  }

  private static Sampling sampling(String value) {
    Sampling parsed =
        Sampling.parse(value, Sampling.SetBy.RULE)
            .orElseThrow(() -> new IllegalArgumentException("write " + Sampling.CHOICES));
    return parsed.isDecided() ? parsed : Rule.DEFAULT.sampling();
  }

  private static String oneOf(String value, String... words) {
    return Parameter.oneOf(words).parse(value);
  }

  private static List<JsonKey> keys(String value) {
    return Arrays.stream(COMMA.split(value, -1))
        .map(InvisibleCharacters::strip)
        .map(JsonKey::parse)
        .toList();
  }

  private static String name(JsonKey key) {
    if (key.names().size() > 1) {
      throw new IllegalArgumentException(
          "write only the last name of %s, or put a name with dots in backquotes".formatted(key));
    }
    return key.last();
  }

  private static TSDataType type(String value) {
    return TSDataType.valueOf(oneOf(value, TYPES.toArray(String[]::new)));
  }

  private static Precision unit(String value) {
    return switch (oneOf(value, "s", "ms", "us", "ns")) {
      case "s" -> Precision.SECONDS;
      case "ms" -> Precision.MILLISECONDS;
      case "us" -> Precision.MICROSECONDS;
      default -> Precision.NANOSECONDS;
    };
  }

  private static ZoneId zone(String value) {
    try {
      return ZoneId.of(value);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "'%s' is not a time zone such as Europe/Berlin, UTC or +01:00".formatted(value), e);
    }
  }

  private static long dateMs(String value) {
    try {
      return TimeBase.UTC_MS.timestamp(LocalDate.parse(value).atStartOfDay(ZoneOffset.UTC));
    } catch (DateTimeException | ArithmeticException e) {
      throw new IllegalArgumentException(
          "'%s' is not a date such as 2020-01-01".formatted(value), e);
    }
  }
}
