package io.sluice.sync.receiver.core;

import io.sluice.common.sync.Overlap;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.SourceCheckpoint;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Refusal;
import io.sluice.common.sync.frame.RowContent;
import io.sluice.sync.receiver.core.SessionPositions.Announcement;
import java.util.ArrayDeque;
import java.util.Set;

/**
 * The changesets of one session in order: announced, admitted to staging, received, applied. The
 * next ones travel while the first is applied. Writes what it wants done to the session's outbox.
 * Pure; owned by one session.
 */
final class ChangesetFlow {
  /** Announced and not yet applied; a sender keeps far below it. */
  static final int CHANGESETS_MAX = 1_000;

  /** Of them, files that are open in staging; the rest waits. */
  static final int ADMITTED_MAX = 128;

  /** 1 MB/s, however slow the targets' disks and network. */
  private static final long BYTES_PER_PATIENT_MS = 1_000;

  private final long loadMsMax;
  private final SessionPositions positions;
  private final Overlaps overlaps;
  private final SourceCheckpoint checkpoint;
  private final Outbox out;
  private final ArrayDeque<Changeset> changesets = new ArrayDeque<>();

  /** Of the first changeset, while it is being applied. */
  private ChangesetLoad load;

  /** Room is being asked for, for one file after the other. */
  private boolean admitting;

  /** What the sender has said last of how its changesets came to it. */
  private Route via = Route.HERE;

  private boolean ended;

  /**
   * Of a changeset, from its announcement on, and what leads on from there:
   *
   * <pre>
   * WAITING    its turn                 ASKING; one that holds nothing is applied
   * ASKING     Admitted                 ARRIVING, or FINISHING when staging has all of it
   *            NoRoom                   WAITING
   * ARRIVING   ContentTaken, the last   FINISHING
   * FINISHING  Finished                 WHOLE
   * WHOLE      its turn                 APPLYING
   * APPLYING   PartLoaded by all        applied: it is discarded, and the next one's turn
   * </pre>
   *
   * TooLarge, content or a file that does not fit its checksum, and a part that is refused end the
   * session. A load that has begun goes on all the same.
   */
  private enum State {
    /** For room in staging; a range that holds nothing only for its turn. */
    WAITING,
    ASKING,
    ARRIVING,
    FINISHING,
    WHOLE,
    APPLYING
  }

  /** One range. */
  private static final class Changeset {
    final long end;

    /** Null: the range holds rows or nothing. */
    final Frame.FileBegin begin;

    /** The weight of its rows. */
    int weight;

    final Route via;
    Overlap overlap;
    final long announcedAtMs;
    State state = State.WAITING;
    long heldBytes;

    /** Of the first one: since when it is FINISHING or APPLYING, with none before it. */
    long workedOnSinceMs;

    Changeset(long end, Route via, Frame.FileBegin begin, long announcedAtMs) {
      this.end = end;
      this.via = via;
      this.begin = begin;
      this.announcedAtMs = announcedAtMs;
    }

    /** Returns a changeset of rows, which is whole when it is announced. */
    static Changeset ofRows(Frame.RowRange range, Route via, long nowMs) {
      Changeset changeset = new Changeset(range.end(), via, null, nowMs);
      changeset.state = State.WHOLE;
      changeset.weight = range.weight();
      return changeset;
    }

    boolean hasRows() {
      return begin == null && state != State.WAITING;
    }

    boolean hasPoints() {
      return hasRows() || (begin != null && begin.content() == Frame.Content.POINTS);
    }

    boolean holdsNothing() {
      return begin == null && !hasRows();
    }

    boolean waitsForRoom() {
      return begin != null && state == State.WAITING;
    }

    /** It is open in staging, and nobody else needs it. */
    boolean canBeLetGo() {
      return begin != null
          && (state == State.ARRIVING || state == State.FINISHING || state == State.WHOLE);
    }
  }

  /**
   * @param loadMsMax for the targets to take one changeset
   * @param checkpoint as the session wrote it first
   */
  ChangesetFlow(
      long loadMsMax, SessionPositions positions, SourceCheckpoint checkpoint, Outbox out) {
    this.loadMsMax = loadMsMax;
    this.positions = positions;
    this.overlaps = new Overlaps(positions.deliveredBefore(), checkpoint.coverages());
    this.checkpoint = checkpoint;
    this.out = out;
  }

  // ---------------------------------------------------------------- what the sender says

  void receive(Frame.FromSender frame, long nowMs) {
    if (frame instanceof Frame.FileBegin begin) {
      announce(begin.start(), begin.epoch(), new Changeset(begin.end(), via, begin, nowMs), nowMs);
    } else if (frame instanceof Frame.Passed passed) {
      announce(
          passed.start(), passed.epoch(), new Changeset(passed.end(), via, null, nowMs), nowMs);
    } else if (frame instanceof Frame.RowRange rows) {
      announce(rows.start(), rows.epoch(), Changeset.ofRows(rows, via, nowMs), nowMs);
    } else if (frame instanceof Frame.CutBy cut) {
      positions.cutBy(cut.index());
    } else if (frame instanceof Frame.WrittenAfter written) {
      overlaps.declare(written.index());
    } else if (frame instanceof Frame.WrittenUpTo written) {
      overlaps.declareUpTo(written.index());
    } else if (frame instanceof Frame.OfCoverage told) {
      positions.coverages().receive(told);
    } else if (frame instanceof Frame.Via told) {
      via = told.route();
    } else if (frame instanceof Frame.Chunk chunk) {
      chunk(chunk, null);
    } else if (frame instanceof Frame.Packed packed) {
      chunk(packed.chunk(), packed);
    }
  }

  private void announce(long start, long epoch, Changeset changeset, long nowMs) {
    Announcement what = positions.announce(start, changeset.end, epoch);
    if (what == Announcement.OTHER_EPOCH_HISTORY) {
      refuse(Refusal.SHAKE_AGAIN, "the sender's epoch history has changed");
    } else if (changesets.size() >= CHANGESETS_MAX) {
      refuse(Refusal.PROTOCOL, CHANGESETS_MAX + " ranges are announced and not applied: no more");
    } else if (what == Announcement.OUT_OF_ORDER) {
      refuse(Refusal.PROTOCOL, "range (" + start + ", " + changeset.end + "] is out of order");
    } else {
      changeset.overlap =
          changeset.hasPoints()
              ? overlaps.ofPoints(start, changeset.end, changeset.via)
              : overlaps.ofEntry(changeset.end);
      changesets.add(changeset);
      admitWaiting(nowMs);
    }
  }

  private void chunk(Frame.Chunk chunk, Frame.Packed packed) {
    Changeset changeset = changeset(chunk.end(), State.ARRIVING);
    boolean fits =
        changeset != null
            && chunk.offset() == changeset.heldBytes
            && chunk.offset() + chunk.lengthBytes() <= changeset.begin.lengthBytes();
    if (fits) {
      out.want(new SessionEffect.TakeContent(chunk, packed));
    } else {
      refuse(Refusal.PROTOCOL, "chunk at " + chunk.offset() + " of " + chunk.end());
    }
  }

  // ---------------------------------------------------------------- into staging

  /** Admits announced files in their order, as far as there is room. */
  void admitWaiting(long nowMs) {
    if (!ended && !admitting) {
      admitNext(nowMs);
    }
  }

  private void admitNext(long nowMs) {
    Changeset next = nextToAdmit();
    admitting = next != null;
    if (admitting) {
      next.state = State.ASKING;
      out.want(new SessionEffect.Admit(next.begin));
    } else {
      applyNext(nowMs);
    }
  }

  /** Null for none. */
  private Changeset nextToAdmit() {
    int admitted = 0;
    for (Changeset changeset : changesets) {
      if (changeset.waitsForRoom()) {
        return admitted < ADMITTED_MAX ? changeset : null;
      }
      admitted += changeset.begin == null ? 0 : 1;
    }
    return null;
  }

  void admitted(long end, long heldBytes, long nowMs) {
    Changeset changeset = changeset(end, State.ASKING);
    if (changeset == null) {
      return;
    }
    changeset.state = State.ARRIVING;
    changeset.heldBytes = heldBytes;
    if (ended) {
      out.want(new SessionEffect.Release(end));
      return;
    }
    out.say(new Frame.FileAccept(end, heldBytes));
    finishIfWhole(changeset, nowMs);
    admitNext(nowMs);
  }

  void noRoom(long end, long nowMs) {
    Changeset changeset = changeset(end, State.ASKING);
    if (changeset != null) {
      changeset.state = State.WAITING;
      admitting = false;
      applyNext(nowMs);
    }
  }

  void tooLarge(long end, String text) {
    if (changeset(end, State.ASKING) != null) {
      refuse(Refusal.STAGING_LIMIT, text);
    }
  }

  void contentTaken(Frame.Chunk chunk, boolean good, long nowMs) {
    Changeset changeset = changeset(chunk.end(), State.ARRIVING);
    if (!good) {
      refuse(Refusal.CHECKSUM, "chunk of " + chunk.end());
    } else if (changeset != null) {
      changeset.heldBytes += chunk.lengthBytes();
      finishIfWhole(changeset, nowMs);
    }
  }

  private void finishIfWhole(Changeset changeset, long nowMs) {
    if (changeset.heldBytes == changeset.begin.lengthBytes()) {
      changeset.state = State.FINISHING;
      changeset.workedOnSinceMs = nowMs;
      out.want(new SessionEffect.Finish(changeset.end));
    }
  }

  void finished(long end, boolean good, long nowMs) {
    Changeset changeset = changeset(end, State.FINISHING);
    if (changeset == null) {
      return;
    }
    if (!good) {
      changeset.state = State.WAITING;
      refuse(Refusal.CHECKSUM, "file of " + end + "; it starts again from 0");
      return;
    }
    changeset.state = State.WHOLE;
    applyNext(nowMs);
  }

  // ---------------------------------------------------------------- into the targets

  private void applyNext(long nowMs) {
    while (!ended && !changesets.isEmpty() && changesets.peek().holdsNothing()) {
      positions.plan(removeFirst(nowMs).end, Set.of());
      out.say(new Frame.Applied(positions.position()));
    }
    Changeset first = changesets.peek();
    if (!ended && first != null && first.state == State.WHOLE) {
      first = first.hasRows() ? joinRows() : first;
      first.state = State.APPLYING;
      first.workedOnSinceMs = nowMs;
      load =
          new ChangesetLoad(
              first.end,
              first.via,
              first.overlap,
              checkpoint.targets(),
              positions,
              out,
              this::sayLast);
      if (first.hasRows()) {
        load.beginRows(first.weight);
      } else {
        load.beginFile(first.begin);
      }
    }
  }

  /**
   * Joins the first changeset with the rows that wait behind it, so that a busy receiver needs
   * fewer log entries. Changesets that a target may have already stay apart.
   */
  private Changeset joinRows() {
    Changeset joined = changesets.remove();
    boolean fresh = positions.ahead().isEmpty();
    for (Changeset next = changesets.peek();
        fresh && continues(joined, next);
        next = changesets.peek()) {
      next.weight += joined.weight;
      next.overlap = joined.overlap;
      joined = changesets.remove();
    }
    changesets.addFirst(joined);
    return joined;
  }

  private static boolean continues(Changeset rows, Changeset next) {
    return next != null
        && next.hasRows()
        && next.via.equals(rows.via)
        && !rows.overlap.repeats()
        && !next.overlap.repeats()
        && rows.weight + next.weight <= RowContent.JOINED_WEIGHT_MAX;
  }

  private Changeset removeFirst(long nowMs) {
    Changeset first = changesets.remove();
    if (!changesets.isEmpty()) {
      changesets.peek().workedOnSinceMs = nowMs;
    }
    return first;
  }

  /** What becomes of the load of the first changeset; also once the session has ended. */
  void loading(SessionEvent answer, long nowMs) {
    if (answer instanceof SessionEvent.Split split && applies(split.end())) {
      loading(load.split(split.targets()), nowMs);
    } else if (answer instanceof SessionEvent.SplitFailed failed && applies(failed.end())) {
      loading(load.giveUp(failed.why(), failed.text()), nowMs);
    } else if (answer instanceof SessionEvent.SeriesRejected rejected && applies(rejected.end())) {
      loading(load.reject(rejected.series()), nowMs);
    } else if (answer instanceof SessionEvent.NotSplit not && applies(not.end())) {
      loading(ChangesetLoad.State.FAILED, nowMs);
    } else if (answer instanceof SessionEvent.PartLoaded part && applies(part.end())) {
      loading(load.loaded(part.step(), part.outcome()), nowMs);
    }
  }

  private boolean applies(long end) {
    return load != null && changesets.peek().end == end;
  }

  private void loading(ChangesetLoad.State state, long nowMs) {
    if (state == ChangesetLoad.State.PENDING) {
      return;
    }
    load = null;
    Changeset changeset = removeFirst(nowMs);
    boolean applied = state == ChangesetLoad.State.EVERYWHERE;
    if (changeset.begin != null) {
      endFile(changeset, applied, nowMs);
    }
    if (applied && !ended) {
      out.say(new Frame.Applied(positions.position()));
      applyNext(nowMs);
    }
  }

  private void endFile(Changeset changeset, boolean applied, long nowMs) {
    if (!applied) {
      out.want(new SessionEffect.Release(changeset.end));
      return;
    }
    out.want(
        new SessionEffect.Log(
            "applied up to "
                + changeset.end
                + " of source "
                + checkpoint.source().regionId()
                + ": "
                + changeset.begin.lengthBytes()
                + " bytes, "
                + (nowMs - changeset.announcedAtMs)
                + " ms"));
    out.want(new SessionEffect.Discard(changeset.end));
  }

  /** Ends the session when the disk or the targets take too long over a changeset. */
  void endOverdue(long nowMs) {
    Changeset first = changesets.peek();
    if (!worksOn(first)) {
      return;
    }
    long tookMs = nowMs - first.workedOnSinceMs;
    long bytes = first.begin == null ? first.weight : first.begin.lengthBytes();
    if (tookMs >= loadMsMax + bytes / BYTES_PER_PATIENT_MS) {
      refuse(
          Refusal.UNAVAILABLE,
          "changeset "
              + first.end
              + (load == null ? ": the disk has" : ": the target regions have")
              + " not taken it for "
              + tookMs
              + " ms");
    }
  }

  // ---------------------------------------------------------------- for the session

  /** Whether it is this side's turn: a file waits for room, or the first is worked on. */
  boolean working() {
    return worksOn(changesets.peek()) || changesets.stream().anyMatch(Changeset::waitsForRoom);
  }

  private boolean worksOn(Changeset first) {
    return load != null || first != null && first.state == State.FINISHING;
  }

  /** Lets go of what is not being applied. */
  void end() {
    if (ended) {
      return;
    }
    ended = true;
    for (Changeset changeset : changesets) {
      if (changeset.canBeLetGo()) {
        out.want(new SessionEffect.Release(changeset.end));
      }
    }
  }

  private void refuse(Refusal why, String text) {
    sayLast(new Frame.Refused(why, text));
  }

  /** What becomes of a load once the session has ended is not the sender's to hear. */
  private void sayLast(Frame.FromReceiver last) {
    if (!ended) {
      out.sayLast(last);
      end();
    }
  }

  /** Null when there is none that is in this state. */
  private Changeset changeset(long end, State state) {
    for (Changeset changeset : changesets) {
      if (changeset.end == end) {
        return changeset.state == state ? changeset : null;
      }
    }
    return null;
  }
}
