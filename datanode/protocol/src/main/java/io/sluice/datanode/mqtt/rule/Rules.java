package io.sluice.datanode.mqtt.rule;

import io.sluice.common.config.SettingsException;
import java.util.List;

/** The rules of one file, in their order, and those of a receiver that precede them. */
public record Rules(List<Rule> list, Overrides overrides) {
  private static final Overrides NO_OVERRIDES = (topic, payload, own) -> own;

  /** The rules of a node without a rules file. */
  public static final Rules NONE = new Rules(List.of(), NO_OVERRIDES);

  /** Replaces the rule that the file has for a message. */
  @FunctionalInterface
  public interface Overrides {
    /** Returns the rule that applies. */
    Rule choose(String topic, byte[] payload, Rule own);
  }

  /**
   * Reads the text of a rules file.
   *
   * @throws SettingsException with the line and the cause of every mistake
   */
  public static Rules parse(String text) throws SettingsException {
    return new Rules(RulesParser.parse(text), NO_OVERRIDES);
  }

  /** Returns the rule for the messages of a topic whose payloads name no path. */
  public Rule match(String topic) {
    return match(topic, new byte[0]);
  }

  /** Returns the rule for a message, or else {@link Rule#DEFAULT}. */
  public Rule match(String topic, byte[] payload) {
    return overrides.choose(topic, payload, first(topic));
  }

  private Rule first(String topic) {
    if (!list.isEmpty()) {
      List<String> levels = TopicFilter.split(topic);
      for (Rule rule : list) {
        if (rule.filter().matches(levels)) {
          return rule;
        }
      }
    }
    return Rule.DEFAULT;
  }
}
