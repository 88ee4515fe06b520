package io.sluice.storage.region.image;

/** The limits on the path of a series that a client creates. Existing series are exempt. */
final class PathLimits {
  /** Both admit every series key that line protocol accepts. */
  static final int LEVELS_MAX = 2_500;

  static final int CHARS_MAX = 16_384;

  private static final int SHOWN_CHARS = 60;

  private PathLimits() {}

  /** Describes the limit that a path exceeds; null if there is none. */
  static String violation(String device, String measurement) {
    long chars = device.length() + 1L + measurement.length();
    boolean fits = chars <= 2 * LEVELS_MAX || (chars <= CHARS_MAX && levels(device) < LEVELS_MAX);
    return fits
        ? null
        : "Cannot create the series %s... because its path has more than %d levels or %d characters."
            .formatted(
                (device + "." + measurement).substring(0, SHOWN_CHARS), LEVELS_MAX, CHARS_MAX);
  }

  private static int levels(String device) {
    int levels = 1;
    boolean quoted = false;
    for (int i = 0; i < device.length(); i++) {
      quoted ^= device.charAt(i) == '`';
      levels += !quoted && device.charAt(i) == '.' ? 1 : 0;
    }
    return levels;
  }
}
