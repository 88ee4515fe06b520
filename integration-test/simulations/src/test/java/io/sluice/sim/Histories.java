package io.sluice.sim;

import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ForkJoinPool;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** Runs many histories of a simulation on all cores. */
public final class Histories {
  private Histories() {}

  /** Returns {@code count} consecutive seeds, and those of {@code regressions} not among them. */
  public static LongStream seeds(long first, long count, long... regressions) {
    return LongStream.concat(LongStream.range(first, first + count), LongStream.of(regressions))
        .distinct();
  }

  /**
   * Runs histories and returns the sum of their faults.
   *
   * @param property the system property that replays one seed
   * @throws AssertionError with the seeds that have failed
   */
  public static <F extends Enum<F>> Map<F, Long> run(
      LongStream seeds, String property, LongFunction<Map<F, Long>> history) {
    Map<F, Long> faults = new ConcurrentSkipListMap<>();
    NavigableMap<Long, Throwable> failures = new ConcurrentSkipListMap<>();
    long[] all = seeds.toArray();
    Runnable runAll =
        () ->
            LongStream.of(all)
                .parallel()
                .forEach(
                    seed -> {
                      try {
                        history
                            .apply(seed)
                            .forEach((fault, times) -> faults.merge(fault, times, Long::sum));
                      } catch (AssertionError | RuntimeException e) {
                        failures.put(seed, e);
                        System.out.println(
                            "seed " + seed + " has failed: " + e.toString().replace('\n', ' '));
                      }
                    });
    try (var cores = new ForkJoinPool()) {
      cores.submit(runAll).join();
    }
    System.out.println(all.length + " histories from seed " + all[0] + ", faults " + faults);
    if (!failures.isEmpty()) {
      throw new AssertionError(
          "seeds %s failed; -D%s=%d replays the first"
              .formatted(failures.keySet(), property, failures.firstKey()),
          failures.firstEntry().getValue());
    }
    return faults;
  }
}
