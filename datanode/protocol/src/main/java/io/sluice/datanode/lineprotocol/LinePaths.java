package io.sluice.datanode.lineprotocol;

import io.sluice.common.path.InvisibleCharacters;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.statement.schema.LegalPath;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * Maps the names of line protocol to paths: {@code root.database.measurement.key.value.field}, with
 * one key and value for each tag, sorted by key. Each name becomes exactly one node, so different
 * series of one database never share a path.
 */
public final class LinePaths {
  /** Every device repeats the prefix, so its length multiplies the memory that a text needs. */
  private static final int DATABASE_CHARS_MAX = 255;

  private LinePaths() {}

  /**
   * Returns the path below which the lines of a database or bucket are stored. A name that starts
   * with {@code root.} is that path itself.
   *
   * @throws StatusException 303 or 509 if the name is empty, too long or a malformed path
   */
  public static String prefix(String sent) throws StatusException {
    String database = sent.contains("`") ? sent : InvisibleCharacters.removeFrom(sent);
    if (database.isEmpty() || database.length() > DATABASE_CHARS_MAX) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          "The name of the database or bucket is missing or longer than "
              + DATABASE_CHARS_MAX
              + " characters.");
    }
    return database.startsWith("root.") ? LegalPath.of(database) : "root." + node(database);
  }

  /**
   * Returns the path of a retention policy below the path of its database; null for the default
   * policy.
   *
   * @throws StatusException 303 if the name is too long
   */
  public static String policy(String prefix, String policy) throws StatusException {
    if (policy.length() > DATABASE_CHARS_MAX) {
      throw new StatusException(
          StatusCode.ILLEGAL_PARAMETER,
          "The name of the retention policy is longer than " + DATABASE_CHARS_MAX + " characters.");
    }
    return isDefaultPolicy(policy) ? null : prefix + "." + node("rp:" + policy);
  }

  private static boolean isDefaultPolicy(String name) {
    return Set.of("", "autogen", "default").contains(InvisibleCharacters.removeFrom(name));
  }

  /** Removes the default policy from a bucket of the form {@code database/policy}. */
  public static String withoutDefaultPolicy(String bucket) {
    int slash = bucket.indexOf('/');
    return slash > 0 && isDefaultPolicy(bucket.substring(slash + 1))
        ? bucket.substring(0, slash)
        : bucket;
  }

  /** Returns the shortest name whose {@link #prefix} is the given path. */
  public static String database(String prefix) {
    List<String> nodes = PathPattern.split(prefix);
    String name = PathPattern.nameOf(nodes.get(nodes.size() - 1));
    return nodes.size() == 2 && !name.startsWith("root.") ? name : prefix;
  }

  /**
   * Returns a non-empty name as one node of a path, without invisible characters, and in backquotes
   * if it needs them.
   */
  public static String node(String sent) {
    String name = InvisibleCharacters.removeFrom(sent);
    return PathPattern.plain(name) ? name : "`" + name.replace("`", "``") + "`";
  }

  static String device(String prefix, String measurement, SortedMap<String, String> tags) {
    StringBuilder path = new StringBuilder(prefix).append('.').append(node(measurement));
    tags.forEach(
        (key, value) -> path.append('.').append(node(key)).append('.').append(node(value)));
    return path.toString();
  }
}
