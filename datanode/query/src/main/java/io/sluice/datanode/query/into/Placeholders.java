package io.sluice.datanode.query.into;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.sql.statement.SelectInto;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces placeholders in the names of targets by nodes of the source: {@code ::} for its
 * measurement, or for the rest of its device, and {@code ${i}} for its node number i, the root
 * being 0.
 */
public final class Placeholders {
  static final String COMBINED_NODE =
      "a placeholder cannot refer to a node that GROUP BY LEVEL combines";

  private static final String SAME = "::";
  private static final String LEVEL_BEGINS = "${";
  private static final Pattern LEVEL = Pattern.compile("\\$\\{([^}]*)}?");

  private Placeholders() {}

  /** Returns whether any of the nodes has a placeholder. */
  public static boolean in(List<String> nodes) {
    return nodes.stream().anyMatch(node -> node.equals(SAME) || node.contains(LEVEL_BEGINS));
  }

  static boolean isSame(String node) {
    return node.equals(SAME);
  }

  /**
   * Patterns of all possible targets; the rest of a source's device may have any number of nodes.
   */
  static List<PathPattern> patterns(SelectInto.Target target) {
    List<String> longer = new ArrayList<>();
    List<String> shorter = new ArrayList<>();
    for (String node : target.device()) {
      if (node.equals(SAME)) {
        longer.add("**");
      } else {
        longer.add(anyIfIn(node));
        shorter.add(anyIfIn(node));
      }
    }
    List<PathPattern> patterns = new ArrayList<>();
    for (List<String> device : new LinkedHashSet<>(List.of(longer, shorter))) {
      for (String measurement : target.measurements()) {
        List<String> nodes = new ArrayList<>(device);
        nodes.add(anyIfIn(measurement));
        patterns.add(PathPattern.of(nodes));
      }
    }
    return patterns;
  }

  private static String anyIfIn(String node) {
    return in(List.of(node)) ? "*" : node;
  }

  /**
   * @param template the target's device
   * @param source the source's device
   * @param path whose nodes the numbers refer to: the source's device or series
   */
  static List<String> device(List<String> template, List<String> source, List<String> path)
      throws StatusException {
    List<String> device = new ArrayList<>();
    for (int i = 0; i < template.size(); i++) {
      if (template.get(i).equals(SAME)) {
        device.addAll(source.subList(Math.min(i, source.size()), source.size()));
      } else {
        device.add(node(template.get(i), path));
      }
    }
    return device;
  }

  /**
   * @param path of the source
   * @param alias the column's name after AS; null for none
   */
  static String measurement(String template, List<String> path, String alias)
      throws StatusException {
    if (!template.equals(SAME)) {
      return node(template, path);
    }
    return alias == null ? path.get(path.size() - 1) : quoted(alias);
  }

  private static String node(String template, List<String> path) throws StatusException {
    if (!template.contains(LEVEL_BEGINS)) {
      return template;
    }
    Matcher levels = LEVEL.matcher(PathPattern.nameOf(template));
    StringBuilder node = new StringBuilder();
    while (levels.find()) {
      String source = path.get(level(levels, path));
      if (source.equals("*")) {
        throw new StatusException(StatusCode.SEMANTIC_ERROR, "SELECT INTO: " + COMBINED_NODE);
      }
      levels.appendReplacement(node, Matcher.quoteReplacement(PathPattern.nameOf(source)));
    }
    levels.appendTail(node);
    return quoted(node.toString());
  }

  /**
   * Returns a pattern without back-quotes for a node, given the leading nodes of the source's
   * pattern.
   */
  static String glob(String template, List<String> known) {
    return LEVEL
        .matcher(PathPattern.nameOf(template))
        .replaceAll(
            found -> {
              int level =
                  found.group(1).matches("[0-9]{1,4}")
                      ? Integer.parseInt(found.group(1))
                      : known.size();
              return Matcher.quoteReplacement(
                  level < known.size() ? PathPattern.nameOf(known.get(level)) : "*");
            })
        .replaceAll("\\*+", "*");
  }

  private static String quoted(String name) {
    return PathPattern.plain(name) ? name : "`" + name.replace("`", "``") + "`";
  }

  private static int level(Matcher found, List<String> path) throws StatusException {
    String digits = found.group(1);
    boolean number = found.group().endsWith("}") && digits.matches("[0-9]{1,4}");
    if (!number || Integer.parseInt(digits) >= path.size()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          "SELECT INTO: %s does not refer to a node of %s. Use ${0} to ${%d}."
              .formatted(found.group(), String.join(".", path), path.size() - 1));
    }
    return Integer.parseInt(digits);
  }
}
