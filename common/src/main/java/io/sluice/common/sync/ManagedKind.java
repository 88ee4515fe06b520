package io.sluice.common.sync;

import io.sluice.common.feature.Feature;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a sender can allow its receiver in addition to the settings of the pipe (ADR 96). */
public enum ManagedKind {
  MQTT_RULES,
  TTL,
  CONTINUOUS_QUERIES,
  OPCUA_NODES,
  SERIES,
  PIPE_DETAILS,
  LOG,
  /** Extends {@link #TTL} to points that no pipe selects, of which the sender has the only copy. */
  TTL_UNSELECTED,
  OPCUA_SAMPLING,
  START_PIPE,
  QUARANTINE,
  RECOMPUTE,
  USAGE;

  /** The kinds that are also the names of settings. */
  public static final List<ManagedKind> SETTINGS =
      List.of(MQTT_RULES, TTL, CONTINUOUS_QUERIES, OPCUA_NODES, OPCUA_SAMPLING);

  private static final Pattern SEPARATOR = Pattern.compile("[,\\s]+");

  private final String key = name().toLowerCase(Locale.ROOT);

  public String key() {
    return key;
  }

  /** Returns the feature that both ends need for this kind. */
  public Feature feature() {
    return compareTo(OPCUA_SAMPLING) < 0 ? Feature.MANAGED_KINDS : Feature.REMOTE_OPERATIONS;
  }

  /** Returns whether this is the kind of a setting for the collectors of opcua.conf. */
  public boolean isOfCollectors() {
    return this == OPCUA_NODES || this == OPCUA_SAMPLING;
  }

  /** Returns the kind of a setting, unless it belongs to the pipe or its sink. */
  public static Optional<ManagedKind> ofSetting(String attribute) {
    return SETTINGS.stream().filter(kind -> kind.key.equals(attribute)).findFirst();
  }

  /** Reads a stored or reported list, and skips the kinds of later versions. */
  public static Set<ManagedKind> listedIn(String text) {
    List<String> keys = SEPARATOR.splitAsStream(text).toList();
    return Stream.of(values()).filter(kind -> keys.contains(kind.key)).collect(Collectors.toSet());
  }

  /** Checks a user's list, and expands {@code all} so that an upgrade grants nothing new. */
  static String normalize(String text) {
    Set<ManagedKind> kinds = EnumSet.noneOf(ManagedKind.class);
    for (String word : SEPARATOR.splitAsStream(text.toLowerCase(Locale.ROOT)).toList()) {
      Set<ManagedKind> meant =
          word.equals("all") ? EnumSet.complementOf(EnumSet.of(TTL_UNSELECTED)) : listedIn(word);
      if (meant.isEmpty() && !word.isEmpty()) {
        throw SinkAttribute.MANAGED_KINDS.invalid(
            "it must list some of " + join(EnumSet.allOf(ManagedKind.class)) + ", or be all");
      }
      kinds.addAll(meant);
    }
    if (kinds.contains(TTL_UNSELECTED)) {
      kinds.add(TTL);
    }
    return join(kinds);
  }

  /** Returns the message for a sender that does not allow this kind. */
  public String notAllowed() {
    return "The sender does not allow %s. Add that to the attribute managed_kinds of its sink, which needs Sluice %s."
        .formatted(key, feature() == Feature.MANAGED_KINDS ? "0.5.0" : "0.6.0");
  }

  private static String join(Set<ManagedKind> kinds) {
    return kinds.stream().map(ManagedKind::key).collect(Collectors.joining(","));
  }
}
