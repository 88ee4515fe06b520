package io.sluice.datanode.write.collision;

import java.nio.charset.StandardCharsets;

/**
 * What tells a row from others that get the same device and timestamp, apart from its own time.
 *
 * @param arrival whether the node has chosen the timestamp
 * @param spelling a {@link #hash} of the names that the path omits or shortens; 0 if there are none
 * @param topic a {@link #hash} of the names from which the path was made; 0 if the sender has named
 *     the path
 * @param distinct whether it is another reading than the earlier rows of its message, as an element
 *     of an array is, and not their correction
 */
public record Origin(boolean arrival, long spelling, long topic, boolean distinct) {
  /** The origin of a row whose sender has named its path and its time. */
  public static final Origin NAMED = new Origin(false, 0, 0, false);

  /** The origin of a row whose sender has named only its path. */
  public static final Origin UNTIMED = new Origin(true, 0, 0, false);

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
