package io.sluice.maintenance.repository.core;

import java.util.Comparator;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an immutable object. No two runs write the same name.
 *
 * @param id of a chunk, the first half of its keyed hash; of an index, the number of its backup, or
 *     0 if that is pending, and for a patch or a part of a recorded listing
 * @param suffix of a chunk, the second half; of an index, a random number
 * @param run the run that has written the object
 * @param bytes the length of the object, so that a listing reveals a truncation
 */
public record ObjectName(Kind kind, long id, long suffix, long run, int bytes)
    implements Comparable<ObjectName> {
  /** Precedes the names of all objects. */
  public static final ObjectName FIRST =
      new ObjectName(Kind.CHUNK, Long.MIN_VALUE, Long.MIN_VALUE, 0, 0);

  public static final String CHUNKS = "chunks/";
  public static final String INDEXES = "indexes/";

  private static final Pattern TEXT =
      Pattern.compile(
          "(?:chunks/../([0-9a-f]{16})|indexes/(\\d{1,9})-)([0-9a-f]{16})\\.(\\d{1,18})\\.(\\d{1,9})");
  private static final Comparator<ObjectName> ORDER =
      Comparator.comparing(ObjectName::kind)
          .thenComparingLong(ObjectName::id)
          .thenComparingLong(ObjectName::suffix)
          .thenComparingLong(ObjectName::run)
          .thenComparingInt(ObjectName::bytes);

  /** What an object holds. */
  public enum Kind {
    CHUNK,
    INDEX
  }

  /** Returns nothing for any text that {@link #toString} does not produce. */
  public static Optional<ObjectName> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    boolean chunk = parts.group(1) != null;
    return Optional.of(
            new ObjectName(
                chunk ? Kind.CHUNK : Kind.INDEX,
                chunk
                    ? HexFormat.fromHexDigitsToLong(parts.group(1))
                    : Long.parseLong(parts.group(2)),
                HexFormat.fromHexDigitsToLong(parts.group(3)),
                Long.parseLong(parts.group(4)),
                Integer.parseInt(parts.group(5))))
        .filter(name -> name.toString().equals(text));
  }

  /** Returns the name under which a run stores the same content. */
  public ObjectName writtenBy(long writer, int lengthBytes) {
    return new ObjectName(kind, id, suffix, writer, lengthBytes);
  }

  /** Returns the name of the other copy of an index. */
  public ObjectName otherCopy() {
    return new ObjectName(kind, id, suffix ^ 1, run, bytes);
  }

  /** Returns the name of the patch of an index, without a run and a length. */
  public ObjectName patch() {
    return new ObjectName(kind, 0, suffix ^ 2, 0, 0);
  }

  boolean hasContentOf(ObjectName other) {
    return kind == other.kind && id == other.id && suffix == other.suffix;
  }

  @Override
  public int compareTo(ObjectName other) {
    return ORDER.compare(this, other);
  }

  /** Returns the beginning that the names of all objects with this content share. */
  public String stem() {
    String digits = HexFormat.of().toHexDigits(id);
    return (kind == Kind.CHUNK
            ? CHUNKS + digits.substring(0, 2) + "/" + digits
            : INDEXES + id + "-")
        + HexFormat.of().toHexDigits(suffix);
  }

  @Override
  public String toString() {
    return stem() + "." + run + "." + bytes;
  }
}
