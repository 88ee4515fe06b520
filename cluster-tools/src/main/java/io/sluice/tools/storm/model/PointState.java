package io.sluice.tools.storm.model;

import static io.sluice.tools.storm.model.WriteVersion.DELETED;
import static io.sluice.tools.storm.model.WriteVersion.NONE;

import io.sluice.tools.storm.model.CloudEdit.Standing;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The possible states of one point, or of neighbouring points with the same history. Parameters
 * named {@code certain} are false for an operation that may or may not have taken effect.
 * Parameters named {@code sent} say whether the current pipe sends the operation. Not thread-safe.
 */
final class PointState {
  /** One possibility: the edge's value, and the cloud's value once the pipe has caught up. */
  private record Pair(WriteVersion edge, WriteVersion cloud) {}

  private Set<Pair> pairs = Set.of(new Pair(NONE, NONE));

  /** Other values that the cloud may have until the pipe has caught up. */
  private final Set<WriteVersion> inTransit = new HashSet<>();

  /** What the edge's files may still contain, including overwritten and deleted values. */
  private final Set<WriteVersion> stored = new HashSet<>();

  /** The stored values that no acknowledged deletion has followed. */
  private final Set<WriteVersion> undeleted = new HashSet<>();

  /** Values from the cloud's own clients. A pipe can overwrite them but cannot delete them. */
  private final Set<WriteVersion> writtenAtCloud = new HashSet<>();

  /** Whether a TTL has applied to the edge's value, so that its file may be removed at any time. */
  private boolean expired;

  /** Null unless a client of the cloud has changed the point. */
  private CloudEdit edit;

  /** Whether the current pipe has ever selected this point while the database stored it. */
  private boolean selected;

  /** Whether the deletion of its database may still wait for a pipe that can select it later. */
  private boolean dropWaiting;

  PointState copy() {
    PointState copy = new PointState();
    copy.pairs = pairs;
    copy.inTransit.addAll(inTransit);
    copy.stored.addAll(stored);
    copy.undeleted.addAll(undeleted);
    copy.writtenAtCloud.addAll(writtenAtCloud);
    copy.expired = expired;
    copy.edit = edit;
    copy.selected = selected;
    copy.dropWaiting = dropWaiting;
    return copy;
  }

  boolean sameAs(PointState other) {
    return pairs.equals(other.pairs)
        && inTransit.equals(other.inTransit)
        && stored.equals(other.stored)
        && undeleted.equals(other.undeleted)
        && writtenAtCloud.equals(other.writtenAtCloud)
        && expired == other.expired
        && Objects.equals(edit, other.edit)
        && selected == other.selected
        && dropWaiting == other.dropWaiting;
  }

  void write(WriteVersion version, boolean certain, boolean sent) {
    stored.add(version);
    undeleted.add(version);
    expired &= !certain;
    advance(certain, pair -> Stream.of(new Pair(version, sent ? version : pair.cloud())));
    if (edit != null) {
      edit = edit.with(sent && certain ? Standing.CHALLENGED : Standing.UNDECIDABLE);
      editMayWin();
    }
  }

  void delete(boolean certain, boolean sent) {
    edit = edit == null ? null : edit.with(Standing.UNDECIDABLE);
    stored.add(DELETED);
    if (certain) {
      undeleted.clear();
    }
    advance(
        certain,
        pair -> {
          if (pair.edge().hasValues()) {
            Pair deleted = new Pair(DELETED, pair.cloud());
            return sent ? deleteThroughPipe(deleted) : Stream.of(deleted);
          }
          // The edge records a deletion only if the series exists, which this point does not show.
          return sent ? Stream.concat(Stream.of(pair), deleteThroughPipe(pair)) : Stream.of(pair);
        });
  }

  /** The edge's database is gone, and with it everything that a later pipe could send. */
  void dropDatabase(boolean syncDeletions) {
    dropWaiting |= syncDeletions;
    stored.clear();
    undeleted.clear();
    selected = false;
    expired = false;
    advance(true, pair -> Stream.of(new Pair(NONE, pair.cloud())));
  }

  /** A TTL hides the point at the edge. The current pipe must still deliver it. */
  void expire() {
    expired = true;
  }

  /** A client of the cloud writes {@code version}, or deletes the point if that is NONE. */
  void editAtCloud(WriteVersion version) {
    writtenAtCloud.clear();
    if (version.hasValues()) {
      writtenAtCloud.add(version);
    }
    boolean delivered =
        pairs.stream()
            .allMatch(
                pair ->
                    isProtected(pair)
                        || (pair.edge().hasValues() && pair.cloud().equals(pair.edge())));
    edit = new CloudEdit(version, delivered ? Standing.PROTECTED : Standing.UNDECIDABLE, false);
    advance(true, pair -> Stream.of(new Pair(pair.edge(), version)));
    inTransit.clear();
  }

  /**
   * A pipe begins to select this point, and sends the edge's files in the order in which they were
   * written. It skips what was deleted. It normally skips what has expired, but need not.
   */
  void sendHistory(boolean syncDeletions) {
    send(syncDeletions, true, pair -> pair.edge().hasValues() ? undeleted : Set.of());
  }

  /**
   * Like {@link #sendHistory}, but the sender cannot tell what happened before the pipe existed.
   */
  void sendEverythingStored(boolean syncDeletions, boolean certain) {
    Set<WriteVersion> sent = new HashSet<>(stored);
    sent.remove(DELETED);
    send(syncDeletions, certain, pair -> sent);
  }

  private void send(
      boolean syncDeletions, boolean certain, Function<Pair, Set<WriteVersion>> values) {
    Set<WriteVersion> afterDeletion = new HashSet<>();
    if (syncDeletions && hasDeletion()) {
      afterDeletion.add(NONE);
      afterDeletion.addAll(writtenAtCloud);
    }
    advance(
        certain,
        pair -> {
          Set<WriteVersion> passing = new HashSet<>(values.apply(pair));
          passing.addAll(afterDeletion);
          inTransit.addAll(passing);
          if (pair.edge().hasValues() && !expired) {
            return Stream.of(new Pair(pair.edge(), pair.edge()));
          }
          if (pair.edge().equals(DELETED) && syncDeletions && selected && !expired) {
            return deleteThroughPipe(pair);
          }
          // A merge or the TTL may have removed any of the values.
          return Stream.concat(Stream.of(pair), withCloud(pair, passing));
        });
    if (edit != null) {
      edit = edit.disturbed(true);
      editMayWin();
    }
    // A deletion that arrives late can uncover an overwritten edit, which then counts as standing.
    if (!afterDeletion.isEmpty()) {
      advance(false, pair -> withCloud(pair, writtenAtCloud));
    }
  }

  private boolean isProtected(Pair pair) {
    return edit != null
        && edit.standing() == Standing.PROTECTED
        && pair.cloud().equals(edit.version());
  }

  private void editMayWin() {
    if (edit.mayWin()) {
      advance(false, pair -> Stream.of(new Pair(pair.edge(), edit.version())));
    }
  }

  /** Only for a point that it has selected must a pipe send the deletions that it has missed. */
  void setSelected(boolean selected) {
    this.selected = selected && !stored.isEmpty();
  }

  /** A new pipe has another prefix, below which the cloud has nothing yet. */
  void changePrefix() {
    advance(true, pair -> Stream.of(new Pair(pair.edge(), NONE)));
    inTransit.clear();
    writtenAtCloud.clear();
    edit = null;
  }

  /**
   * A new pipe with SyncDelOp selects only other times. It may send an earlier deletion of the
   * whole series, but that must not remove a value that the edge still has.
   */
  void sendSeriesDeletions() {
    if (hasDeletion()) {
      advance(
          false,
          pair -> pair.cloud().equals(pair.edge()) ? Stream.empty() : deleteThroughPipe(pair));
    }
  }

  /**
   * After a failure a sender may repeat files. That can undo an edit which the cloud has merged.
   */
  void mayRepeatHistory(boolean syncDeletions) {
    if (edit != null) {
      sendEverythingStored(syncDeletions, false);
    }
  }

  /** RETRY PIPE or REPAIR PIPE sends the edge's current value. */
  void sendCurrentValue() {
    edit =
        edit == null
            ? null
            : edit.with(
                    expired || edit.standing() != Standing.PROTECTED
                        ? Standing.UNDECIDABLE
                        : Standing.CHALLENGED)
                .disturbed(false);
    advance(
        !expired,
        pair -> Stream.of(pair.edge().hasValues() ? new Pair(pair.edge(), pair.edge()) : pair));
  }

  /** What is in transit may never arrive, so the cloud may keep any intermediate value. */
  void abandonTransfer() {
    edit =
        edit == null || edit.standing() == Standing.PROTECTED
            ? edit
            : edit.with(Standing.UNDECIDABLE);
    Set<WriteVersion> intermediate = Set.copyOf(inTransit);
    advance(false, pair -> withCloud(pair, intermediate));
  }

  void caughtUp() {
    inTransit.clear();
    dropWaiting = false;
    if (edit != null) {
      edit = edit.settled();
    }
  }

  private boolean hasDeletion() {
    return dropWaiting || stored.contains(DELETED);
  }

  /** Returns the versions that a query may return; at the cloud, once the pipe has caught up. */
  List<WriteVersion> candidates(Side side, boolean hasTtl) {
    Stream<WriteVersion> versions = pairs.stream().map(pair -> at(side, pair));
    if (side == Side.EDGE && expired) {
      versions = hasTtl ? Stream.of(NONE) : Stream.concat(versions, Stream.of(NONE));
    }
    return versions.distinct().toList();
  }

  /** Keeps the possibilities that agree with a query result. */
  void observe(Side side, List<WriteVersion> matching) {
    if (side == Side.CLOUD || !expired) {
      pairs = Set.copyOf(pairs.stream().filter(pair -> matching.contains(at(side, pair))).toList());
    }
  }

  private static WriteVersion at(Side side, Pair pair) {
    return side == Side.EDGE ? pair.edge() : pair.cloud();
  }

  /** An overwritten value of the cloud's own clients returns unless a merge has removed it. */
  private Stream<Pair> deleteThroughPipe(Pair pair) {
    if (writtenAtCloud.contains(pair.cloud())) {
      return Stream.of(pair);
    }
    return Stream.concat(Stream.of(new Pair(pair.edge(), NONE)), withCloud(pair, writtenAtCloud));
  }

  private static Stream<Pair> withCloud(Pair pair, Set<WriteVersion> versions) {
    return versions.stream().map(version -> new Pair(pair.edge(), version));
  }

  private void advance(boolean certain, Function<Pair, Stream<Pair>> effect) {
    Set<Pair> next = new HashSet<>(certain ? Set.of() : pairs);
    for (Pair before : pairs) {
      for (Pair after : effect.apply(before).toList()) {
        next.add(after);
        if (!after.cloud().equals(before.cloud())) {
          inTransit.add(before.cloud());
        }
      }
    }
    pairs = Set.copyOf(next);
  }
}
