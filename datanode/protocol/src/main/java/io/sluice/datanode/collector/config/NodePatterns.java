package io.sluice.datanode.collector.config;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Selects variables by their browse paths, such as {@code Objects/Press/**}. A search descends one
 * name at a time, so that it browses only the branches that can match.
 *
 * @param included the levels that each pattern has yet to match, with their escapes
 */
public record NodePatterns(Set<List<String>> included, Set<List<String>> excluded) {
  public static final String ROOT = "Objects";

  private static final String ANY_LEVELS = "**";
  private static final Set<List<String>> ALL = Set.of(List.of(), List.of(ANY_LEVELS));
  private static final Pattern SPECIAL = Pattern.compile("[\\\\/,*#]");

  private static final Pattern ESCAPED = Pattern.compile("\\\\(.)");

  /** Parses one pattern. Throws IllegalArgumentException. */
  static List<String> levels(String text) {
    List<String> levels = split(text, '/');
    if (levels.size() < 2 || !levels.get(0).equals(ROOT) || levels.contains("")) {
      throw new IllegalArgumentException(
          "'%s' is not a browse path such as Objects/Press/**, or a node ID such as ns=3;i=1001. Write \\, for a comma within one"
              .formatted(text));
    }
    return List.copyOf(levels.subList(1, levels.size()));
  }

  static List<String> split(String text, char separator) {
    List<String> parts = new ArrayList<>();
    int from = 0;
    for (int i = 0; i < text.length(); i += text.charAt(i) == '\\' ? 2 : 1) {
      if (text.charAt(i) == separator) {
        parts.add(text.substring(from, i));
        from = i + 1;
      }
    }
    parts.add(text.substring(from));
    return parts;
  }

  /** Returns a browse name as a level of a pattern or a path. */
  public static String escape(String name) {
    return SPECIAL.matcher(name).replaceAll("\\\\$0");
  }

  static String unescape(String text) {
    return ESCAPED.matcher(text).replaceAll("$1");
  }

  /** Also includes this node and everything below it. */
  public NodePatterns includingAll() {
    return new NodePatterns(ALL, excluded);
  }

  public NodePatterns excludingAll() {
    return new NodePatterns(included, ALL);
  }

  public NodePatterns withoutExclusions() {
    return excluded.isEmpty() ? this : new NodePatterns(included, Set.of());
  }

  /** Returns the text of a whole pattern. */
  public static String text(List<String> levels) {
    return ROOT + "/" + String.join("/", levels);
  }

  /** Returns whether this is the end of a selected path. */
  public boolean selects() {
    return included.contains(List.of()) && !excluded.contains(List.of());
  }

  /** Returns whether a whole path is selected. */
  public boolean selects(String path) {
    NodePatterns rest = this;
    List<String> levels = split(path, '/');
    for (String level : levels.subList(1, levels.size())) {
      rest = rest.below(level);
    }
    return rest.selects();
  }

  /** Returns whether a longer path can be selected. */
  public boolean continues() {
    return included.stream().anyMatch(levels -> !levels.isEmpty())
        && !excluded.contains(List.of(ANY_LEVELS));
  }

  /** Returns the patterns that remain below an {@linkplain #escape escaped} name. */
  public NodePatterns below(String level) {
    var rest = new NodePatterns(advance(included, level), advance(excluded, level));
    return rest.equals(this) ? this : rest;
  }

  private static Set<List<String>> advance(Set<List<String>> patterns, String name) {
    Set<List<String>> rests = new HashSet<>();
    for (List<String> levels : patterns) {
      if (!levels.isEmpty() && matches(levels.get(0), name)) {
        rests.add(levels.subList(1, levels.size()));
        if (levels.get(0).equals(ANY_LEVELS)) {
          rests.add(levels);
        }
      }
    }
    return Set.copyOf(rests);
  }

  private static boolean matches(String level, String name) {
    List<String> parts = level.indexOf('*') < 0 ? List.of(level) : split(level, '*');
    if (parts.size() == 1) {
      return level.equals(name);
    }
    int at = name.startsWith(parts.get(0)) ? parts.get(0).length() : -1;
    for (int i = 1; i < parts.size() - 1 && at >= 0; i++) {
      at = name.indexOf(parts.get(i), at);
      at += at < 0 ? 0 : parts.get(i).length();
    }
    String last = parts.get(parts.size() - 1);
    return at >= 0 && name.length() - last.length() >= at && name.endsWith(last);
  }
}
