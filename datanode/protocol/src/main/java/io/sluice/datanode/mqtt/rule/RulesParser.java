package io.sluice.datanode.mqtt.rule;

import io.sluice.common.config.SettingsException;
import io.sluice.common.net.LogText;
import io.sluice.common.path.InvisibleCharacters;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Splits a rules file into sections, and collects the mistakes of all its lines. */
final class RulesParser {
  private static final int MISTAKES_MAX = 10;
  private static final int MISTAKE_CHARS_MAX = 400;
  private static final Pattern TRAILING_COMMENT = Pattern.compile("\\h#");

  private final List<Rule> rules = new ArrayList<>();
  private final List<String> mistakes = new ArrayList<>();
  private boolean inRule;

  /** Null before the first topic filter and after an invalid one. */
  private RuleBuilder rule;

  private RulesParser() {}

  static List<Rule> parse(String text) throws SettingsException {
    RulesParser parser = new RulesParser();
    List<String> lines = text.lines().map(InvisibleCharacters::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      try {
        parser.read(lines.get(i), i + 1);
      } catch (IllegalArgumentException e) {
        parser.report(i + 1, e);
      }
    }
    parser.endRule();
    if (!parser.mistakes.isEmpty()) {
      throw new SettingsException(String.join("; ", parser.mistakes), null);
    }
    return List.copyOf(parser.rules);
  }

  private void read(String line, int number) {
    if (line.isEmpty() || line.startsWith("#")) {
      return;
    }
    int equals = line.indexOf('=');
    if (line.startsWith("[")) {
      endRule();
      inRule = true;
      rule = new RuleBuilder(filter(line), number);
    } else if (equals < 1) {
      throw new IllegalArgumentException("expected [topic filter], name = value, or # comment");
    } else if (!inRule) {
      throw new IllegalArgumentException("a setting must follow a topic filter such as [plant/#]");
    } else if (TRAILING_COMMENT.matcher(line).find()) {
      throw new IllegalArgumentException("a comment must be on a line of its own");
    } else if (rule != null) {
      rule.set(
          InvisibleCharacters.strip(line.substring(0, equals)),
          InvisibleCharacters.strip(line.substring(equals + 1)));
    }
  }

  private TopicFilter filter(String line) {
    if (!line.endsWith("]")) {
      throw new IllegalArgumentException("the line of a topic filter must end with ]");
    }
    TopicFilter filter =
        TopicFilter.parse(InvisibleCharacters.strip(line.substring(1, line.length() - 1)));
    if (filter.levels().get(0).equals("$share")) {
      throw new IllegalArgumentException(
          "omit $share and the group, because they are not part of a message's topic");
    }
    for (Rule earlier : rules) {
      if (earlier.filter().covers(filter)) {
        throw new IllegalArgumentException(
            "[%s] would never apply, because [%s] in line %d matches first. Reorder or merge the two rules"
                .formatted(filter, earlier.filter(), earlier.line()));
      }
    }
    return filter;
  }

  private void endRule() {
    if (rule != null) {
      rules.add(rule.build());
      rule = null;
    }
  }

  private void report(int number, IllegalArgumentException mistake) {
    if (mistakes.size() < MISTAKES_MAX) {
      mistakes.add(
          "line " + number + ": " + LogText.sanitize(mistake.getMessage(), MISTAKE_CHARS_MAX));
    }
  }
}
