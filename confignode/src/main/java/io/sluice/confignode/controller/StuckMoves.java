package io.sluice.confignode.controller;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.common.rpc.BalanceRow;
import io.sluice.confignode.core.metadata.ClusterImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Notices moves, splits and removals that make no progress, whatever the cause. One thread calls
 * {@link #check}.
 */
final class StuckMoves {
  static final long CHECK_MS = 15_000;
  static final long STAGNANT_MS_MAX = 180_000;

  private Map<List<?>, Progress> steps = Map.of();
  private volatile Optional<Finding> finding;

  /** The most that a step has copied, and when. A copy that starts again makes no progress. */
  private record Progress(long bytes, long atMs) {}

  /** Continues with what the previous leader has found, until a step advances. */
  StuckMoves(Optional<Finding> stored) {
    finding = stored;
  }

  Optional<Finding> finding() {
    return finding;
  }

  /** Returns whether the cluster has work that could be stuck. */
  static boolean isMoving(ClusterImage image) {
    return !image.databases().changes().isEmpty()
        || !image.balance().splits().isEmpty()
        || !image.balance().resizing().isEmpty()
        || !image.nodes().removing().isEmpty();
  }

  /** Takes the rows of SHOW BALANCER, or none unless the cluster {@link #isMoving}. */
  void check(List<BalanceRow> rows, long nowMs) {
    // The summary stands for work of which no step can begin.
    List<BalanceRow> begun = rows.stream().skip(1).filter(BalanceReport::isUnderWay).toList();
    long newAtMs = steps.isEmpty() && finding.isPresent() ? nowMs - STAGNANT_MS_MAX : nowMs;
    Map<List<?>, Progress> next = new HashMap<>();
    Optional<Finding> stuck = Optional.empty();
    for (BalanceRow row : begun.isEmpty() ? rows.stream().limit(1).toList() : begun) {
      List<?> key = List.of(row.getAction(), row.getRegions(), row.getFromNode(), row.getToNode());
      Progress before = steps.getOrDefault(key, new Progress(row.getCopiedBytes(), newAtMs));
      Progress progress =
          row.getCopiedBytes() > before.bytes()
              ? new Progress(row.getCopiedBytes(), nowMs)
              : before;
      next.put(key, progress);
      if (stuck.isEmpty() && nowMs - progress.atMs() >= STAGNANT_MS_MAX) {
        stuck = Optional.of(new Finding(ProblemCode.MOVE_STUCK, describe(row)));
      }
    }
    steps = next;
    finding = stuck;
  }

  private static String describe(BalanceRow row) {
    String step =
        row.getRegions().isEmpty()
            ? "a change of nodes or replicas"
            : "%s of region %d".formatted(row.getAction(), row.getRegions().get(0));
    return step + " makes no progress" + (row.isSetMessage() ? ": " + row.getMessage() : "");
  }
}
