package io.sluice.common.sync;

import io.sluice.common.path.PathPattern;
import java.util.ArrayList;
import java.util.List;

/**
 * The nodes that a pipe inserts after {@code root} in every path that it sends.
 *
 * @param nodes the nodes after {@code root}, with back-quotes only where they are required
 */
public record PathPrefix(List<String> nodes) {
  /** Leaves paths unchanged. */
  public static final PathPrefix NONE = new PathPrefix(List.of());

  /** The maximum length of a prefix, including {@code root}. */
  public static final int CHARS_MAX = 255;

  private static final String ROOT = "root";

  public PathPrefix {
    nodes = List.copyOf(nodes);
  }

  /**
   * Parses a prefix such as {@code root.site17}.
   *
   * @throws IllegalArgumentException with a message for the user if the prefix is illegal
   */
  public static PathPrefix parse(String text) {
    if (text.length() > CHARS_MAX) {
      throw illegal(text.substring(0, 40) + "...", "it has more than " + CHARS_MAX + " characters");
    }
    List<String> path;
    try {
      path = PathPattern.split(text);
    } catch (IllegalArgumentException e) {
      throw illegal(text, "it has an empty node or an unclosed back-quote");
    }
    if (!path.get(0).equals(ROOT)) {
      throw illegal(text, "it does not start with root");
    }
    if (path.size() == 1) {
      throw illegal(text, "it has no node after root");
    }
    List<String> nodes = new ArrayList<>();
    for (String node : path.subList(1, path.size())) {
      nodes.add(canonicalNode(text, node));
    }
    return new PathPrefix(nodes);
  }

  private static String canonicalNode(String text, String node) {
    if (node.length() > 2 && node.startsWith("`") && node.endsWith("`")) {
      String name = node.substring(1, node.length() - 1);
      if (name.replace("``", "").contains("`")) {
        throw illegal(text, "a back-quote inside the node " + node + " is not doubled");
      }
      return PathPattern.plain(name) ? name : node;
    }
    if (node.contains("*")) {
      throw illegal(text, "it contains a wildcard");
    }
    if (!PathPattern.plain(node)) {
      throw illegal(text, "the node " + node + " must be enclosed in back-quotes");
    }
    return node;
  }

  private static IllegalArgumentException illegal(String text, String cause) {
    return new IllegalArgumentException(
        "The prefix '"
            + text
            + "' is illegal because "
            + cause
            + ". Use a path such as 'root.site17'.");
  }

  /** Returns whether this prefix leaves paths unchanged. */
  public boolean isNone() {
    return nodes.isEmpty();
  }

  /** Returns the path that a database or device of the sender has at the receiver. */
  public String map(String senderPath) {
    return this + senderPath.substring(ROOT.length());
  }

  /** Reverses {@link #map}. A path that is not below this prefix is returned unchanged. */
  public String unmap(String receiverPath) {
    String prefix = toString();
    return receiverPath.startsWith(prefix + ".")
        ? ROOT + receiverPath.substring(prefix.length())
        : receiverPath;
  }

  /** Returns the prefix as a path, which is {@code root} for {@link #NONE}. */
  @Override
  public String toString() {
    return isNone() ? ROOT : ROOT + "." + String.join(".", nodes);
  }
}
