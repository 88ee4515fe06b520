package io.sluice.datanode.lineprotocol;

import java.util.regex.Pattern;

/** The words that firmware prints in place of a number when a sensor has failed. */
public final class FailedReadings {
  /** Matches the spellings of C, Windows, Python and Arduino. */
  public static final Pattern WORD =
      Pattern.compile(
          "(?i)[+-]?(?:nan(?:\\(\\w{0,9}\\))?|inf(?:inity)?|ovf|1\\.#(?:ind|inf|qnan)0{0,9})");

  /** For the log. */
  public static final String NOTICE = "a failed reading such as nan was left out";

  private FailedReadings() {}
}
