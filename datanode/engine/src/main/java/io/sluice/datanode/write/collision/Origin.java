package io.sluice.datanode.write.collision;

import java.nio.charset.StandardCharsets;

/**
 * What tells a row from others that get the same device and timestamp, apart from its own time.
 *
 * @param spelling a {@link #hash} of the names that the path omits or shortens; 0 if there are none
 * @param topic a {@link #hash} of the names from which the path was made; 0 if the sender has named
 *     the path
 * @param distinct whether it is another reading than the earlier rows of its message, as an element
 *     of an array is, and not their correction
 */
public record Origin(Place place, long spelling, long topic, boolean distinct) {
  /** The origin of a row whose sender has named its path and its time. */
  public static final Origin NAMED = new Origin(Place.NAMED, 0, 0, false);

  /** The origin of a row whose sender has named only its path. */
  public static final Origin UNTIMED = new Origin(Place.ARRIVAL, 0, 0, false);

  /** How a row has got its series and its timestamp. */
  public enum Place {
    /** Its sender has named them. */
    NAMED,
    /** Its path omits a tag, so a stored point of its time can be another reading. */
    SHARED,
    /** It has the time of its arrival, and moves if that is taken. */
    ARRIVAL,
    /** The node has chosen among several times, so the row must not replace another value. */
    CHOSEN
  }

  boolean arrival() {
    return place == Place.ARRIVAL;
  }

  /** Returns an odd number, and so never 0. */
  public static long hash(String text) {
    return hash(text.getBytes(StandardCharsets.UTF_8));
  }

  static long hash(byte[] bytes) {
    long hash = bytes.length;
    for (byte next : bytes) {
      hash = (hash + next) * 0x9E3779B97F4A7C15L;
      hash ^= hash >>> 32;
    }
    return hash | 1;
  }
}
