package io.sluice.common.sync;

import io.sluice.common.feature.Feature;
import io.sluice.common.path.StoredPatterns;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link SinkAttribute}s that are stored as texts, by name, or a change of them. In a change,
 * an empty text removes the attribute. {@link LinkPolicy} validates and interprets the texts.
 */
public record LinkAttributes(Map<String, String> texts) {
  public static final LinkAttributes NONE = new LinkAttributes(Map.of());

  /** Copies the texts in the order of their names. Null stands for none, as in a Thrift struct. */
  public LinkAttributes {
    texts = texts == null ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(texts));
  }

  /** Returns an attribute's text, which is empty if it has its default. */
  public String get(SinkAttribute attribute) {
    return texts.getOrDefault(attribute.key(), "");
  }

  /** Returns whether the attribute is present, even if its text is empty. */
  public boolean names(SinkAttribute attribute) {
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
    if (change.removes(SinkAttribute.PROXY) || change.removes(SinkAttribute.PROXY_USER)) {
      changed.remove(SinkAttribute.PROXY_USER.key());
      changed.remove(SinkAttribute.PROXY_PASSWORD.key());
    }
    changed.putAll(change.texts);
    changed.values().removeIf(String::isEmpty);
    return new LinkAttributes(changed);
  }

  private boolean removes(SinkAttribute attribute) {
    return names(attribute) && get(attribute).isEmpty();
  }

  /** Returns whether an attribute of this name is stored as a text. */
  public static boolean accepts(String key) {
    return SinkAttribute.ofKey(key)
        .filter(known -> !known.is(SinkAttribute.Trait.FIELD))
        .isPresent();
  }

  /** Returns the stored form of attributes that a statement specifies. */
  public LinkAttributes withMarkedPatterns() {
    Map<String, String> marked = new TreeMap<>(texts);
    Stream.of(SinkAttribute.values())
        .filter(attribute -> attribute.is(SinkAttribute.Trait.PATTERNS))
        .forEach(
            each -> marked.computeIfPresent(each.key(), (key, text) -> StoredPatterns.mark(text)));
    return new LinkAttributes(marked);
  }

  /** Returns the texts that this version knows, as a statement specifies them. */
  public Map<SinkAttribute, String> byAttribute() {
    return Stream.of(SinkAttribute.values())
        .filter(this::names)
        .collect(
            Collectors.toMap(
                each -> each,
                each ->
                    each.is(SinkAttribute.Trait.PATTERNS)
                        ? StoredPatterns.unmark(get(each))
                        : get(each)));
  }

  /** Returns the feature of the highest level that the texts require. */
  public Optional<Feature> requiredFeature() {
    return Stream.of(SinkAttribute.values())
        .filter(this::names)
        .flatMap(attribute -> attribute.featureOf(get(attribute)).stream())
        .max(Comparator.comparingInt(Feature::level));
  }

  /** Returns the attributes as a statement specifies them, without the password. */
  @Override
  public String toString() {
    return SinkAttribute.shown(byAttribute());
  }
}
