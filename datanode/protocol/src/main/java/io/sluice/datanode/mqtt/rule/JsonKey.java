package io.sluice.datanode.mqtt.rule;

import io.sluice.common.path.PathPattern;
import java.util.List;

/** The place of a value in JSON: the keys and array indexes that lead to it. */
public record JsonKey(List<String> names) {
  /** Reads names that are separated by dots. A name in backquotes may contain dots. */
  static JsonKey parse(String text) {
    try {
      return new JsonKey(PathPattern.split(text).stream().map(PathPattern::nameOf).toList());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "'%s' is not a key such as ts or params.ts".formatted(text), e);
    }
  }

  /** Returns the name of the innermost key. */
  public String last() {
    return names.get(names.size() - 1);
  }

  @Override
  public String toString() {
    return String.join(".", names);
  }
}
