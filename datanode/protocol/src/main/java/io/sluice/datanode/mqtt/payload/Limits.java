package io.sluice.datanode.mqtt.payload;

/** Bounds what a message expands to. Every row repeats its path, which the message holds once. */
public final class Limits {
  public static final int PATH_CHARS_MAX = 512;
  private static final int ROWS_MAX = 50_000;

  private Limits() {}

  /** Returns a path, or a part of one, if it is short enough. */
  public static String checkPath(String path) throws MalformedPayloadException {
    if (path.length() > PATH_CHARS_MAX) {
      throw new MalformedPayloadException(
          path, "a path of at most " + PATH_CHARS_MAX + " characters", null);
    }
    return path;
  }

  static void checkRows(int rows) throws MalformedPayloadException {
    if (rows > ROWS_MAX) {
      throw new MalformedPayloadException(
          "the message has more than " + ROWS_MAX + " rows. Send smaller messages");
    }
  }
}
