package io.sluice.confignode.core.problem;

import io.sluice.common.collect.LastUsed;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.Subject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Follows problems through time. A problem is <em>listed</em> while the surveys find it. It is
 * <em>confirmed</em> from the end of its code's hold time until it has stayed away for a while.
 * Webhooks learn only of confirmed problems, so that neither a short fault nor a short recovery
 * causes a message.
 */
public final class ProblemTracker {
  /** Limits the memory that edges can take. */
  static final int PROBLEMS_MAX = 30_000;

  static final long RECOVERY_MS = 30_000;

  /** A problem that returns within this time is a relapse. */
  private static final long RELAPSE_MS_MAX = 900_000;

  /** After this many relapses, a recovery must last twice as long as the previous one. */
  private static final int RELAPSES_MAX = 2;

  /** A cause that is this much older than a symptom has stood without causing it. */
  private static final long CAUSE_LEAD_MS_MAX = 120_000;

  private static final long DETECTION_MS_MAX = 3_600_000;

  private final Map<String, Episode> episodes = new HashMap<>();
  private final Map<String, Episode> ended = new LastUsed<>(PROBLEMS_MAX);

  private static final class Episode {
    Problem latest;

    /** Null until then. It is stored, so it does not follow later changes of the text. */
    Problem confirmed;

    boolean listed = true;

    /** When {@link #listed} last changed. */
    long changedAtMs;

    /** The time from its beginning until a survey found it. */
    long detectionMs;

    long goneEpochMs;
    long recoveryMs = RECOVERY_MS;
    int relapses;

    Episode(Problem problem, long nowMs) {
      latest = problem;
      changedAtMs = nowMs;
    }
  }

  /** Continues with the problems that the previous leader has confirmed. */
  public ProblemTracker(Collection<Problem> stored, long nowMs) {
    for (Problem problem : stored) {
      var episode = new Episode(problem, nowMs);
      episode.confirmed = problem;
      episodes.put(problem.key(), episode);
    }
  }

  public void update(Survey survey, long nowMs) {
    survey.found().forEach((key, problem) -> found(key, problem, nowMs, survey.epochMs()));
    for (var all = episodes.entrySet().iterator(); all.hasNext(); ) {
      Map.Entry<String, Episode> entry = all.next();
      Episode episode = entry.getValue();
      if (survey.found().containsKey(entry.getKey())) {
        continue;
      }
      if (episode.confirmed == null) {
        all.remove();
      } else if (episode.listed && !survey.isUnknown(episode.latest)) {
        episode.listed = false;
        episode.changedAtMs = nowMs;
        episode.goneEpochMs = survey.epochMs();
      } else if (!episode.listed && nowMs - episode.changedAtMs >= episode.recoveryMs) {
        ended.put(entry.getKey(), episode);
        all.remove();
      }
    }
  }

  private void found(String key, Problem problem, long nowMs, long epochMs) {
    Episode episode = episodes.get(key);
    if (episode == null) {
      if (episodes.size() >= PROBLEMS_MAX && problem.subject().kind() == Subject.Kind.EDGE) {
        return;
      }
      episode = begin(problem, ended.get(key), nowMs);
      episode.detectionMs = Math.min(DETECTION_MS_MAX, epochMs - problem.sinceMs());
      episodes.put(key, episode);
    }
    episode.listed = true;
    episode.latest =
        new Problem(problem.subject(), problem.finding().sanitized(), episode.latest.sinceMs());
    if (episode.confirmed == null && nowMs - episode.changedAtMs >= problem.code().holdMs()) {
      episode.confirmed = episode.latest;
    }
  }

  private static Episode begin(Problem problem, Episode previous, long nowMs) {
    var episode = new Episode(problem, nowMs);
    if (previous != null && nowMs - previous.changedAtMs <= RELAPSE_MS_MAX) {
      episode.relapses = previous.relapses + 1;
      if (episode.relapses >= RELAPSES_MAX) {
        episode.recoveryMs = 2 * (nowMs - previous.changedAtMs);
      }
    }
    return episode;
  }

  /** Returns the rows of SHOW PROBLEMS. */
  public List<Problem> listed() {
    return episodes.values().stream()
        .filter(episode -> episode.listed)
        .map(episode -> episode.latest)
        .sorted(Problem.MOST_SEVERE_FIRST)
        .toList();
  }

  /** Returns what the next leader needs. */
  public List<Problem> confirmed() {
    return episodes.values().stream()
        .map(episode -> episode.confirmed)
        .filter(Objects::nonNull)
        .toList();
  }

  /** Returns the problems that are both listed and confirmed. */
  List<Problem> acute() {
    return episodes.values().stream()
        .filter(episode -> episode.listed && episode.confirmed != null)
        .map(episode -> episode.latest)
        .toList();
  }

  /** Returns when a problem was last listed, or 0 while it is confirmed. */
  long endedMs(String key, long ifForgotten) {
    Episode episode = episodes.get(key);
    if (episode != null && episode.confirmed != null) {
      return 0;
    }
    Episode last = ended.get(key);
    return last == null ? ifForgotten : last.goneEpochMs;
  }

  /**
   * Returns the problems that probably cause a listed one. After a cause has ended, the symptom
   * gets as long to disappear as it took to be found.
   */
  Stream<Problem> causesOf(Problem symptom, long nowMs) {
    Episode effect = episodes.get(symptom.key());
    long endedAfterMs = Math.max(effect.changedAtMs, nowMs - effect.detectionMs);
    return symptom.code().causes().stream()
        .map(code -> Problem.key(symptom.subject(), code))
        .flatMap(
            key ->
                Stream.concat(
                    Stream.ofNullable(episodes.get(key)),
                    Stream.ofNullable(ended.get(key))
                        .filter(cause -> cause.changedAtMs > endedAfterMs)))
        .map(episode -> episode.latest)
        .filter(cause -> cause.sinceMs() >= symptom.sinceMs() - CAUSE_LEAD_MS_MAX);
  }
}
