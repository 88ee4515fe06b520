package io.sluice.sync.receiver.core;

import io.sluice.common.sync.AppliedPosition;
import io.sluice.common.sync.SourceCheckpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Where a source goes on: from the checkpoint, the targets' applied positions and the sender's
 * epoch history.
 */
public sealed interface Handshake {

  /** A pipe with a higher number has shipped from this source. */
  record OldPipe(long knownPipeNumber) implements Handshake {}

  /**
   * The pipe was dropped: whoever still ships through it has not heard. One with a lower number may
   * follow it.
   */
  record Dropped(long pipeNumber) implements Handshake {}

  /**
   * The checkpoint knows a later leader of the region than the sender does: whoever asks is
   * deposed, and has not heard. What it would send may have been deleted since.
   */
  record Deposed() implements Handshake {}

  /**
   * The very leader that asks has shipped more than it says its log has: it asked before it did so,
   * and has gone on elsewhere since. A process that goes on from a copy of its memory would say the
   * same, until it is started again and leads anew.
   */
  record Overtaken() implements Handshake {}

  /**
   * @param position ship the ranges that end above it
   * @param cutBy the newest entry of the sender's log by which anything may have been cut out of
   *     what the position or an applied position stands for
   * @param diverged the sender's epoch history left the one the checkpoint knew below its position
   * @param positions what each target has, as it was read; a target without an applied position is
   *     absent
   * @param last what the new checkpoint says each target is known to have applied
   */
  record Start(
      long position,
      long cutBy,
      boolean diverged,
      Map<UUID, AppliedPosition> positions,
      Map<UUID, AppliedPosition> last)
      implements Handshake {
    public Start {
      positions = Map.copyOf(positions);
      last = Map.copyOf(last);
    }
  }

  /**
   * @param checkpoint null when there is none
   * @param targets the database's regions now, by ascending region id
   * @param positions what each has of the source; a target without an applied position is absent
   */
  static Handshake decide(
      Timeline timeline,
      SourceCheckpoint checkpoint,
      List<UUID> targets,
      Map<UUID, AppliedPosition> positions) {
    if (checkpoint != null && checkpoint.pipeNumber() > timeline.pipeNumber()) {
      return new OldPipe(checkpoint.pipeNumber());
    }
    for (AppliedPosition applied : positions.values()) {
      if (applied.isDropped() && applied.pipeNumber() == timeline.pipeNumber()) {
        return new Dropped(applied.pipeNumber());
      }
    }
    if (checkpoint != null
        && timeline.epochs().goesOnIn(checkpoint.epochs())
        && !timeline.epochs().outlives(checkpoint.epochs(), timeline.logEnd())) {
      return new Deposed();
    }
    if (checkpoint != null && overtaken(timeline, checkpoint, positions)) {
      return new Overtaken();
    }
    long position = 0;
    boolean diverged = false;
    Map<UUID, AppliedPosition> last = new HashMap<>();
    if (checkpoint != null
        && checkpoint.pipeNumber() == timeline.pipeNumber()
        && Set.copyOf(checkpoint.targets()).equals(Set.copyOf(targets))) {
      long agreed = agreed(timeline, checkpoint);
      diverged = agreed < checkpoint.position();
      last.putAll(checkpoint.lastRecords());
      position = Math.min(agreed, oldestLoss(timeline, last, positions));
      if (!timeline.has(checkpoint.epochs(), checkpoint.cutBy())
          || strayed(timeline, checkpoint, positions)) {
        // What the other log took away, the sender's own may still have.
        position = 0;
      }
    }
    for (UUID target : targets) {
      if (timeline.holdsOwn(positions.get(target))) {
        last.put(target, positions.get(target));
      }
    }
    return new Start(
        position,
        cutBy(timeline, position == 0 ? null : checkpoint, positions),
        diverged,
        positions,
        last);
  }

  private static long cutBy(
      Timeline timeline, SourceCheckpoint goesOn, Map<UUID, AppliedPosition> positions) {
    return positions.values().stream()
        .filter(timeline::holdsOwn)
        .mapToLong(AppliedPosition::cutBy)
        .reduce(goesOn == null ? 0 : goesOn.cutBy(), Math::max);
  }

  private static boolean overtaken(
      Timeline timeline, SourceCheckpoint checkpoint, Map<UUID, AppliedPosition> positions) {
    if (checkpoint.pipeNumber() != timeline.pipeNumber()
        || !checkpoint.epochs().equals(timeline.epochs())) {
      return false;
    }
    long shipped =
        positions.values().stream()
            .filter(applied -> applied.pipeNumber() == timeline.pipeNumber())
            .filter(applied -> timeline.epochs().numberAt(applied.reach()) == applied.epoch())
            .mapToLong(AppliedPosition::reach)
            .reduce(Math.max(checkpoint.position(), checkpoint.cutBy()), Math::max);
    return shipped > timeline.logEnd();
  }

  /**
   * Whether a target has applied what is on the log that the checkpoint knew and not on the
   * sender's. What is on neither was met when the checkpoint's session began. The points of a lost
   * range are harmless. A lost deletion is not, nor is a lost entry that removed points from a
   * range of both logs. A position's {@code cutBy} covers both, because a sender announces it
   * before every deletion.
   */
  private static boolean strayed(
      Timeline timeline, SourceCheckpoint checkpoint, Map<UUID, AppliedPosition> positions) {
    return positions.values().stream()
        .anyMatch(
            applied ->
                applied.pipeNumber() == timeline.pipeNumber()
                    && !timeline.holds(applied)
                    && checkpoint.epochs().numberAt(applied.reach()) == applied.epoch()
                    && !timeline.has(checkpoint.epochs(), applied.cutBy()));
  }

  private static long agreed(Timeline timeline, SourceCheckpoint checkpoint) {
    long upTo = Math.min(checkpoint.position(), timeline.logEnd());
    return timeline.epochs().agreesUpTo(checkpoint.epochs(), upTo);
  }

  /**
   * How far back a target that lost something (restored from a copy) pulls the start: to its
   * applied position where that stands on the sender's log, else to 0. {@link Long#MAX_VALUE} when
   * none did.
   */
  private static long oldestLoss(
      Timeline timeline, Map<UUID, AppliedPosition> last, Map<UUID, AppliedPosition> positions) {
    long oldest = Long.MAX_VALUE;
    for (Map.Entry<UUID, AppliedPosition> known : last.entrySet()) {
      AppliedPosition actual = positions.get(known.getKey());
      if (known.getValue().equals(actual)) {
        continue;
      }
      if (!timeline.holdsOwn(actual)) {
        return 0;
      }
      boolean wentOn =
          timeline.holds(known.getValue()) && actual.index() >= known.getValue().index();
      if (!wentOn) {
        oldest = Math.min(oldest, actual.index());
      }
    }
    return oldest;
  }
}
