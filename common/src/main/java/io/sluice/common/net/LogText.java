package io.sluice.common.net;

import java.util.regex.Pattern;

/** Prepares text that a client sent for the log. */
public final class LogText {
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

  private LogText() {}

  /** Truncates the text and replaces its control characters. Null becomes the empty text. */
  public static String sanitize(String text, int charsMax) {
    if (text == null) {
      return "";
    }
    String shortened = text.length() <= charsMax ? text : text.substring(0, charsMax) + "...";
    return CONTROL.matcher(shortened).replaceAll("?");
  }
}
