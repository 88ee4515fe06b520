package io.sluice.sql.statement;

/**
 * The clause HOLD: each value lasts until the next point of its series.
 *
 * @param ticksMax how long a value lasts at most, or {@link #UNLIMITED}
 * @param now the start of the statement, after which nothing is known
 */
public record Hold(long ticksMax, long now) {
  public static final long UNLIMITED = Long.MAX_VALUE;
}
