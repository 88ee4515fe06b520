package io.sluice.sim;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The simulated clock, the random source, and the queue of events.
 *
 * @param <F> the faults, which are counted
 */
public final class SimWorld<F extends Enum<F>> {
  public final long seed;
  public final Random random;
  public final Map<F, Long> faults;

  /** Whether to print the events, to examine a single seed. */
  private final boolean traced;

  /** The rate of faults in this history, which is nearly zero in some. */
  private final double intensity;

  /** Whether faults have ended. */
  public boolean calm;

  private final PriorityQueue<Due> queue =
      new PriorityQueue<>(Comparator.comparingLong(Due::atMs).thenComparingLong(Due::number));
  private long nowMs;
  private long number;

  private record Due(long atMs, long number, Runnable what) {}

  public SimWorld(Class<F> kinds, long seed, boolean traced) {
    this.faults = new EnumMap<>(kinds);
    this.random = new Random(seed);
    this.seed = seed;
    this.traced = traced;
    this.intensity = 0.1 + random.nextDouble();
  }

  public void trace(Supplier<String> what) {
    if (traced) {
      System.out.printf("%7d %s%n", nowMs, what.get());
    }
  }

  public long nowMs() {
    return nowMs;
  }

  public void after(long delayMs, Runnable what) {
    queue.add(new Due(nowMs + delayMs, number++, what));
  }

  /**
   * Runs events until a time. May be called from within an event, which then waits while others
   * run.
   */
  public void runUntil(long untilMs) {
    runUntil(() -> false, untilMs);
  }

  /** Runs events until a condition holds or a time is reached, and returns the condition. */
  public boolean runUntil(BooleanSupplier done, long untilMs) {
    while (!done.getAsBoolean()) {
      if (queue.isEmpty() || queue.peek().atMs() > untilMs) {
        nowMs = Math.max(nowMs, untilMs);
        return done.getAsBoolean();
      }
      Due due = queue.remove();
      nowMs = Math.max(nowMs, due.atMs());
      due.what().run();
    }
    return true;
  }

  public long between(long from, long to) {
    return from + (long) (random.nextDouble() * (to - from));
  }

  /** Decides whether a fault happens now, and counts it. */
  public boolean strikes(F fault, double probability) {
    boolean strikes = !calm && random.nextDouble() < intensity * probability;
    if (strikes) {
      count(fault);
    }
    return strikes;
  }

  public void count(F fault) {
    faults.merge(fault, 1L, Long::sum);
    trace(fault::toString);
  }
}
