package io.sluice.common.sync;

import io.sluice.common.feature.Feature;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts of a sink's {@link LinkAttribute}s by name, or a change of them. In a change, an empty
 * text removes the attribute. {@link LinkPolicy} validates and interprets the texts.
 */
public record LinkAttributes(Map<String, String> texts) {
  public static final LinkAttributes NONE = new LinkAttributes(Map.of());

  /** Copies the texts in the order of their names. Null stands for none, as in a Thrift struct. */
  public LinkAttributes {
    texts = texts == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(texts));
  }

  /** Returns an attribute's text, which is empty if it has its default. */
  public String get(LinkAttribute attribute) {
    return texts.getOrDefault(attribute.key(), "");
  }

  /** Returns whether the attribute is present, even if its text is empty. */
  public boolean names(LinkAttribute attribute) {
    return texts.containsKey(attribute.key());
  }

  public boolean isEmpty() {
    return texts.isEmpty();
  }

  /**
   * Applies a change. Removing the proxy also removes its user, and removing the user also removes
   * the password.
   */
  public LinkAttributes with(LinkAttributes change) {
    Map<String, String> changed = new TreeMap<>(texts);
    if (change.removes(LinkAttribute.PROXY) || change.removes(LinkAttribute.PROXY_USER)) {
      changed.remove(LinkAttribute.PROXY_USER.key());
      changed.remove(LinkAttribute.PROXY_PASSWORD.key());
    }
    changed.putAll(change.texts);
    changed.values().removeIf(String::isEmpty);
    return new LinkAttributes(changed);
  }

  private boolean removes(LinkAttribute attribute) {
    return names(attribute) && get(attribute).isEmpty();
  }

  /** Returns the feature of the highest level that the texts require. */
  public Optional<Feature> requiredFeature() {
    return Stream.of(LinkAttribute.values())
        .filter(attribute -> !get(attribute).isEmpty())
        .map(LinkAttribute::feature)
        .max(Comparator.comparingInt(Feature::level));
  }

  /** Returns the attributes as a statement specifies them, without the password. */
  @Override
  public String toString() {
    return Stream.of(LinkAttribute.values())
        .filter(attribute -> names(attribute) && attribute != LinkAttribute.PROXY_PASSWORD)
        .map(attribute -> attribute.key() + "='" + get(attribute).replace("'", "''") + "'")
        .collect(Collectors.joining(","));
  }
}
