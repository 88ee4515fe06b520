package io.sluice.confignode.core.problem;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.problem.Finding;
import io.sluice.common.problem.ProblemCode;
import io.sluice.confignode.core.metadata.Problem;
import io.sluice.confignode.core.metadata.ProblemMemo;
import io.sluice.confignode.core.metadata.Subject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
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

  private static final long REJECTION_LEAD_MS_MAX = 5_000;

  private static final int ROW_CHARS_MAX = 1_200;

  private static final long DETECTION_MS_MAX = 3_600_000;

  private final Map<String, Episode> episodes = new HashMap<>();
  private final Map<String, Episode> ended = new LastUsed<>(PROBLEMS_MAX);

  /** The present and the ended episodes by subject. Null until it is needed after an update. */
  private Map<String, List<Episode>> bySubject;

  private static final class Episode {
    Problem latest;

    /** For the history. The list of stopped devices shrinks as they return. */
    Problem fullest;

    boolean over;

    /** See {@link Survey.Timing}. */
    long pauseMs;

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
      fullest = problem.with(problem.finding().sanitized(), problem.sinceMs());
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

  /** Applies a survey, and returns the confirmed problems that have ended with it. */
  public List<ProblemMemo.Ended> update(Survey survey, long nowMs) {
    bySubject = null;
    List<ProblemMemo.Ended> over = new ArrayList<>();
    survey.found().forEach((key, problem) -> found(key, problem, nowMs, survey));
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
        episode.over = true;
        ended.put(entry.getKey(), episode);
        over.add(new ProblemMemo.Ended(episode.fullest, episode.goneEpochMs));
        all.remove();
      }
    }
    return over;
  }

  private void found(String key, Problem problem, long nowMs, Survey survey) {
    Episode episode = episodes.get(key);
    if (episode == null) {
      if (!survey.timingOf(key).mayBegin()
          || (episodes.size() >= PROBLEMS_MAX && problem.subject().kind() == Subject.Kind.EDGE)) {
        return;
      }
      episode = begin(problem, ended.get(key), nowMs);
      episode.detectionMs = Math.min(DETECTION_MS_MAX, survey.epochMs() - problem.sinceMs());
      episodes.put(key, episode);
    }
    episode.listed = true;
    episode.pauseMs = survey.timingOf(key).pauseMs();
    episode.latest = problem.with(problem.finding().sanitized(), episode.latest.sinceMs());
    if (episode.latest.finding().text().length() > episode.fullest.finding().text().length()) {
      episode.fullest = episode.latest;
    }
    if (episode.confirmed == null
        && nowMs - episode.changedAtMs >= problem.code().holdMs()
        && survey.epochMs() >= survey.timingOf(key).notBeforeMs()) {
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

  /** Returns the rows of SHOW PROBLEMS. The parts of a problem share one, the newest first. */
  public List<Problem> listed() {
    List<Problem> rows = new ArrayList<>();
    episodes.values().stream()
        .filter(episode -> episode.listed)
        .map(episode -> episode.latest)
        .sorted(Problem.MOST_SEVERE_FIRST)
        .forEachOrdered(
            problem -> {
              Problem last = rows.isEmpty() ? null : rows.get(rows.size() - 1);
              if (last != null
                  && last.code() == problem.code()
                  && last.subject().equals(problem.subject())) {
                var both =
                    new Finding(
                        last.code(), last.finding().text() + "; " + problem.finding().text());
                rows.set(
                    rows.size() - 1, last.with(both.sanitized(ROW_CHARS_MAX), problem.sinceMs()));
              } else {
                rows.add(problem);
              }
            });
    return rows;
  }

  /** Returns the listed problems that share a row. */
  public Stream<Problem> partsOf(Problem row) {
    return ofSubject(row)
        .filter(episode -> episode.listed && episode.latest.code() == row.code())
        .map(episode -> episode.latest);
  }

  /** Returns the problems that are listed, or have not stayed away for long enough to end. */
  public List<Problem> present() {
    return episodes.values().stream().map(episode -> episode.latest).toList();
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
   * gets as long to disappear as it took to be found, and a rare device gets two of its pauses.
   */
  Stream<Problem> causesOf(Problem symptom, long nowMs) {
    Episode effect = episodes.get(symptom.key());
    long endedAfterMs =
        Math.max(effect.changedAtMs, nowMs - Math.max(effect.detectionMs, 2 * effect.pauseMs));
    Set<ProblemCode> codes = symptom.code().causes();
    return codes.isEmpty()
        ? Stream.empty()
        : ofSubject(symptom)
            .filter(cause -> !cause.over || cause.changedAtMs > endedAfterMs)
            .map(cause -> cause.latest)
            .filter(cause -> codes.contains(cause.code()))
            .filter(cause -> isInTime(cause, symptom, effect.pauseMs));
  }

  /** A rejection concerns only some devices, so it must begin with their next write. */
  private static boolean isInTime(Problem cause, Problem symptom, long pauseMs) {
    long afterMs = cause.sinceMs() - symptom.sinceMs();
    return (cause.code() == ProblemCode.WRITES_REJECTED && !symptom.part().isEmpty())
        ? (afterMs >= -REJECTION_LEAD_MS_MAX && afterMs <= pauseMs + CAUSE_LEAD_MS_MAX)
        : afterMs >= -CAUSE_LEAD_MS_MAX;
  }

  /**
   * Returns the problems of which a listed one says nothing new. When a site stops, its rare
   * devices are missed long after the others.
   */
  Stream<Problem> restatedBy(Problem problem) {
    return problem.code() != ProblemCode.DATA_STOPPED
        ? Stream.empty()
        : ofSubject(problem)
            .filter(other -> !other.over)
            .map(other -> other.latest)
            .filter(other -> other.code() == ProblemCode.DEVICE_STOPPED)
            .filter(other -> other.sinceMs() == problem.sinceMs());
  }

  private Stream<Episode> ofSubject(Problem problem) {
    if (bySubject == null) {
      bySubject =
          Stream.concat(episodes.values().stream(), ended.values().stream())
              .collect(Collectors.groupingBy(episode -> episode.latest.subject().key()));
    }
    return bySubject.getOrDefault(problem.subject().key(), List.of()).stream();
  }
}
