package io.sluice.common.path;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.RandomAccess;
import java.util.regex.Pattern;

/**
 * A path or path pattern of the tree model, as nodes: {@code root.vehicle.*.s1}. A node {@code *}
 * matches exactly one node, {@code **} one or more; inside a node {@code *} matches any run of
 * characters of a name. A node that is not a plain identifier is kept with its back-quotes, so that
 * the text form splits back into the same nodes. Store and send patterns with {@link
 * StoredPatterns}. Immutable.
 */
public final class PathPattern {
  private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_$@#{}:\\-]+");

  /** In plain nodes besides letters and digits. */
  private static final String MARKS = "_$@#{}:-";

  private static final String ANY_NODES = "**";

  /** Matches every series. */
  public static final PathPattern ALL = parse("root.**");

  private final List<String> nodes;

  private final boolean skipsQuoted;

  private PathPattern(List<String> nodes, boolean skipsQuoted) {
    this.nodes = nodes;
    this.skipsQuoted = skipsQuoted && nodes.stream().anyMatch(PathPattern::isAnchored);
    if (this.nodes.isEmpty()) {
      throw new IllegalArgumentException("a path has at least one node");
    }
  }

  public static PathPattern of(List<String> nodes) {
    return new PathPattern(List.copyOf(nodes), false);
  }

  /**
   * Splits at dots outside back-quotes.
   *
   * @throws IllegalArgumentException when a node is empty or a back-quote is not closed
   */
  public static PathPattern parse(String text) {
    return of(split(text));
  }

  /** The nodes of {@code text}, back-quotes kept. See {@link #parse} for errors. */
  public static List<String> split(String text) {
    List<String> nodes = new ArrayList<>();
    int start = 0;
    boolean quoted = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '`') {
        quoted = !quoted;
      }
      if (c == '.' && !quoted) {
        nodes.add(text.substring(start, i));
        start = i + 1;
      }
    }
    nodes.add(text.substring(start));
    if (quoted || nodes.contains("")) {
      throw new IllegalArgumentException(text + " is not a legal path");
    }
    return nodes;
  }

  /** True for a node that needs no back-quotes. */
  public static boolean plain(String node) {
    // Called for each row's path, so the regular expression is left to nodes that are not ASCII.
    boolean number = true;
    for (int i = 0; i < node.length(); i++) {
      char c = node.charAt(i);
      if (c >= 0x80) {
        return PLAIN.matcher(node).matches();
      }
      boolean digit = c >= '0' && c <= '9';
      if (!digit && !(c >= 'a' && c <= 'z') && !(c >= 'A' && c <= 'Z') && MARKS.indexOf(c) < 0) {
        return false;
      }
      number &= digit;
    }
    return !number;
  }

  /** Returns the name that a node stands for, without its back-quotes. */
  public static String nameOf(String node) {
    boolean quoted = node.length() > 2 && node.startsWith("`") && node.endsWith("`");
    return quoted ? node.substring(1, node.length() - 1).replace("``", "`") : node;
  }

  public List<String> nodes() {
    return nodes;
  }

  /** Appends a node. The result shares the other nodes, so its size does not depend on them. */
  public PathPattern child(String node) {
    return new PathPattern(new Appended(nodes, node), skipsQuoted);
  }

  /** Replaces the last node, and shares the others. */
  public PathPattern sibling(String node) {
    return new PathPattern(new Appended(nodes.subList(0, nodes.size() - 1), node), skipsQuoted);
  }

  /** Returns the pattern of the first nodes. */
  public PathPattern prefix(int size) {
    return new PathPattern(nodes.subList(0, size), skipsQuoted);
  }

  /**
   * Returns this pattern with the meaning that it has in IoTDB, and had before version 0.7.0:
   * {@code pump*} and {@code *pump} match no name in back-quotes (ADR 134).
   */
  public PathPattern skippingQuoted() {
    return new PathPattern(nodes, true);
  }

  /** Returns whether this matches less than its text says; see {@link #skippingQuoted}. */
  public boolean skipsQuoted() {
    return skipsQuoted;
  }

  /** Returns whether a node has a wildcard, and fixes the start or the end of a name. */
  static boolean isAnchored(String node) {
    return wild(node) && !(node.startsWith("*") && node.endsWith("*"));
  }

  private static final class Appended extends AbstractList<String> implements RandomAccess {
    private final List<String> first;
    private final String last;

    Appended(List<String> first, String last) {
      this.first = first;
      this.last = last;
    }

    @Override
    public String get(int index) {
      return index == first.size() ? last : first.get(index);
    }

    @Override
    public int size() {
      return first.size() + 1;
    }
  }

  public String lastNode() {
    return nodes.get(nodes.size() - 1);
  }

  /** Returns whether the node at this position contains a wildcard. */
  public boolean isWildcard(int position) {
    return wild(nodes.get(position));
  }

  public boolean hasWildcard() {
    return nodes.stream().anyMatch(PathPattern::wild);
  }

  /** The nodes before the first one with a wildcard: every path that matches begins with them. */
  public List<String> fixedNodes() {
    return nodes.stream().takeWhile(node -> !wild(node)).toList();
  }

  private static boolean wild(String node) {
    return !node.startsWith("`") && node.indexOf('*') >= 0;
  }

  /** Whether this pattern matches the whole of {@code path}. */
  public boolean matches(List<String> path) {
    return matches(path, false);
  }

  /**
   * Compares the nodes of a path or of another pattern.
   *
   * @param mayBeQuoted whether the wildcards of {@code path} also stand for names in back-quotes
   */
  private boolean matches(List<String> path, boolean mayBeQuoted) {
    int at = 0;
    int from = 0;
    // After a mismatch, the last ** takes one more node. Earlier ones never need to.
    int retryAt = -1;
    int retryFrom = 0;
    while (from < path.size()) {
      String node = at < nodes.size() ? nodes.get(at) : null;
      if (ANY_NODES.equals(node)) {
        retryAt = ++at;
        retryFrom = ++from;
      } else if (node != null
          && !path.get(from).equals(ANY_NODES)
          && !(mayBeQuoted && skipsQuoted && isAnchored(node) && wild(path.get(from)))
          && nodeMatches(node, path.get(from))) {
        at++;
        from++;
      } else if (retryAt >= 0) {
        at = retryAt;
        from = ++retryFrom;
      } else {
        return false;
      }
    }
    return at == nodes.size();
  }

  /** Whether this pattern matches {@code path}, a text of nodes. */
  public boolean matches(String path) {
    return matches(split(path));
  }

  /** Whether this pattern matches every path that {@code other} matches; false when unsure. */
  public boolean includes(PathPattern other) {
    return matches(other.nodes, !other.skipsQuoted);
  }

  /** Whether some path could match both; true when unsure. */
  public boolean overlaps(PathPattern other) {
    // reached[i]: some path leads both to the current node here and to node i of the other.
    int count = other.nodes.size();
    boolean[] reached = new boolean[count + 1];
    reached[0] = true;
    for (String mine : nodes) {
      boolean[] next = new boolean[count + 1];
      for (int i = 0; i < count; i++) {
        String theirs = other.nodes.get(i);
        if (reached[i] && nodesOverlap(mine, other, theirs)) {
          next[i + 1] = true;
          next[i] |= theirs.equals(ANY_NODES);
          reached[i + 1] |= mine.equals(ANY_NODES);
        }
      }
      reached = next;
    }
    return reached[count];
  }

  private boolean nodesOverlap(String one, PathPattern pattern, String other) {
    if (!wild(one)) {
      return pattern.nodeMatches(other, one);
    }
    if (!wild(other)) {
      return nodeMatches(one, other);
    }
    String begin = one.substring(0, one.indexOf('*'));
    String otherBegin = other.substring(0, other.indexOf('*'));
    String end = one.substring(one.lastIndexOf('*') + 1);
    String otherEnd = other.substring(other.lastIndexOf('*') + 1);
    return (begin.startsWith(otherBegin) || otherBegin.startsWith(begin))
        && (end.endsWith(otherEnd) || otherEnd.endsWith(end));
  }

  /** Whether some path that starts with {@code prefix} (or is it) could match. */
  public boolean couldMatchBelow(List<String> prefix) {
    for (int i = 0; i < prefix.size(); i++) {
      if (i == nodes.size() || !nodeMatches(nodes.get(i), prefix.get(i))) {
        return false;
      }
      if (nodes.get(i).equals(ANY_NODES)) {
        break;
      }
    }
    return true;
  }

  private boolean nodeMatches(String pattern, String node) {
    if (pattern.equals("*") || pattern.equals(node)) {
      return true;
    }
    if (!wild(pattern) || (skipsQuoted && node.startsWith("`") && isAnchored(pattern))) {
      return false;
    }
    return globMatches(pattern, nameOf(node));
  }

  private static boolean globMatches(String glob, String text) {
    int star = glob.indexOf('*');
    if (!text.regionMatches(0, glob, 0, star)) {
      return false;
    }
    int from = star;
    for (int next = glob.indexOf('*', star + 1); next >= 0; next = glob.indexOf('*', star + 1)) {
      from = text.indexOf(glob.substring(star + 1, next), from);
      if (from < 0) {
        return false;
      }
      from += next - star - 1;
      star = next;
    }
    String end = glob.substring(star + 1);
    return text.length() - end.length() >= from && text.endsWith(end);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PathPattern that
        && skipsQuoted == that.skipsQuoted
        && nodes.equals(that.nodes);
  }

  @Override
  public int hashCode() {
    return nodes.hashCode();
  }

  @Override
  public String toString() {
    return String.join(".", nodes);
  }
}
