package io.sluice.tools.storm.model;

import java.util.SplittableRandom;
import org.apache.tsfile.enums.TSDataType;

/**
 * The values that one write gives to one series, as a function of the timestamp.
 *
 * @param origin names the write in messages, such as "step 17"
 * @param salt makes the values differ from those of other writes and series
 * @param type null for {@link #NONE} and {@link #DELETED}
 * @param textLength the number of characters of a TEXT value
 */
public record WriteVersion(String origin, int salt, TSDataType type, int textLength) {
  /** No point. At the edge, the series may not even exist. */
  static final WriteVersion NONE = new WriteVersion("none", 0, null, 0);

  /** No point at the edge, because of a deletion that the edge can send to the cloud. */
  static final WriteVersion DELETED = new WriteVersion("deleted", 0, null, 0);

  /** Includes characters of two and three bytes in UTF-8; none needs an escape in SQL. */
  private static final String ALPHABET =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789 ,;()-é水";

  /** Booleans change rarely, so that two versions are equal or different over long runs. */
  private static final int BOOLEAN_RUN_MS = 64;

  boolean hasValues() {
    return type != null;
  }

  /** Returns the value as the client library's Java type (a String for TEXT); null for no point. */
  public Object valueAt(long timeMs) {
    if (type == null) {
      return null;
    }
    return switch (type) {
      case BOOLEAN -> random(timeMs / BOOLEAN_RUN_MS).nextBoolean();
      case INT32 -> random(timeMs).nextInt();
      case INT64 -> random(timeMs).nextLong();
      case FLOAT -> (float) random(timeMs).nextDouble(1, 1_000);
      case DOUBLE -> random(timeMs).nextDouble(1, 1_000);
      case TEXT -> text(random(timeMs));
      default -> throw new IllegalStateException("the model has no values of type " + type);
    };
  }

  private SplittableRandom random(long position) {
    return new SplittableRandom(((long) salt << Integer.SIZE) + position);
  }

  private String text(SplittableRandom random) {
    StringBuilder text = new StringBuilder(textLength);
    for (int i = 0; i < textLength; i++) {
      text.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
    }
    return text.toString();
  }
}
