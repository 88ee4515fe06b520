package io.sluice.sync.receiver.core;

import io.sluice.common.collect.LastUsed;
import io.sluice.common.sync.Source;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Remembers who fed each source before its present sender, so that an original can take its source
 * back from a copy that arrived while it was idle or offline (ADR 53). Thread-safe.
 */
public final class FormerSenders {
  private static final int SOURCES_MAX = 10_000;
  private static final int PER_SOURCE_MAX = 4;

  /** The earliest sender first. */
  private final Map<Source, List<Claimant>> bySource = new LastUsed<>(SOURCES_MAX);

  /** Records that a sender no longer feeds the source. */
  public synchronized void add(Source source, Claimant former) {
    List<Claimant> senders = bySource.computeIfAbsent(source, key -> new ArrayList<>());
    if (senders.size() == PER_SOURCE_MAX) {
      senders.remove(0);
    }
    senders.add(former);
  }

  /** Whether {@code claimant} fed the source before {@code present} did. */
  public synchronized boolean precedes(Source source, Claimant claimant, Claimant present) {
    return claimant.epochs().outlives(present.epochs(), claimant.reach())
        || bySource.getOrDefault(source, List.of()).stream()
            .anyMatch(former -> claimant.isSuccessorOf(former, present));
  }

  /** Records that a sender has taken its source back, and forgets those that came after it. */
  public synchronized void returned(Source source, Claimant claimant) {
    bySource
        .computeIfAbsent(source, key -> new ArrayList<>())
        .removeIf(former -> !claimant.continues(former));
    add(source, claimant);
  }

  /**
   * Whether {@code claimant} lacks entries that the present sender had when it returned. The
   * checkpoint shows that only after these entries have been sent.
   */
  public synchronized boolean contradicts(Source source, Claimant claimant, Claimant present) {
    return bySource.getOrDefault(source, List.of()).stream()
        .anyMatch(seen -> seen.epochs().equals(present.epochs()) && !claimant.continues(seen));
  }
}
