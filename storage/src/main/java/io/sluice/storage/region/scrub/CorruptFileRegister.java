package io.sluice.storage.region.scrub;

import io.sluice.storage.region.SealedFile;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiPredicate;

/**
 * The corrupt sealed files of a node, and suspect ones that have yet to be checked. Kept in memory
 * only: after a restart such a file is found again when it is read. Thread-safe.
 */
public final class CorruptFileRegister {
  /** The pause after a failed repair doubles, because a disk may have failed only briefly. */
  private static final long RETRY_MS_MIN = 2_000;

  private static final long RETRY_MS_MAX = 600_000;

  /** Further suspects are ignored: the next scrub finds them. */
  private static final int SUSPECTS_MAX = 1_000;

  private final Map<Path, Corrupt> corrupt = new HashMap<>();
  private final Deque<Path> suspects = new ArrayDeque<>();

  /**
   * @param why what is wrong with it
   * @param tryAtMs when its repair is tried next
   * @param nowhereElse whether the last attempt found that no other replica has it
   */
  public record Corrupt(
      UUID region,
      SealedFile file,
      String why,
      long foundAtMs,
      long tryAtMs,
      boolean nowhereElse) {}

  /** A reader found a file corrupt. */
  public synchronized void suspect(Path file) {
    if (!holds(file) && suspects.size() < SUSPECTS_MAX) {
      suspects.add(file);
    }
  }

  /** Takes the next suspect file, to be checked at once. */
  public synchronized Optional<Path> nextSuspect() {
    return Optional.ofNullable(suspects.poll());
  }

  /**
   * Adds a file that a check found corrupt. Its repair is due at once.
   *
   * @return whether it was not known to be corrupt
   */
  public synchronized boolean found(UUID region, SealedFile file, String why, long nowMs) {
    return corrupt.putIfAbsent(file.path(), new Corrupt(region, file, why, nowMs, nowMs, false))
        == null;
  }

  /** The corrupt file whose repair has been due for the longest time. */
  public synchronized Optional<Corrupt> due(long nowMs) {
    return corrupt.values().stream()
        .filter(one -> one.tryAtMs() <= nowMs)
        .min(Comparator.comparingLong(Corrupt::tryAtMs));
  }

  /** Time until the next repair is due, {@code Long.MAX_VALUE} when there is none. */
  public synchronized long dueInMs(long nowMs) {
    return corrupt.values().stream()
        .mapToLong(one -> Math.max(0, one.tryAtMs() - nowMs))
        .min()
        .orElse(suspects.isEmpty() ? Long.MAX_VALUE : 0);
  }

  /**
   * Schedules another attempt after a repair has failed.
   *
   * @param nowhereElse whether no other replica has it
   */
  public synchronized void tried(SealedFile file, long nowMs, boolean nowhereElse) {
    corrupt.computeIfPresent(
        file.path(),
        (path, one) -> {
          long pauseMs = Math.min(Math.max(RETRY_MS_MIN, nowMs - one.foundAtMs()), RETRY_MS_MAX);
          return new Corrupt(
              one.region(), one.file(), one.why(), one.foundAtMs(), nowMs + pauseMs, nowhereElse);
        });
  }

  /** A region's corrupt files that no other replica has, by ascending end. */
  public synchronized List<SealedFile> nowhereElse(UUID region) {
    return corrupt.values().stream()
        .filter(one -> one.region().equals(region) && one.nowhereElse())
        .map(Corrupt::file)
        .sorted(Comparator.comparingLong(SealedFile::end))
        .toList();
  }

  /** The file was removed or is intact. */
  public synchronized void gone(Path file) {
    corrupt.remove(file);
  }

  /** Forgets files that do not belong to a region any more. */
  public synchronized void keepOnly(BiPredicate<UUID, SealedFile> listed) {
    corrupt.values().removeIf(one -> !listed.test(one.region(), one.file()));
  }

  /** Whether a file is corrupt, so that it must not be copied or merged. */
  public synchronized boolean holds(Path file) {
    return corrupt.containsKey(file) || suspects.contains(file);
  }

  public synchronized List<Corrupt> all() {
    return List.copyOf(corrupt.values());
  }
}
