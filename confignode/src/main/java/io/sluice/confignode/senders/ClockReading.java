package io.sluice.confignode.senders;

/**
 * One moment on both clocks of the leader. Time-outs use the monotonic clock, so that a jump of the
 * system clock cannot make a sender silent.
 */
record ClockReading(long monotonicMs, long epochMs) {
  ClockReading minus(long ms) {
    return new ClockReading(monotonicMs - ms, epochMs - ms);
  }
}
