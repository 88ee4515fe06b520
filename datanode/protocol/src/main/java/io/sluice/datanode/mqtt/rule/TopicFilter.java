package io.sluice.datanode.mqtt.rule;

import io.sluice.common.path.InvisibleCharacters;
import java.util.List;
import java.util.stream.Stream;

/** An MQTT topic filter: {@code +} matches one level, and {@code #} all remaining levels. */
public record TopicFilter(List<String> levels) {
  private static final String ONE = "+";
  private static final String REST = "#";

  /**
   * Reads a filter.
   *
   * @throws IllegalArgumentException if a wildcard is not a whole level, or {@code #} is not last
   */
  public static TopicFilter parse(String text) {
    List<String> levels = split(text);
    boolean valid = !text.isEmpty();
    for (int i = 0; i < levels.size(); i++) {
      String level = levels.get(i);
      valid &=
          level.equals(ONE)
              || (level.equals(REST) && i == levels.size() - 1)
              || (!level.contains(ONE) && !level.contains(REST));
    }
    if (!valid) {
      throw new IllegalArgumentException(
          "'%s' is not a topic filter such as plant/+/temperature or plant/#".formatted(text));
    }
    return new TopicFilter(levels);
  }

  /**
   * Reads the filter of a subscription, without the prefix that makes it a shared one. Some brokers
   * offer {@code $queue/} in addition to the standard's {@code $share/GROUP/}.
   */
  public static TopicFilter ofSubscription(String text) {
    return parse(text.replaceFirst("^\\$(share/[^/+#]+|queue)/", ""));
  }

  /** Returns whether a wildcard matches the level that becomes the first node of a path. */
  public boolean leavesFirstNodeOpen() {
    return levels.stream()
        .skip(isSparkplug() || levels.get(0).equals("root") ? 1 : 0)
        .filter(level -> !level.isEmpty())
        .limit(1)
        .anyMatch(level -> level.equals(ONE) || level.equals(REST));
  }

  /** Returns the levels of a topic, including the empty ones. */
  public static List<String> split(String topic) {
    return Stream.of(topic.split("/", -1)).map(InvisibleCharacters::removeFrom).toList();
  }

  /** Returns the number of levels before {@code #}, which every matching topic has. */
  int fixedLevels() {
    return levels.size() - (endsWithRest() ? 1 : 0);
  }

  /** Returns whether the filter names the namespace of Sparkplug B. */
  public boolean isSparkplug() {
    return levels.get(0).equals("spBv1.0");
  }

  /** Returns whether the filter has the form {@code spBv1.0/GROUP/+/NODE/#}. */
  boolean namesEdgeNodes() {
    return isSparkplug() && levels.size() == 5 && levels.get(2).equals(ONE) && endsWithRest();
  }

  boolean endsWithRest() {
    return levels.get(levels.size() - 1).equals(REST);
  }

  /** Returns whether the filter matches the levels of a topic. */
  public boolean matches(List<String> topic) {
    int fixed = fixedLevels();
    if (endsWithRest() ? topic.size() < fixed : topic.size() != fixed) {
      return false;
    }
    for (int i = 0; i < fixed; i++) {
      if (!levels.get(i).equals(ONE) && !levels.get(i).equals(topic.get(i))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether this filter matches every topic that the other one matches. */
  boolean covers(TopicFilter other) {
    return (endsWithRest() || !other.endsWithRest())
        && matches(other.levels.subList(0, other.fixedLevels()));
  }

  @Override
  public String toString() {
    return String.join("/", levels);
  }
}
