package io.sluice.datanode.statement.management;

import io.sluice.common.path.InvisibleCharacters;
import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternList;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.ReceivedSetting;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.WallClock;
import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.datanode.query.into.Footprint;
import io.sluice.datanode.query.into.StoredQueries;
import io.sluice.datanode.statement.pipe.ManagedSettings;
import io.sluice.sql.SqlParser;
import io.sluice.sql.refusal.SqlException;
import io.sluice.sql.statement.ContinuousQueryStatement;
import io.sluice.sql.statement.Statement;
import io.sluice.sql.statement.TtlStatement;
import io.sluice.sql.time.DurationText;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Parses settings. The receiver does that to reject mistakes early, and each sender does it again.
 */
public record SettingParser(
    MqttRuleCheck mqtt,
    CollectorNodesCheck collectorNodes,
    Supplier<TimePrecision> precision,
    WallClock clock) {
  private static final int ENTRIES_MAX = 100;
  private static final int PATH_CHARS_MAX = 1_024;
  private static final String BELOW = "**";

  /**
   * Takes settings that have passed {@link ManagedSettings#validate}, and throws if any is invalid.
   */
  public List<ParsedSetting> parse(List<Directive.Setting> settings) throws StatusException {

    List<ParsedSetting> parsed = new ArrayList<>();
    for (Directive.Setting setting : settings) {
      try {
        parsed.add(requireSmall(parse(setting)));
      } catch (StatusException | SqlException | IllegalArgumentException e) {
        throw new StatusException(
            StatusCode.PIPESINK_ERROR,
            "Attribute " + setting.attribute() + " is invalid: " + e.getMessage(),
            e);
      }
    }
    return parsed;
  }

  private ParsedSetting parse(Directive.Setting setting) throws StatusException, SqlException {
    ManagedKind kind = ManagedKind.ofSetting(setting.attribute()).orElse(null);
    if (kind == ManagedKind.MQTT_RULES) {
      return new ParsedSetting(setting, mqtt.affectedSeries(setting.value()));
    } else if (kind != null && kind.isOfCollectors()) {
      // Only the sender knows the paths of its collectors.
      collectorNodes.collectorsOf(kind, setting.value());
    } else if (kind == ManagedKind.TTL) {
      return ttls(setting);
    } else if (kind == ManagedKind.CONTINUOUS_QUERIES) {
      return queries(setting);
    }
    return new ParsedSetting(
        setting,
        setting.attribute().equals(Directive.Setting.SELECTION)
            ? ManagedSettings.patterns(setting.value())
            : List.of());
  }

  private static ParsedSetting requireSmall(ParsedSetting parsed) {
    IntSummaryStatistics chars =
        parsed.paths().stream().mapToInt(path -> path.toString().length()).summaryStatistics();
    if (parsed.setting().isDocument()
        && (chars.getCount() > ReceivedSetting.ITEMS_MAX || chars.getMax() > PATH_CHARS_MAX)) {
      throw new IllegalArgumentException(
          "it concerns more than %d paths, or one of more than %d characters. Use wildcards."
              .formatted(ReceivedSetting.ITEMS_MAX, PATH_CHARS_MAX));
    }
    return parsed;
  }

  /** Returns a value without its comment lines and without a byte order mark. */
  public static String content(String value) {
    return value
        .lines()
        .map(InvisibleCharacters::strip)
        .filter(line -> !line.startsWith("--"))
        .collect(Collectors.joining("\n"));
  }

  /** Returns why a new TTL setting is ambiguous. A stored one keeps its meaning. */
  static Optional<String> ambiguity(Directive.Setting ttls) {
    return entries(ttls).stream()
        .flatMap(entry -> DurationText.ambiguity(durationOf(entry)).stream())
        .findFirst();
  }

  private static List<String> entries(Directive.Setting ttls) {
    return PatternList.split(content(ttls.value()).replaceAll(",?\n+", ","), ENTRIES_MAX);
  }

  private static String durationOf(String entry) {
    int start = entry.length();
    while (start > 0 && Character.isLetterOrDigit(entry.charAt(start - 1))) {
      start--;
    }
    return entry.substring(start);
  }

  private ParsedSetting ttls(Directive.Setting setting) {
    List<PathPattern> paths = new ArrayList<>();
    Map<String, Long> rules = new HashMap<>();
    for (String entry : entries(setting)) {
      if (entry.isEmpty()) {
        continue;
      }
      TtlStatement.Set ttl = ttl(entry);
      PathPattern top = PathPattern.of(PathPattern.of(ttl.pattern()).fixedNodes());
      long ttlMs = ttl.ttlMs() == DatabaseTtl.INF ? DatabaseTtl.FOREVER : ttl.ttlMs();
      paths.add(top.child(BELOW));
      if (rules.put(top.child(BELOW).toString(), ttlMs) != null) {
        throw new IllegalArgumentException(top + " is listed twice.");
      }
      if (top.nodes().size() > 1) {
        // The path itself can be a device.
        rules.put(top.toString(), ttlMs);
      }
    }
    return new ParsedSetting(setting, paths, rules, List.of());
  }

  /** SET TTL reads 30 as milliseconds, which would expire a whole fleet's data. */
  private TtlStatement.Set ttl(String entry) {
    String mistake =
        "'%s' is not a path and a duration such as root.plant.** 7d. Only the last node can be **, and the duration must be positive and needs a unit in lower case."
            .formatted(entry);
    try {
      // SET TTL rejects 1M30s, but a value that an earlier version has stored keeps its meaning.
      String duration = durationOf(entry);
      var ttl =
          (TtlStatement.Set)
              statement(
                  "SET TTL TO "
                      + entry.substring(0, entry.length() - duration.length())
                      + duration.toLowerCase(Locale.ROOT));
      PathPattern path = PathPattern.of(ttl.pattern());
      boolean hasUnit =
          ttl.ttlMs() == DatabaseTtl.INF || Character.isLowerCase(entry.charAt(entry.length() - 1));
      if (!hasUnit || (path.hasWildcard() && !DatabaseTtl.isRule(path))) {
        throw new IllegalArgumentException(mistake);
      }
      return ttl;
    } catch (SqlException e) {
      throw new IllegalArgumentException(mistake, e);
    }
  }

  private ParsedSetting queries(Directive.Setting setting) throws SqlException, StatusException {
    Map<String, ContinuousQueryStatement.Create> byName = new LinkedHashMap<>();
    List<PathPattern> paths = new ArrayList<>();
    for (String sql : SqlParser.split(StoredQueries.read(content(setting.value())))) {
      ContinuousQueryStatement.Create query = query(sql, byName.size() + 1);
      if (byName.put(query.name(), query) != null) {
        throw new IllegalArgumentException("two queries have the name " + query.name() + ".");
      }
      paths.addAll(Footprint.bounds(query.query()));
    }
    return new ParsedSetting(setting, paths, Map.of(), List.copyOf(byName.values()));
  }

  private ContinuousQueryStatement.Create query(String sql, int number) {
    if (number > ENTRIES_MAX) {
      throw new IllegalArgumentException("it has more than " + ENTRIES_MAX + " queries.");
    }
    try {
      if (statement(sql) instanceof ContinuousQueryStatement.Create query) {
        return query;
      }
    } catch (SqlException e) {
      throw new IllegalArgumentException("statement " + number + ": " + e.getMessage(), e);
    }
    throw new IllegalArgumentException(
        "statement " + number + " is not CREATE CONTINUOUS QUERY. To drop a query, leave it out.");
  }

  private Statement statement(String sql) throws SqlException {
    return SqlParser.parse(sql, new TimeBase(ZoneOffset.UTC, precision.get()), clock.now());
  }
}
