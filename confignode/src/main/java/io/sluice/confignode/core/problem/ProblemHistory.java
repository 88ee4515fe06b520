package io.sluice.confignode.core.problem;

import io.sluice.confignode.core.metadata.ProblemMemo;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The latest problems that have ended. Not thread-safe. */
public final class ProblemHistory {
  static final int ENTRIES_MAX = 5_000;

  /** Keeps one subject that fails again and again from displacing all others. */
  static final int OF_SUBJECT_MAX = 200;

  /** The oldest first. */
  private final Set<ProblemMemo.Ended> entries = new LinkedHashSet<>();

  private final Map<String, Deque<ProblemMemo.Ended>> bySubject = new HashMap<>();

  public ProblemHistory(Collection<ProblemMemo.Ended> stored) {
    stored.stream().sorted(Comparator.comparingLong(ProblemMemo.Ended::endedMs)).forEach(this::add);
  }

  public void add(ProblemMemo.Ended ended) {
    if (!entries.add(ended)) {
      return;
    }
    Deque<ProblemMemo.Ended> own =
        bySubject.computeIfAbsent(ended.problem().subject().key(), absent -> new ArrayDeque<>());
    own.add(ended);
    if (own.size() > OF_SUBJECT_MAX) {
      entries.remove(own.remove());
    } else if (entries.size() > ENTRIES_MAX) {
      String subject = entries.iterator().next().problem().subject().key();
      entries.remove(bySubject.get(subject).remove());
      bySubject.computeIfPresent(subject, (key, left) -> left.isEmpty() ? null : left);
    }
  }

  /** Returns the entries, the latest end first. */
  public List<ProblemMemo.Ended> entries() {
    return entries.stream()
        .sorted(Comparator.comparingLong(ProblemMemo.Ended::endedMs).reversed())
        .toList();
  }
}
