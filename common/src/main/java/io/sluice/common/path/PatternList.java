package io.sluice.common.path;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Parses a comma-separated list of series patterns in the value of an attribute. */
public final class PatternList {
  /** Every DataNode stores the patterns. */
  private static final int CHARS_MAX = 10_000;

  private PatternList() {}

  /**
   * Splits at the commas outside back-quotes.
   *
   * @throws IllegalArgumentException if the list is too long
   */
  public static List<String> split(String list, int patternsMax) {
    List<String> texts = new ArrayList<>();
    boolean quoted = false;
    int start = 0;
    for (int at = 0; at <= list.length(); at++) {
      if (at == list.length() || (list.charAt(at) == ',' && !quoted)) {
        if (texts.size() == patternsMax || at > CHARS_MAX) {
          throw new IllegalArgumentException(
              "it has more than "
                  + patternsMax
                  + " paths or "
                  + CHARS_MAX
                  + " characters. Use wildcards");
        }
        texts.add(list.substring(start, at).strip());
        start = at + 1;
      } else if (list.charAt(at) == '`') {
        quoted = !quoted;
      }
    }
    return texts;
  }

  /**
   * Parses one pattern, and removes unnecessary back-quotes.
   *
   * @throws IllegalArgumentException if it is malformed or cannot match a series
   */
  public static PathPattern pattern(String text) {
    List<String> nodes = new ArrayList<>();
    for (String node : PathPattern.split(text)) {
      boolean quoted = node.length() > 2 && node.startsWith("`") && node.endsWith("`");
      String name = quoted ? node.substring(1, node.length() - 1) : node;
      if (!quoted && !PathPattern.plain(name.replace('*', '_'))) {
        throw new IllegalArgumentException("the node " + node + " must be enclosed in back-quotes");
      }
      nodes.add(PathPattern.plain(name) ? name : node);
    }
    if (!nodes.get(0).equals("root") || (nodes.size() < 3 && !text.equals("root.**"))) {
      throw new IllegalArgumentException(
          text + " cannot match a series. Use a path such as root.plant.**");
    }
    return PathPattern.of(nodes);
  }

  /** Returns the text that {@link #split} and {@link #pattern} read as these patterns. */
  public static String join(List<PathPattern> patterns) {
    return patterns.stream().map(PathPattern::toString).collect(Collectors.joining(", "));
  }
}
