package io.sluice.datanode.replication.core;

import io.sluice.common.time.RetryDelay;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The state of every region of one shared log, on one replica. Not thread-safe.
 *
 * <pre>
 * unused           BEGIN                          → open
 * open             an entry cannot be applied     → behind
 * behind           it has read what it missed     → open
 * (at the start)   its directory is damaged       → failed
 * (exists)         LEAVE                          → accepts no later entry
 * any              END                            → ended, for good
 * </pre>
 *
 * <p>Unused, ended and the other states together are replicated: they follow from the log alone,
 * and a replica that skips entries copies them. Behind and failed are the local reasons why a
 * region that exists does not serve. The other regions of the log continue in both cases.
 */
public final class RegionLives {
  private static final long NONE = Long.MAX_VALUE;
  private static final RetryDelay PAUSE = new RetryDelay(500, 4_000);

  /** After so many attempts to open a region, another replica should replace this one. */
  private static final int ATTEMPTS_BEFORE_LOST = 3;

  /** Unused regions have no element. */
  private final Map<UUID, State> states = new HashMap<>();

  /** The regions that are behind or failed, and the ended ones that still have a directory. */
  private final Set<UUID> exceptional = new TreeSet<>();

  /** The regions that have left and not ended. The log is kept, so a replay finds them again. */
  private final Map<UUID, Position> left = new HashMap<>();

  /** A place in the log. */
  public record Position(long term, long index) {}

  private sealed interface State {}

  private record Open() implements State {}

  private record Failed(String reason) implements State {}

  /** The log is kept from {@code index} until the directory is gone; NONE from then on. */
  private record Ended(long index) implements State {}

  /** A region that has yet to apply the entries from {@code first} to {@code last}. */
  private static final class Behind implements State {
    long first;
    long last;
    String reason;

    /** The database to create it for; null if its directory exists. */
    String database;

    boolean opened;
    boolean trying;
    int attempts;
    long retryAtMs = Long.MIN_VALUE;
  }

  /** What the caller must do with an item of the log. */
  public enum Effect {
    /** Create and open the region, and then call {@link #opened} or {@link #notCreated}. */
    CREATE,
    /** Apply the entry, and call {@link #fellBehind} if that fails. */
    APPLY,
    /** Do nothing and report success. */
    ACCEPT,
    /** Do nothing and report that the region is not here. */
    REJECT
  }

  /**
   * An attempt to catch up: open the region from disk and apply the log from {@code first} until
   * {@link #caughtUp}.
   *
   * @param database present if the region must be created first
   * @param number counts from 1
   */
  public record Attempt(UUID region, long first, Optional<String> database, int number) {}

  /**
   * Creates the states at the opening of a log.
   *
   * @param ended the regions whose END entry the log may no longer have
   */
  public RegionLives(Collection<UUID> ended) {
    endedElsewhere(ended);
  }

  private void set(UUID region, State state) {
    states.put(region, state);
    if (state instanceof Ended) {
      left.remove(region);
    }
    if (state instanceof Open || state.equals(new Ended(NONE))) {
      exceptional.remove(region);
    } else {
      exceptional.add(region);
    }
  }

  // ---------------------------------------------------------------- the log

  /** Decides on a BEGIN item. A leader with an old catalog may write one after the END. */
  public Effect begin(UUID region) {
    State state = states.get(region);
    if (state == null) {
      return Effect.CREATE;
    }
    return state instanceof Ended ? Effect.REJECT : Effect.ACCEPT;
  }

  /** Decides on an entry of a region. */
  public Effect entry(UUID region, long index) {
    if (hasLeft(region)) {
      return Effect.REJECT;
    }
    State state = states.get(region);
    if (state instanceof Behind behind) {
      behind.last = index;
    }
    return state instanceof Open ? Effect.APPLY : Effect.REJECT;
  }

  /**
   * Records a LEAVE item, after it has been treated as the region's last {@link #entry}. Only the
   * first one counts.
   *
   * @return false if the region does not exist
   */
  public boolean leave(UUID region, Position at) {
    boolean exists = !isUnused(region) && !hasEnded(region);
    if (exists) {
      left.putIfAbsent(region, at);
    }
    return exists;
  }

  /** Records an END item. The caller removes the directory and calls {@link #removed}. */
  public void end(UUID region, long index) {
    set(region, new Ended(index));
  }

  public void removed(UUID region) {
    set(region, new Ended(NONE));
  }

  /** Adds the regions that have ended in entries which this replica skips. */
  public void endedElsewhere(Collection<UUID> regions) {
    regions.stream().filter(region -> !hasEnded(region)).forEach(this::removed);
  }

  // ---------------------------------------------------------------- local outcomes

  public void opened(UUID region) {
    set(region, new Open());
  }

  /** Records that the directory of a region is missing or contradicts the log. */
  public void damaged(UUID region, String reason) {
    set(region, new Failed(reason));
  }

  /** Records that the BEGIN item at an index could not be applied. */
  public void notCreated(UUID region, String database, long index, String reason) {
    behind(region, index, index, reason).database = database;
  }

  /** Records that a region could not be opened with a log that is replayed after this index. */
  public void notOpened(UUID region, long durableIndex, String reason) {
    behind(region, durableIndex + 1, durableIndex, reason);
  }

  /**
   * Records that an entry could not be applied.
   *
   * @param first the first entry that is not durable in the region
   */
  public void fellBehind(UUID region, long first, long index, String reason) {
    behind(region, first, index, reason).opened = true;
  }

  private Behind behind(UUID region, long first, long last, String reason) {
    Behind behind = new Behind();
    behind.first = first;
    behind.last = last;
    behind.reason = reason;
    if (!hasEnded(region)) {
      set(region, behind);
    }
    return behind;
  }

  // ---------------------------------------------------------------- catching up

  /**
   * Begins the attempts that are due. Each ends with {@link #caughtUp} or {@link #attemptFailed}.
   */
  public List<Attempt> dueAttempts(long nowMs) {
    List<Attempt> due = new ArrayList<>();
    for (UUID region : exceptional) {
      if (states.get(region) instanceof Behind behind
          && !behind.trying
          && nowMs >= behind.retryAtMs) {
        behind.trying = true;
        behind.attempts++;
        due.add(
            new Attempt(
                region, behind.first, Optional.ofNullable(behind.database), behind.attempts));
      }
    }
    return due;
  }

  /** Records whether an attempt has the region open. Returns false if the region has ended. */
  public boolean attemptHasOpened(UUID region, boolean opened) {
    if (!(states.get(region) instanceof Behind behind)) {
      return false;
    }
    behind.opened = opened;
    behind.database = opened ? null : behind.database;
    return true;
  }

  /** Returns whether an attempt is over, given the next index that it would read. */
  public boolean caughtUp(UUID region, long nextIndex) {
    if (states.get(region) instanceof Behind behind) {
      if (nextIndex <= behind.last) {
        return false;
      }
      opened(region);
    }
    return true;
  }

  public void attemptFailed(UUID region, String reason, long nowMs) {
    if (states.get(region) instanceof Behind behind) {
      behind.trying = false;
      behind.reason = reason;
      behind.retryAtMs = nowMs + PAUSE.afterFailures(behind.attempts);
    }
  }

  // ---------------------------------------------------------------- questions

  public boolean isUnused(UUID region) {
    return !states.containsKey(region);
  }

  public boolean isOpen(UUID region) {
    return states.get(region) instanceof Open;
  }

  public boolean hasLeft(UUID region) {
    return left.containsKey(region);
  }

  /** Returns the position of a region's last entry, if it has left and not ended. */
  public Optional<Position> leftAt(UUID region) {
    return Optional.ofNullable(left.get(region));
  }

  public boolean hasEnded(UUID region) {
    return states.get(region) instanceof Ended;
  }

  public Set<UUID> ended() {
    return all(states.keySet(), state -> state instanceof Ended);
  }

  /** Returns the regions that have begun and not ended. */
  public Set<UUID> existing() {
    return all(states.keySet(), state -> !(state instanceof Ended));
  }

  public Set<UUID> behind() {
    return all(exceptional, state -> state instanceof Behind);
  }

  /** Returns the regions that only a copy from another replica is likely to bring back. */
  public Set<UUID> lost() {
    return all(
        exceptional,
        state ->
            state instanceof Failed
                || (state instanceof Behind behind
                    && !behind.opened
                    && behind.attempts > ATTEMPTS_BEFORE_LOST));
  }

  /** Returns the ended regions whose directories must be removed. */
  public Set<UUID> toRemove() {
    return all(exceptional, state -> state instanceof Ended);
  }

  private Set<UUID> all(Set<UUID> regions, Predicate<State> test) {
    return regions.stream()
        .filter(region -> test.test(states.get(region)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns why regions that exist do not serve. */
  public Map<UUID, String> reasons() {
    Map<UUID, String> reasons = new TreeMap<>();
    for (UUID region : exceptional) {
      if (states.get(region) instanceof Behind behind) {
        reasons.put(region, behind.reason);
      } else if (states.get(region) instanceof Failed failed) {
        reasons.put(region, failed.reason());
      }
    }
    return reasons;
  }

  /**
   * Returns the first log index that the regions which are not open or have left still need, or
   * Long.MAX_VALUE.
   *
   * @param durableIndex of the log's own manifest, from where a restored region would continue
   */
  public long firstNeeded(long durableIndex) {
    long first = left.values().stream().mapToLong(Position::index).min().orElse(NONE);
    for (UUID region : exceptional) {
      State state = states.get(region);
      if (state instanceof Behind behind) {
        first = Math.min(first, behind.first);
      } else {
        first = Math.min(first, state instanceof Ended ended ? ended.index() : durableIndex + 1);
      }
    }
    return first;
  }
}
