package io.sluice.datanode.pipe.history;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The rule for one point, without logs, files or positions.
 *
 * <ol>
 *   <li>A value that has never reached the cloud arrives.
 *   <li>A value that has arrived undoes no later change, unless the cloud cannot recognize it.
 *   <li>Without such a change, the cloud shows the edge's value.
 * </ol>
 *
 * <p>The edge writes ascending positive values, and clients of the cloud write negative ones.
 */
final class PointModel {
  static final long NONE = 0;

  private record Edge(long value, Set<Long> written, boolean everDeleted) {}

  /**
   * The point at the cloud.
   *
   * @param seen every value that it has had
   * @param edited whether a client made the last change
   */
  private record Cloud(long value, Set<Long> seen, boolean edited) {}

  /**
   * The circumstances of one transfer.
   *
   * @param finished false if it leaves a gap
   * @param mixed whether delivered values may share a changeset with later writes
   */
  record Transfer(boolean selected, boolean deletions, boolean finished, boolean mixed) {}

  private Edge edge = new Edge(NONE, Set.of(), false);
  private Cloud cloud = new Cloud(NONE, Set.of(NONE), false);
  private Edge edgeBackup = edge;
  private Cloud cloudBackup = cloud;
  private boolean edgeRestored;
  private boolean repairing;

  /** The value of the last repair since the backup, which a restored cloud gets again. */
  private long repaired;

  private long repairedAgain;

  /** The values that the edge has overwritten or deleted. A restore can bring them back. */
  private final Set<Long> replaced = new HashSet<>();

  /** Whether a deletion can reach the cloud although the edge has a value, being late or undone. */
  private boolean strayDeletion;

  private boolean everDeleted;

  void write(long value) {
    replaced.add(edge.value);
    edge = new Edge(value, with(edge.written, value), edge.everDeleted);
  }

  void delete() {
    replaced.add(edge.value);
    everDeleted = true;
    edge = new Edge(NONE, edge.written, true);
  }

  void edit(long value) {
    cloud = new Cloud(value, with(cloud.seen, value), true);
  }

  void repair() {
    repairing = true;
    repaired = edge.value;
  }

  void sendMissedDeletions() {
    strayDeletion |= everDeleted;
  }

  void backUp() {
    edgeBackup = edge;
    cloudBackup = cloud;
    repaired = NONE;
  }

  void restoreEdge() {
    edge = edgeBackup;
    edgeRestored = true;
    strayDeletion |= everDeleted;
  }

  void restoreCloud() {
    cloud = cloudBackup;
    repairedAgain = repaired;
  }

  /** Returns the values that the cloud may show after a transfer. */
  Set<Long> allowed(Transfer transfer) {
    if (!transfer.selected) {
      return Set.of(cloud.value);
    }
    Set<Long> allowed =
        new HashSet<>(edge.value == NONE ? withoutValue(transfer) : withValue(transfer));
    if (!transfer.finished) {
      allowed.add(cloud.value);
      allowed.addAll(afterDeletion(transfer));
    }
    return Set.copyOf(allowed);
  }

  private List<Long> withValue(Transfer transfer) {
    boolean arrived = cloud.seen.contains(edge.value);
    boolean changedSince = cloud.edited || cloud.value > edge.value;
    if (repairing || !changedSince || (!arrived && !replaced.contains(edge.value))) {
      return List.of(edge.value);
    }
    boolean hasCopy = cloud.edited && Collections.max(cloud.seen) == edge.value;
    boolean uncovered = strayDeletion && (edgeRestored || (cloud.value != NONE && !hasCopy));
    boolean recognized =
        arrived && (hasCopy || isRecorded(transfer)) && !uncovered && repairedAgain != edge.value;
    return recognized ? List.of(cloud.value) : List.of(cloud.value, edge.value);
  }

  /** A restore of the edge can void the record of what was still unsent at its backup. */
  private boolean isRecorded(Transfer transfer) {
    return !transfer.mixed
        && !(edgeRestored
            && edge.value == edgeBackup.value
            && !cloudBackup.seen.contains(edge.value));
  }

  private List<Long> withoutValue(Transfer transfer) {
    List<Long> allowed = new ArrayList<>(afterDeletion(transfer));
    if (allowed.isEmpty() || edgeRestored) {
      allowed.add(cloud.value);
    }
    if (!transfer.deletions) {
      edge.written.stream()
          .filter(value -> transfer.mixed || edgeRestored || !cloud.seen.contains(value))
          .forEach(allowed::add);
    }
    return allowed;
  }

  /** A deletion removes the edge's value, which can uncover an older edit. */
  private List<Long> afterDeletion(Transfer transfer) {
    return transfer.deletions && edge.everDeleted && cloud.value > NONE
        ? cloud.seen.stream().filter(value -> value <= NONE).toList()
        : List.of();
  }

  /** Continues with the value that the cloud shows. */
  void observe(long value) {
    repairing = false;
    if (value != cloud.value) {
      cloud = new Cloud(value, with(cloud.seen, value), false);
    }
  }

  private static Set<Long> with(Set<Long> values, long value) {
    Set<Long> all = new HashSet<>(values);
    all.add(value);
    return all;
  }
}
