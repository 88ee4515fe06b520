package io.sluice.datanode.session;

import io.sluice.common.problem.ProblemCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Divides recent rejections into causes. A cause has one client and one status, and the devices
 * whose rejections began together. Not thread-safe.
 */
final class RejectionRuns {
  static final long STANDS_MS = 120_000;

  /**
   * Retried failures, typing errors and late rows are harmless unless they continue for this long.
   */
  static final long PERSISTENT_MS = 30_000;

  /** A rare sender that lacks a privilege has its earlier attempts counted for this long. */
  private static final long FORBIDDEN_MEMORY_MS = 2 * 3_600_000;

  private static final int PERSISTENT_WRITES_MIN = 5;
  private static final int RUNS_OF_TEXT_MAX = 3;
  private static final int TARGETS_MAX = 2_000;
  private static final int RUNS_MAX = 32;
  private static final int REPORTED_MAX = 5;

  /** The oldest first. */
  private final List<Run> runs = new ArrayList<>();

  /** When a rejection is a problem. */
  enum Kind {
    AT_ONCE(STANDS_MS),
    IF_PERSISTENT(STANDS_MS),

    /** A user who tries a statement once has lost nothing. */
    FORBIDDEN(FORBIDDEN_MEMORY_MS);

    private final long memoryMs;

    Kind(long memoryMs) {
      this.memoryMs = memoryMs;
    }
  }

  private static final class Run {
    final String text;
    final Kind kind;
    final int number;
    final long firstAtMs;

    /** Hashes, because a statement or a topic can be long. */
    final Set<Integer> targets = new HashSet<>();

    long lastAtMs;
    long count;

    Run(String text, Kind kind, int number, long nowMs) {
      this.text = text;
      this.kind = kind;
      this.number = number;
      this.firstAtMs = nowMs;
    }

    boolean isProblem(long nowMs) {
      return nowMs - lastAtMs < STANDS_MS
          && (kind == Kind.AT_ONCE
              || (count >= PERSISTENT_WRITES_MIN && lastAtMs - firstAtMs >= PERSISTENT_MS));
    }
  }

  /**
   * Records a rejection.
   *
   * @param text names the client and the status
   * @param target tells the devices of a client apart; may be null
   */
  void add(String text, Kind kind, String target, long nowMs) {
    runs.removeIf(run -> nowMs - run.lastAtMs >= run.kind.memoryMs);
    // The state of the cluster and a missing privilege affect all devices alike.
    int hash = kind == Kind.AT_ONCE ? Objects.hashCode(target) : 0;
    Run run = runOf(text, kind, hash, nowMs);
    if (run.targets.size() < TARGETS_MAX) {
      run.targets.add(hash);
    }
    run.lastAtMs = nowMs;
    run.count++;
  }

  private Run runOf(String text, Kind kind, int target, long nowMs) {
    Run newest = null;
    var numbers = new BitSet();
    for (Run run : runs) {
      if (run.text.equals(text) && run.kind == kind) {
        if (run.targets.contains(target)) {
          return run;
        }
        newest = run;
        numbers.set(run.number);
      }
    }
    if (newest != null
        && (nowMs - newest.firstAtMs < ProblemCode.WRITES_REJECTED.holdMs()
            || newest.targets.size() == TARGETS_MAX
            || numbers.cardinality() == RUNS_OF_TEXT_MAX)) {
      return newest;
    }
    if (runs.size() == RUNS_MAX) {
      runs.remove(
          runs.stream()
              .filter(run -> !run.isProblem(nowMs))
              .findFirst()
              .orElse(runs.get(RUNS_MAX - 1)));
    }
    var run = new Run(text, kind, numbers.nextClearBit(0), nowMs);
    runs.add(run);
    return run;
  }

  /** Returns one text for each cause that is a problem. Those texts do not change. */
  List<String> problems(long nowMs) {
    List<String> texts =
        runs.stream()
            .filter(run -> run.isProblem(nowMs))
            .map(
                run ->
                    run.number == 0
                        ? run.text
                        : "for further devices (%d), %s".formatted(run.number + 1, run.text))
            .distinct()
            .toList();
    return texts.size() <= REPORTED_MAX
        ? texts
        : Stream.concat(
                texts.stream().limit(REPORTED_MAX), Stream.of("further writes are rejected"))
            .toList();
  }
}
