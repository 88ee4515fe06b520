package io.sluice.datanode.problem;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Predicts when a resource runs out. A single large use predicts nothing, and a short trend
 * predicts only the near future.
 */
final class Forecast {
  private static final long SAMPLE_MS = 60_000;

  /** The lengths of the trends, in samples. */
  private static final List<Integer> TRENDS = List.of(3, 30, 180, 1_440);

  /** The resource must have shrunk in each of this many parts of a trend. */
  private static final int PARTS = 3;

  /** A trend is extended to this many times its length, but by a week at most. */
  private static final int REACH = 20;

  private static final long REACH_MS_MAX = 7 * 86_400_000L;

  /** The newest first. */
  private final List<Long> samples = new ArrayList<>();

  private long dueAtMs = Long.MIN_VALUE;
  private OptionalLong leftMs = OptionalLong.empty();

  /** Continues from the result of {@link #state}, or starts without samples if it is empty. */
  Forecast(List<Long> state) {
    if (!state.isEmpty()) {
      leftMs = state.get(0) < 0 ? OptionalLong.empty() : OptionalLong.of(state.get(0));
      samples.addAll(state.subList(1, state.size()));
    }
  }

  List<Long> state() {
    return Stream.concat(Stream.of(leftMs.orElse(-1)), samples.stream()).toList();
  }

  boolean warns() {
    return leftMs.isPresent();
  }

  /**
   * Takes what is left, and returns the time until nothing is, if that is foreseeable. Call it
   * several times a minute.
   */
  OptionalLong update(long left, long nowMs) {
    if (dueAtMs == Long.MIN_VALUE && !samples.isEmpty()) {
      dueAtMs = nowMs + SAMPLE_MS;
    } else if (nowMs >= dueAtMs) {
      dueAtMs = nowMs + SAMPLE_MS;
      samples.add(0, left);
      samples
          .subList(Math.min(samples.size(), Collections.max(TRENDS) + 1), samples.size())
          .clear();
      leftMs =
          TRENDS.stream()
              .filter(length -> length < samples.size())
              .flatMapToLong(length -> extend(length).stream())
              .min();
    }
    return leftMs;
  }

  private OptionalLong extend(int length) {
    int part = length / PARTS;
    long leastUse =
        IntStream.range(0, PARTS)
            .mapToLong(i -> samples.get((i + 1) * part) - samples.get(i * part))
            .min()
            .orElseThrow();
    double ms =
        (double) Math.max(0, samples.get(0)) / (double) leastUse * (double) (part * SAMPLE_MS);
    // A warning that stands is not withdrawn for a small change of the rate.
    long reachMs =
        Math.min(REACH_MS_MAX, SAMPLE_MS * REACH * length) * (leftMs.isPresent() ? 2 : 1);
    return leastUse > 0 && ms <= reachMs ? OptionalLong.of((long) ms) : OptionalLong.empty();
  }
}
