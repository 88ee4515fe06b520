package io.sluice.common.sync;

import io.sluice.common.feature.Feature;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A sink attribute that is stored as text in {@link LinkAttributes}. An empty text is its default.
 */
public enum LinkAttribute {
  BACKLOG_ORDER(Feature.DEFERRED_BACKLOGS),
  PRIORITY(Feature.DEFERRED_BACKLOGS),
  PRIORITY_LINGER_MS(Feature.PRIORITY_LINGER),
  BYTE_BUDGET(Feature.LINK_POLICIES),
  RATE_SCHEDULE(Feature.LINK_POLICIES),
  TIME_ZONE(Feature.LINK_POLICIES),
  PROXY(Feature.LINK_POLICIES),
  PROXY_USER(Feature.LINK_POLICIES),
  PROXY_PASSWORD(Feature.LINK_POLICIES),
  MANAGED_SELECTION(Feature.SENDER_MANAGEMENT);

  private final Feature feature;

  LinkAttribute(Feature feature) {
    this.feature = feature;
  }

  /** Returns the attribute that has a name in lower case. */
  public static Optional<LinkAttribute> ofKey(String key) {
    return Stream.of(values()).filter(attribute -> attribute.key().equals(key)).findFirst();
  }

  /** Returns the name in statements and in stored records. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the feature that a value other than the default requires. */
  public Feature feature() {
    return feature;
  }

  /** Returns the text that is stored for a value in a statement. */
  public String normalize(String value) {
    return switch (this) {
      case PROXY_USER, PROXY_PASSWORD -> value;
      case BACKLOG_ORDER ->
          value.strip().equalsIgnoreCase("in_order") ? "" : value.strip().toLowerCase(Locale.ROOT);
      default -> value.strip();
    };
  }

  /** Returns the error for an invalid value. */
  IllegalArgumentException invalid(String reason) {
    return new IllegalArgumentException("Attribute " + key() + " is invalid: " + reason + ".");
  }
}
