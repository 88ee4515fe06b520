package io.sluice.storage.region.entry;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What ALTER TIMESERIES does to the alias, tags and attributes of a series. */
public sealed interface PropertyChange {
  /** Returns the keys of the tags and attributes that this change gives a value. */
  default Set<String> keysSet() {
    Set<String> keys = new HashSet<>();
    if (this instanceof Rename rename) {
      keys.add(rename.to());
    } else if (this instanceof SetValues set) {
      keys.addAll(set.values().keySet());
    } else if (this instanceof AddTags add) {
      keys.addAll(add.tags().keySet());
    } else if (this instanceof AddAttributes add) {
      keys.addAll(add.attributes().keySet());
    } else if (this instanceof Upsert upsert) {
      keys.addAll(upsert.tags().keySet());
      keys.addAll(upsert.attributes().keySet());
    }
    return keys;
  }

  /** Of a tag or an attribute. Refused when the new name is taken. */
  record Rename(String from, String to) implements PropertyChange {}

  /** Gives existing tags and attributes other values; refused when one does not exist. */
  record SetValues(Map<String, String> values) implements PropertyChange {}

  /** Removes tags and attributes; those that do not exist are no error. */
  record Drop(List<String> keys) implements PropertyChange {}

  /** Refused when one exists. */
  record AddTags(Map<String, String> tags) implements PropertyChange {}

  /** Refused when one exists. */
  record AddAttributes(Map<String, String> attributes) implements PropertyChange {}

  /**
   * Adds tags and attributes, or gives those that exist other values.
   *
   * @param alias the new one, null to keep what there is
   */
  record Upsert(String alias, Map<String, String> tags, Map<String, String> attributes)
      implements PropertyChange {}
}
