package io.sluice.common.sync;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.StoredPatterns;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The attributes of a pipe sink, in the order in which they are shown. */
public enum SinkAttribute {
  HOST(SinkValues::host, "127.0.0.1", null, Trait.FIELD, Trait.REMOTE),
  PORT(SinkValues::port, "6667", null, Trait.FIELD, Trait.REMOTE, Trait.NUMBER),
  USER(text -> text, "", null, Trait.FIELD),
  PASSWORD(text -> text, "", null, Trait.FIELD, Trait.SECRET),
  KEEP_PASSWORD(SinkValues.flag("keep_password"), "false", Feature.IOTDB_RECEIVERS, Trait.FIELD),
  SSL(SinkValues.flag("ssl"), "false", Feature.TLS_SINKS, Trait.FIELD),
  TRUST_STORE_PATH(text -> text, "", Feature.TLS_SINKS, Trait.FIELD),
  COMPRESSION(SinkValues::compression, "none", null, Trait.FIELD, Trait.REMOTE),
  RATE_LIMIT_BYTES_PER_SECOND(SinkValues::rate, "0", null, Trait.FIELD, Trait.REMOTE, Trait.NUMBER),
  HEARTBEAT_INTERVAL_SECONDS(
      SinkValues::interval,
      "30",
      Feature.HEARTBEAT_INTERVALS,
      Trait.FIELD,
      Trait.REMOTE,
      Trait.NUMBER),
  LINGER_MS(
      SinkValues::linger, "0", Feature.STREAMED_ROWS, Trait.FIELD, Trait.REMOTE, Trait.NUMBER),
  BACKLOG_ORDER(SinkValues::backlogOrder, "", Feature.DEFERRED_BACKLOGS, Trait.REMOTE),
  PRIORITY(String::strip, "", Feature.DEFERRED_BACKLOGS, Trait.REMOTE, Trait.PATTERNS),
  PRIORITY_LINGER_MS(String::strip, "", Feature.PRIORITY_LINGER, Trait.REMOTE),
  BYTE_BUDGET(String::strip, "", Feature.LINK_POLICIES, Trait.REMOTE),
  RATE_SCHEDULE(String::strip, "", Feature.LINK_POLICIES, Trait.REMOTE),
  TIME_ZONE(String::strip, "", Feature.LINK_POLICIES, Trait.REMOTE),
  PROXY(String::strip, "", Feature.LINK_POLICIES),
  PROXY_USER(text -> text, "", Feature.LINK_POLICIES),
  PROXY_PASSWORD(text -> text, "", Feature.LINK_POLICIES, Trait.SECRET),
  FREE_DELIVERED(SinkValues::freeDelivered, "", Feature.FREE_DELIVERED, Trait.REMOTE),
  MANAGED_SELECTION(String::strip, "", Feature.SENDER_MANAGEMENT, Trait.PATTERNS),
  MANAGED_KINDS(ManagedKind::normalize, "", Feature.MANAGED_KINDS);

  /** IoTDB's name for a host that is an IPv4 address. */
  public static final String IP = "ip";

  @SuppressWarnings("ImmutableEnumChecker") // The parsers have no state.
  private final UnaryOperator<String> parser;

  @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
  private final Set<Trait> traits;

  private final String defaultText;
  private final Feature feature;

  /** A property of an attribute. */
  public enum Trait {
    /** Records and calls have a field for it. All others are stored in {@link LinkAttributes}. */
    FIELD,
    /** A receiver that manages the sink may change it. */
    REMOTE,
    /** It is shown without quotes. */
    NUMBER,
    /** It lists patterns, which are stored as {@link StoredPatterns} describes. */
    PATTERNS,
    /** It is never shown. */
    SECRET
  }

  SinkAttribute(
      UnaryOperator<String> parser, String defaultText, Feature feature, Trait... traits) {
    this.parser = parser;
    this.defaultText = defaultText;
    this.feature = feature;
    this.traits = Set.of(traits);
  }

  /** Returns the attribute that has a name in lower case. */
  public static Optional<SinkAttribute> ofKey(String key) {
    return key.equals(IP)
        ? Optional.of(HOST)
        : Stream.of(values()).filter(attribute -> attribute.key().equals(key)).findFirst();
  }

  /** Returns the name in statements and in stored records. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }

  public String defaultText() {
    return defaultText;
  }

  /** Returns the feature that a parsed value requires. */
  public Optional<Feature> featureOf(String text) {
    return text.equals(defaultText) ? Optional.empty() : Optional.ofNullable(feature);
  }

  /**
   * Returns the canonical text of a value. {@link LinkPolicy} checks the link attributes together.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  public String parse(String value) {
    return parser.apply(value);
  }

  /** Lists values as a statement specifies them, without the secrets. */
  public static String shown(Map<SinkAttribute, String> texts) {
    return Stream.of(values())
        .filter(attribute -> texts.containsKey(attribute) && !attribute.is(Trait.SECRET))
        .map(attribute -> attribute.assignment(texts.get(attribute)))
        .collect(Collectors.joining(","));
  }

  private String assignment(String text) {
    String name = this == HOST && SinkValues.isIpv4(text) ? IP : key();
    // Released versions do not escape the user and the trust store.
    String escaped = is(Trait.FIELD) ? text : text.replace("'", "''");
    return name + "=" + (is(Trait.NUMBER) ? text : "'" + escaped + "'");
  }

  /** Returns the error for an invalid value. */
  IllegalArgumentException invalid(String reason) {
    return new IllegalArgumentException("Attribute " + key() + " is invalid: " + reason + ".");
  }
}
