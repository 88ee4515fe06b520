package io.sluice.datanode.collector.config;

import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The texts of node IDs. A server knows a namespace by an index, as in {@code ns=2;i=7}, which can
 * change. The <em>portable</em> form {@code nsu=URI;i=7} has its URI instead.
 */
public final class NodeIds {
  private static final Pattern START = Pattern.compile("(?i)(nsu?|[isgb])=.*", Pattern.DOTALL);
  private static final Pattern ID =
      Pattern.compile("(?i)(?:ns=(\\d{1,5});|nsu=([^;]+);)? ?([isgb])=(.+)", Pattern.DOTALL);
  private static final Pattern GUID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
  private static final Pattern NAME = Pattern.compile("(?:\"[^\"]*+\"|[^.])++");
  private static final int INDEX_MAX = 65_535;

  private NodeIds() {}

  static boolean isMeant(String text) {
    return START.matcher(text).matches();
  }

  /** Returns an ID as a server's session writes it. Throws IllegalArgumentException. */
  static String parse(String text) {
    Matcher parts = ID.matcher(text);
    try {
      if (parts.matches() && index(parts) <= INDEX_MAX) {
        String kind = parts.group(3).toLowerCase(Locale.ROOT);
        String identifier = kind + "=" + identifier(kind, parts.group(4));
        return parts.group(2) == null
            ? withIndex(index(parts), identifier)
            : "nsu=" + parts.group(2) + ";" + identifier;
      }
    } catch (IllegalArgumentException e) {
      throw malformed(text, e);
    }
    throw malformed(text, null);
  }

  private static String identifier(String kind, String text) {
    return switch (kind) {
      case "i" -> Integer.toUnsignedString(Integer.parseUnsignedInt(text));
      case "b" -> Base64.getEncoder().encodeToString(Base64.getDecoder().decode(text));
      case "g" -> UUID.fromString(GUID.matcher(text).matches() ? text : "").toString();
      default -> text;
    };
  }

  private static IllegalArgumentException malformed(String text, Throwable cause) {
    return new IllegalArgumentException(
        "'%s' is not a node ID such as ns=3;i=1001 or nsu=urn:press;s=Force".formatted(text),
        cause);
  }

  private static int index(Matcher parts) {
    return parts.group(1) == null ? 0 : Integer.parseInt(parts.group(1));
  }

  private static String withIndex(int index, String identifier) {
    return index == 0 ? identifier : "ns=" + index + ";" + identifier;
  }

  /** Returns the portable form, or the same text if the server has no such index. */
  public static String portable(String id, List<String> namespaces) {
    Matcher parts = ID.matcher(id);
    return parts.matches() && index(parts) > 0 && index(parts) < namespaces.size()
        ? "nsu="
            + namespaces.get(index(parts)).replace(";", "%3B")
            + ";"
            + id.substring(parts.start(3))
        : id;
  }

  /** Returns the form with an index, if the server has the namespace. */
  public static Optional<String> local(String id, List<String> namespaces) {
    Matcher parts = ID.matcher(id);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int index =
        parts.group(2) == null
            ? index(parts)
            : namespaces.indexOf(parts.group(2).replace("%3B", ";"));
    return index >= 0 && index < namespaces.size()
        ? Optional.of(withIndex(index, id.substring(parts.start(3))))
        : Optional.empty();
  }

  /** Returns the names in a string ID such as {@code "DB1"."Force"}, and none for another kind. */
  static List<String> names(String id) {
    Matcher parts = ID.matcher(id);
    return parts.matches() && parts.group(3).equals("s")
        ? NAME.matcher(parts.group(4))
            .results()
            .map(name -> name.group().replace("\"", ""))
            .filter(name -> !name.isEmpty())
            .toList()
        : List.of();
  }
}
