package io.sluice.common.problem;

/** Describes lengths of time in the texts of problems. */
public final class Durations {
  private Durations() {}

  /** Returns a text such as "3 hours", in the largest unit that fits twice. */
  public static String roughly(long ms) {
    long seconds = Math.round(Math.abs(ms / 1e3));
    if (seconds < 120) {
      return seconds == 1 ? "1 second" : seconds + " seconds";
    }
    long minutes = (seconds + 30) / 60;
    if (minutes < 120) {
      return minutes + " minutes";
    }
    long hours = (minutes + 30) / 60;
    if (hours < 48) {
      return hours + " hours";
    }
    long days = (hours + 12) / 24;
    return days < 730 ? days + " days" : (days + 182) / 365 + " years";
  }
}
