package io.sluice.storage.point;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A series' alias, tags and attributes, as its users set them. Immutable; no key is both a tag and
 * an attribute.
 *
 * @param alias a name that stands in the measurement's place, back-quotes kept where it needs them;
 *     null for none
 * @param tags by key; series are found by them
 * @param attributes by key
 * @param deadband parameters of a swinging door compression the user asked for, by name: points
 *     near the line between others are left out of files
 */
public record SeriesProperties(
    String alias,
    Map<String, String> tags,
    Map<String, String> attributes,
    Map<String, String> deadband) {
  public static final SeriesProperties NONE =
      new SeriesProperties(null, Map.of(), Map.of(), Map.of());

  /**
   * Limit of the characters of all keys and values of one series, since every replica keeps them in
   * memory.
   */
  public static final int LENGTH_MAX = 1 << 16;

  public SeriesProperties {
    tags = sorted(tags);
    attributes = sorted(attributes);
    deadband = sorted(deadband);
  }

  /** Sorted, so that every replica writes the same bytes. */
  private static Map<String, String> sorted(Map<String, String> map) {
    return map.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(map));
  }

  public boolean isEmpty() {
    return equals(NONE);
  }

  public SeriesProperties withAlias(String now) {
    return new SeriesProperties(now, tags, attributes, deadband);
  }

  /** Returns what a pipe may send. */
  public SeriesProperties withoutDeadband() {
    return deadband.isEmpty() ? this : new SeriesProperties(alias, tags, attributes, Map.of());
  }

  public SeriesProperties with(Map<String, String> nowTags, Map<String, String> nowAttributes) {
    return new SeriesProperties(alias, nowTags, nowAttributes, deadband);
  }

  /** Characters of keys and values, compared with {@link #LENGTH_MAX}. */
  public long length() {
    return length(tags) + length(attributes) + length(deadband);
  }

  private static long length(Map<String, String> map) {
    return map.entrySet().stream()
        .mapToLong(entry -> (long) entry.getKey().length() + entry.getValue().length())
        .sum();
  }
}
