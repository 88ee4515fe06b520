package io.sluice.datanode.mqtt.outage;

import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimePrecision;
import io.sluice.datanode.query.held.IntervalSample;
import java.time.Duration;

/**
 * Recognizes a noisy value that is sent on change, although it has looked periodic. A periodic
 * source repeats values, or at least does not pause while it stays connected.
 */
final class RestEvidence {
  private static final int RUN_MIN = 3;

  private int values;

  /** Whether the series has repeated a value, or has been recognized. */
  private boolean settled;

  private Object connection;
  private long arrivedAtMs;

  /** The values of one connection since its last pause. */
  private long runStart;

  private long runEnd;
  private long runIntervals;

  /** The usual interval before the pause that has preceded the latest value; otherwise 0. */
  private long beforePause;

  /**
   * Takes the next value, and returns true once, if the series has rested.
   *
   * @param from identifies the connection
   */
  boolean add(long time, boolean repeats, Object from, long nowMs, TimePrecision precision) {
    settled |= repeats;
    if (settled) {
      return false;
    }
    values = Math.min(values + 1, IntervalSample.POINTS_MIN + 1);
    long interval = time - runEnd;
    boolean continues = from.equals(connection) && interval > 0;
    // After a stall of the network or of the node, the waiting readings arrive at once.
    settled = continues && beforePause > 0 && interval >= beforePause / 2;
    long usual = continues && runIntervals >= RUN_MIN ? (runEnd - runStart) / runIntervals : 0;
    long silence = Math.min(interval, precision.fromMs(nowMs - arrivedAtMs));
    boolean paused = usual > 0 && silence > 2 * usual && silence > holdsFor(usual, precision);
    beforePause = paused && values > IntervalSample.POINTS_MIN ? usual : 0;
    if (continues && !paused) {
      runIntervals++;
    } else {
      runStart = time;
      runIntervals = 0;
    }
    runEnd = time;
    connection = from;
    arrivedAtMs = nowMs;
    return settled;
  }

  private static long holdsFor(long interval, TimePrecision precision) {
    return Sampling.sampled(Duration.ofMillis(precision.toMs(interval) + 1), Sampling.SetBy.MQTT)
        .ticksMax(precision);
  }
}
