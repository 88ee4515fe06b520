package io.sluice.common.path;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text in which a pattern is stored, or sent to another node (ADR 134). A text that an earlier
 * version has written keeps its meaning: {@code pump*} skips names in back-quotes. The pattern that
 * matches them is written as {@code pump***}, which an earlier version reads as {@code pump*}.
 */
public final class StoredPatterns {
  /** Quoted text, or a node of a pattern or of a list of patterns. */
  private static final Pattern NODE = Pattern.compile("`[^`]*+`|[^`.,\\s]++");

  private StoredPatterns() {}

  /** Returns the stored nodes of a pattern. */
  public static List<String> nodesOf(PathPattern pattern) {
    return mapAnchored(
        pattern.nodes(),
        pattern.skipsQuoted() ? node -> node.replaceAll("\\*{3,}", "*") : StoredPatterns::marked);
  }

  /** Reverses {@link #nodesOf}. */
  public static PathPattern ofNodes(List<String> stored) {
    List<String> nodes = mapAnchored(stored, StoredPatterns::unmarked);
    PathPattern pattern = PathPattern.of(nodes);
    return nodes.equals(stored) ? pattern.skippingQuoted() : pattern;
  }

  /** Returns the stored text of a pattern. */
  public static String write(PathPattern pattern) {
    return String.join(".", nodesOf(pattern));
  }

  /** Returns the stored text of each pattern. */
  public static List<String> write(List<PathPattern> patterns) {
    return patterns.stream().map(StoredPatterns::write).toList();
  }

  /** Reads a stored text. See {@link PathPattern#parse} for errors. */
  public static PathPattern read(String stored) {
    return ofNodes(PathPattern.split(stored));
  }

  /** Reads each stored text. */
  public static List<PathPattern> read(List<String> stored) {
    return stored.stream().map(StoredPatterns::read).toList();
  }

  /** Gives their stored meaning to patterns that were parsed from stored texts. */
  public static List<PathPattern> interpret(List<PathPattern> parsed) {
    return parsed.stream().map(pattern -> ofNodes(pattern.nodes())).toList();
  }

  /** Returns texts with which an earlier version matches at least what the patterns match. */
  public static List<String> writeWidened(List<PathPattern> patterns) {
    return patterns.stream()
        .map(
            pattern ->
                pattern.skipsQuoted()
                    ? write(pattern)
                    : replaceAnchored(pattern.toString(), node -> "*" + node + "*"))
        .toList();
  }

  /** Returns the stored form of a pattern, or of a list of patterns, that a user has written. */
  public static String mark(String text) {
    return replaceAnchored(text, StoredPatterns::marked);
  }

  /** Returns what the user has written; reverses {@link #mark}. */
  public static String unmark(String stored) {
    return replaceAnchored(stored, StoredPatterns::unmarked);
  }

  private static String marked(String node) {
    return node.replaceFirst("\\*", "***");
  }

  private static String unmarked(String node) {
    return node.replaceFirst("\\*{3}", "*");
  }

  private static List<String> mapAnchored(List<String> nodes, UnaryOperator<String> change) {
    return nodes.stream()
        .map(node -> PathPattern.isAnchored(node) ? change.apply(node) : node)
        .toList();
  }

  private static String replaceAnchored(String text, UnaryOperator<String> change) {
    if (text.indexOf('*') < 0) {
      return text;
    }
    return NODE.matcher(text)
        .replaceAll(
            found -> {
              String node = found.group();
              return Matcher.quoteReplacement(
                  PathPattern.isAnchored(node) ? change.apply(node) : node);
            });
  }
}
