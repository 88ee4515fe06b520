package io.sluice.datanode.statement.schema;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import java.util.ArrayList;
import java.util.List;

/**
 * Validates paths of client calls and converts them to the schema's form, in which a node has
 * back-quotes only if it needs them.
 */
public final class LegalPath {
  private static final int SHOWN_CHARS_MAX = 200;

  /** Bounds the nodes of one parsed path. The limit for new series is much lower. */
  private static final int TEXT_CHARS_MAX = 1 << 19;

  private LegalPath() {}

  /**
   * A device or a whole series path: at least {@code root} and one node, no wildcards.
   *
   * @throws StatusException 509 when it is no path
   */
  public static String of(String text) throws StatusException {
    List<String> nodes = nodes(text);
    if (nodes.size() < 2) {
      throw illegal(text);
    }
    for (String node : nodes) {
      if (!isNode(node)) {
        throw illegal(text);
      }
    }
    return String.join(".", nodes);
  }

  /** One measurement: a plain node, or one in back-quotes. */
  public static String measurement(String text) throws StatusException {
    if (text == null || text.isEmpty()) {
      throw illegal(String.valueOf(text));
    }
    if (PathPattern.plain(text)) {
      return text;
    }
    List<String> nodes = splitOrRefuse(text);
    if (nodes.size() != 1 || !isNode(nodes.get(0))) {
      throw illegal(text);
    }
    return unquoted(nodes.get(0));
  }

  /**
   * A pattern below {@code root}; wildcards are allowed.
   *
   * @throws StatusException 509 also when a node lacks back-quotes: it would match nothing
   */
  public static PathPattern pattern(String text) throws StatusException {
    List<String> nodes = nodes(text);
    for (String node : nodes) {
      if (!isNode(node) && !isNode(node.replace('*', 'x'))) {
        throw illegal(text);
      }
    }
    return PathPattern.of(nodes);
  }

  /** Returns a {@link #pattern} for each text, in order. */
  public static List<PathPattern> patterns(List<String> texts) throws StatusException {
    List<PathPattern> patterns = new ArrayList<>();
    for (String text : texts) {
      patterns.add(pattern(text));
    }
    return patterns;
  }

  /** Like {@link #patterns}, with the meaning that they had at the IoTDB that has sent them. */
  public static List<PathPattern> iotdbPatterns(List<String> texts) throws StatusException {
    return patterns(texts).stream().map(PathPattern::skippingQuoted).distinct().toList();
  }

  private static List<String> nodes(String text) throws StatusException {
    List<String> nodes = new ArrayList<>();
    for (String node : splitOrRefuse(text)) {
      nodes.add(unquoted(node));
    }
    if (!nodes.get(0).equals("root")) {
      throw illegal(text);
    }
    return nodes;
  }

  private static List<String> splitOrRefuse(String text) throws StatusException {
    if (text == null) {
      throw illegal("null");
    }
    if (text.length() > TEXT_CHARS_MAX) {
      throw new StatusException(
          StatusCode.ILLEGAL_PATH,
          "A path has %d characters, and the limit is %d."
              .formatted(text.length(), TEXT_CHARS_MAX));
    }
    try {
      return PathPattern.split(text);
    } catch (IllegalArgumentException e) {
      throw illegal(text);
    }
  }

  private static boolean isNode(String node) {
    return PathPattern.plain(node) || quoted(node);
  }

  private static boolean quoted(String node) {
    return node.length() > 2 && node.startsWith("`") && node.endsWith("`");
  }

  private static String unquoted(String node) {
    if (quoted(node)) {
      String inner = node.substring(1, node.length() - 1);
      return PathPattern.plain(inner) ? inner : node;
    }
    return node;
  }

  private static StatusException illegal(String text) {
    String shown =
        text.length() <= SHOWN_CHARS_MAX ? text : text.substring(0, SHOWN_CHARS_MAX) + "...";
    return new StatusException(StatusCode.ILLEGAL_PATH, shown + " is not a legal path");
  }
}
