package io.sluice.sync.sender.budget;

import io.sluice.common.config.ByteBudget;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.concurrent.TimeUnit;

/**
 * The bytes that a sink has transferred in a day and in that day's month. Both are kept, so that a
 * change of the budget's period keeps the count.
 *
 * <p>A clock that shows an earlier period renews nothing. The later date may have been the wrong
 * one, however, so the clock is believed again after the node has run with it for a whole period.
 *
 * @param day the latest date that the clock has shown
 * @param behindMs how long the node has run while the clock showed an earlier period
 */
record BudgetUsage(LocalDate day, long dayBytes, long monthBytes, long behindMs) {
  static final BudgetUsage NONE = new BudgetUsage(LocalDate.EPOCH, 0, 0, 0);

  /**
   * Returns the usage when the clock shows {@code today}, after the node has run for another {@code
   * elapsedMs}.
   */
  BudgetUsage on(LocalDate today, ByteBudget.Period period, long elapsedMs) {
    if (isBehind(today, period)) {
      return behindMs + elapsedMs >= lengthMs(period)
          ? new BudgetUsage(today, 0, 0, 0)
          : new BudgetUsage(day, dayBytes, monthBytes, behindMs + elapsedMs);
    }
    if (!today.isAfter(day)) {
      return new BudgetUsage(day, dayBytes, monthBytes, 0);
    }
    boolean sameMonth = today.withDayOfMonth(1).equals(day.withDayOfMonth(1));
    return new BudgetUsage(today, 0, sameMonth ? monthBytes : 0, 0);
  }

  BudgetUsage plus(long bytes) {
    return new BudgetUsage(
        day, Math.max(0, dayBytes + bytes), Math.max(0, monthBytes + bytes), behindMs);
  }

  long bytes(ByteBudget.Period period) {
    return period == ByteBudget.Period.DAY ? dayBytes : monthBytes;
  }

  /** Returns the time on the node's clock at which the count returns to 0. */
  long renewsAtMs(long nowMs, ZoneId zone, ByteBudget.Period period) {
    long nextMs = period.nextFirstDay(day).atStartOfDay(zone).toInstant().toEpochMilli();
    return isBehind(dateAt(nowMs, zone), period)
        ? Math.min(nextMs, nowMs + lengthMs(period) - behindMs)
        : nextMs;
  }

  static LocalDate dateAt(long timeMs, ZoneId zone) {
    return LocalDate.ofInstant(Instant.ofEpochMilli(timeMs), zone);
  }

  private boolean isBehind(LocalDate today, ByteBudget.Period period) {
    return today.isBefore(period.firstDay(day));
  }

  private static long lengthMs(ByteBudget.Period period) {
    return TimeUnit.DAYS.toMillis(period == ByteBudget.Period.DAY ? 1 : 31);
  }
}
