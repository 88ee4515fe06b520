package io.sluice.datanode.write.collision;

import io.sluice.common.value.Conversions;
import java.nio.charset.StandardCharsets;
import org.apache.tsfile.utils.Binary;

/** Compares the values of rows. */
final class Values {
  private Values() {}

  /** Stands for a long text that was sent to another node. */
  record TextHash(long hash) {}

  /** Returns a number that is equal for values that were sent alike. */
  static long hash(Object sent) {
    if (sent instanceof Double number) {
      return Double.doubleToLongBits(number);
    } else if (sent instanceof Long number) {
      return number;
    } else if (sent instanceof TextHash text) {
      return text.hash();
    }
    return sent instanceof Binary bytes
        ? Origin.hash(bytes.getValues())
        : Origin.hash(sent.toString());
  }

  /** Returns whether a value becomes {@code stored} in the type of its series. */
  static boolean isStoredAs(Object sent, Object stored) {
    if (sent instanceof TextHash text) {
      return text.hash() == hash(stored);
    } else if (sent.getClass() == stored.getClass()) {
      return sent.equals(stored);
    }
    String sentText = text(sent);
    String storedText = text(stored);
    if (stored instanceof Boolean flag) {
      return sentText.equalsIgnoreCase(storedText) || number(sentText) == (flag ? 1 : 0);
    } else if (sentText.equals(storedText)) {
      return true;
    }
    double number = number(sentText);
    if (stored instanceof Float narrow) {
      return (float) number == narrow;
    }
    // Larger integers can differ although they are the same DOUBLE.
    return number == number(storedText)
        && (stored instanceof Double || Math.abs(number) < Conversions.DOUBLE_EXACT_MAX);
  }

  private static String text(Object value) {
    return value instanceof Binary bytes
        ? bytes.getStringValue(StandardCharsets.UTF_8)
        : value.toString();
  }

  /** Returns NaN, which equals nothing, for a text that is no number. */
  private static double number(String text) {
    return Conversions.isNumber(text) ? Double.parseDouble(text) : Double.NaN;
  }
}
