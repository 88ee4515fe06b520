package io.sluice.confignode.core.problem;

import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Subject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Notices that one database of a sender has stopped while the points of others still arrive. */
public final class DatabaseFlows {
  private static final int DATABASES_MAX = 8;

  private final Map<String, Watched> byName = new TreeMap<>();

  /** Whether points have arrived since the latest verdicts. */
  private boolean arrived;

  private static final class Watched {
    final DataFlow flow = new DataFlow();
    Optional<ProblemMemo.Flow> verdict = Optional.empty();
    long lastDataMs = Long.MAX_VALUE;
  }

  public void restore(ProblemMemo.Flow stored) {
    var database = new Watched();
    database.flow.restore(stored);
    database.verdict = Optional.of(stored);
    byName.put(stored.database(), database);
  }

  /** See {@link DataFlow#contact}. */
  public void contact(DataFlow.Phase phase, long nowMs, long gapMsMax) {
    byName.values().forEach(database -> database.flow.contact(phase, null, nowMs, gapMsMax));
  }

  public void pointsArrived(String name, long epochMs) {
    arrived = true;
    if (byName.containsKey(name) || byName.size() < DATABASES_MAX) {
      Watched database = byName.computeIfAbsent(name, absent -> new Watched());
      database.flow.pointsArrived();
      database.lastDataMs = epochMs;
    }
  }

  /** Forgets all databases, because the pipe may no longer select them. */
  public void clear() {
    byName.clear();
  }

  /** Adds the problem, and returns what the next leader needs. */
  public List<ProblemMemo.Flow> survey(
      Survey survey, Subject edge, String sender, long pauseMsMax) {
    if (arrived) {
      byName.forEach(
          (name, database) ->
              database.verdict = Optional.of(database.flow.judge(sender, name, pauseMsMax)));
      arrived = false;
    }
    List<ProblemMemo.Flow> verdicts =
        byName.values().stream().flatMap(database -> database.verdict.stream()).toList();
    List<String> stopped =
        verdicts.stream()
            .filter(ProblemMemo.Flow::stopped)
            .map(ProblemMemo.Flow::database)
            .toList();
    if (!stopped.isEmpty()) {
      survey.add(
          edge,
          new Finding(
              ProblemCode.DATABASE_STOPPED,
              "the points of %s have stopped arriving, while others continued"
                  .formatted(String.join(", ", stopped))),
          byName.get(stopped.get(0)).lastDataMs);
    }
    return verdicts;
  }
}
