package io.sluice.sync.receiver.core;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.Coverages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * One session's bookkeeping: which applied position each target is expected to have when the next
 * changeset reaches it, which changesets every target has applied, and so how far the position is.
 * Does no I/O; owned by one thread.
 */
public final class SessionPositions {
  private final Timeline timeline;
  private final long deliveredBefore;
  private final SessionCoverages coverages;

  /** What each target will have once all changesets planned so far are applied. */
  private final Map<UUID, AppliedPosition> expected;

  private final Map<UUID, AppliedPosition> last;

  /** Targets still to apply each planned changeset, by the changeset's end. */
  private final SortedMap<Long, Set<UUID>> open = new TreeMap<>();

  private long position;
  private long announcedTo;
  private long cutBy;

  /** Begins a session whose source has delivered nothing beyond the start. */
  public SessionPositions(Timeline timeline, Handshake.Start start) {
    this(timeline, start, start.position(), Coverages.NONE);
  }

  /**
   * Begins a session of a source whose pipes have delivered its log up to {@code deliveredBefore}.
   */
  public SessionPositions(
      Timeline timeline, Handshake.Start start, long deliveredBefore, Coverages delivered) {
    this.coverages = new SessionCoverages(delivered);
    this.deliveredBefore = deliveredBefore;
    this.timeline = timeline;
    this.expected = new HashMap<>(start.positions());
    this.last = new HashMap<>(start.last());
    this.position = start.position();
    this.announcedTo = start.position();
    this.cutBy = start.cutBy();
  }

  /** What is announced from here on may be without what entries up to {@code index} took away. */
  public void cutBy(long index) {
    cutBy = Math.max(cutBy, index);
  }

  /** What to think of a range the sender announces. */
  public enum Announcement {
    WELCOME,
    /** It leaves out indexes, or goes back: taking it could lose points. */
    OUT_OF_ORDER,
    /** The sender's log is not the one it shook hands with. */
    OTHER_EPOCH_HISTORY
  }

  /** Ranges are announced by ascending end and without gaps; their starts may overlap. */
  public Announcement announce(long start, long end, long epoch) {
    if (start > announcedTo || end <= announcedTo) {
      return Announcement.OUT_OF_ORDER;
    }
    if (timeline.epochs().numberAt(end) != epoch) {
      return Announcement.OTHER_EPOCH_HISTORY;
    }
    announcedTo = end;
    coverages.announce(end, cutBy);
    return Announcement.WELCOME;
  }

  /**
   * One target's share of a changeset.
   *
   * @param expect null: the target has no applied position
   */
  public record Step(UUID target, AppliedPosition expect, AppliedPosition set) {}

  /**
   * Whether the target's applied position shows that it has the range up to {@code end} already.
   */
  public boolean covered(UUID target, long end) {
    return timeline.covers(expected.get(target), end);
  }

  /**
   * Returns the indexes after the session's position at which a target, or an earlier pipe, has
   * stopped.
   */
  public List<Long> ahead() {
    return Stream.concat(
            expected.values().stream().filter(timeline::holdsOwn).map(AppliedPosition::index),
            Stream.of(deliveredBefore))
        .filter(index -> index > position)
        .distinct()
        .sorted()
        .toList();
  }

  long deliveredBefore() {
    return deliveredBefore;
  }

  /**
   * Takes up the next changeset, whose range ends at {@code end}, and answers what to apply where.
   * Changesets are planned in ascending order; targets that have it already are left out.
   *
   * @param targets that get a part of it; none for a range with nothing to ship
   */
  public List<Step> plan(long end, Set<UUID> targets) {
    if (!open.isEmpty() && open.lastKey() >= end) {
      throw new IllegalArgumentException("changeset " + end + " after " + open.lastKey());
    }
    long epoch = timeline.epochs().numberAt(Math.max(end, cutBy));
    var set = new AppliedPosition(timeline.pipeNumber(), epoch, end, cutBy);
    List<Step> steps = new ArrayList<>();
    for (UUID target : targets) {
      if (!covered(target, end)) {
        steps.add(new Step(target, expected.get(target), set));
        expected.put(target, set);
      }
    }
    Set<UUID> waiting = new HashSet<>();
    steps.forEach(step -> waiting.add(step.target()));
    open.put(end, waiting);
    advance();
    return steps;
  }

  /** The target has durably applied the step. */
  public void applied(Step step) {
    last.merge(step.target(), step.set(), this::later);
    Set<UUID> waiting = open.get(step.set().index());
    if (waiting != null) {
      waiting.remove(step.target());
    }
    advance();
  }

  /** A position of this session is never replaced by an older one of it, nor by a foreign one. */
  private AppliedPosition later(AppliedPosition known, AppliedPosition set) {
    boolean ownAndLater =
        known.pipeNumber() == set.pipeNumber()
            && known.epoch() == timeline.epochs().numberAt(known.reach())
            && known.index() > set.index();
    return ownAndLater ? known : set;
  }

  private void advance() {
    while (!open.isEmpty() && open.get(open.firstKey()).isEmpty()) {
      position = Math.max(position, open.firstKey());
      open.remove(open.firstKey());
    }
    coverages.applied(position);
  }

  /** All of the source up to here is applied in every target. */
  public long position() {
    return position;
  }

  /** For the checkpoint: nothing newer has cut what ends at or below the position. */
  public long cutBy() {
    return cutBy;
  }

  /** For the checkpoint: never ahead of what targets have applied. */
  public Map<UUID, AppliedPosition> last() {
    return Map.copyOf(last);
  }

  public SessionCoverages coverages() {
    return coverages;
  }
}
