package io.sluice.sql.statement;

/**
 * A length of time: calendar months, which differ in length, and ticks of the cluster's precision
 * on top.
 *
 * @param months a year is twelve
 */
public record CalendarDuration(int months, long ticks) {
  public boolean positive() {
    return months > 0 || ticks > 0;
  }
}
