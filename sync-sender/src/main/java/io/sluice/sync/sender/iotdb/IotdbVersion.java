package io.sluice.sync.sender.iotdb;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tsfile.enums.TSDataType;

/** The version of an IoTDB server, which decides what it can receive. */
record IotdbVersion(String text, int major, int minor, int patch) {
  private static final Pattern NUMBERS =
      Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})[\\w.-]{0,32}");

  /** Parses a text such as {@code 2.0.1-beta}. Any other text gives an unsupported version. */
  static IotdbVersion parse(String text) {
    Matcher numbers = NUMBERS.matcher(text);
    return numbers.matches()
        ? new IotdbVersion(
            text,
            Integer.parseInt(numbers.group(1)),
            Integer.parseInt(numbers.group(2)),
            Integer.parseInt(numbers.group(3)))
        : new IotdbVersion("of an unknown version", 0, 0, 0);
  }

  boolean isSupported() {
    return major >= 2 || (major == 1 && minor >= 3);
  }

  boolean acceptsCompression() {
    return isAtLeast133();
  }

  boolean has(TSDataType type) {
    return switch (type) {
      case STRING, BLOB, DATE, TIMESTAMP -> isAtLeast133();
      default -> true;
    };
  }

  private boolean isAtLeast133() {
    return major >= 2 || minor > 3 || patch >= 3;
  }
}
