package io.sluice.datanode.mqtt.rule;

import io.sluice.common.config.SettingsException;
import java.util.List;

/** The rules of one file, in their order. */
public record Rules(List<Rule> list) {
  /** The rules of a node without a rules file. */
  public static final Rules NONE = new Rules(List.of());

  /**
   * Reads the text of a rules file.
   *
   * @throws SettingsException with the line and the cause of every mistake
   */
  public static Rules parse(String text) throws SettingsException {
    return new Rules(RulesParser.parse(text));
  }

  /** Returns the first rule whose filter matches a topic, or else {@link Rule#DEFAULT}. */
  public Rule match(String topic) {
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
