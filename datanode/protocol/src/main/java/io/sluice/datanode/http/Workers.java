package io.sluice.datanode.http;

import io.sluice.common.thread.Backoff;
import io.sluice.common.thread.Lane;
import io.sluice.common.time.MonotonicClock;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs handlers, in one lane for each {@link Workload}. Thread-safe. */
final class Workers {
  private final Map<Workload, Lane> lanes = new EnumMap<>(Workload.class);

  Workers() {
    for (Workload workload : Workload.values()) {
      String name = "http-" + workload.name().toLowerCase(Locale.ROOT);
      lanes.put(workload, Lane.of(name, workload.runningMax, workload.waitingMax));
    }
  }

  /** Runs a handler, or throws an error with status 503 if too many of its kind wait. */
  void execute(Workload workload, Runnable handler) throws HttpException {
    if (!lanes.get(workload).offer(handler)) {
      throw HttpException.overloaded(
          "Too many requests of this kind wait for the %d that can run at once. Retry later."
              .formatted(workload.runningMax));
    }
  }

  /** Discards the waiting handlers, and interrupts those that still run after the given time. */
  void stop(int waitSeconds, MonotonicClock clock) {
    lanes.values().forEach(Lane::discardWaiting);
    Backoff deadline = Backoff.deadline(clock, TimeUnit.SECONDS.toMillis(waitSeconds));
    lanes.values().forEach(lane -> lane.stop(deadline.leftMs()));
  }
}
