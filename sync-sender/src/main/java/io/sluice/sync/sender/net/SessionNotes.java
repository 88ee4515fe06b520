package io.sluice.sync.sender.net;

import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.Coverage;
import io.sluice.common.sync.Linger;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.Opening;
import io.sluice.sync.sender.core.link.SendTurns;
import io.sluice.sync.sender.port.Pace;
import io.sluice.sync.sender.port.ReadyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * What a feed notes about the changesets of one connection, between opening and announcing them.
 * Thread-safe.
 */
public final class SessionNotes {
  /** Rows of this size never count as a burst. */
  private static final long BURST_BYTES_MIN = 4_096;

  /** Without priorities, a burst delays only rows that are hardly more urgent than itself. */
  private static final int UNRANKED_BURST_WINDOWS = 3;

  private final LagMeter lag = new LagMeter();
  private final BulkHold hold = new BulkHold();

  /** By the end of the changeset. */
  private final NavigableMap<Long, Note> notes = new TreeMap<>();

  /** The fingerprint of the coverage that the receiver has; null for none. */
  private UUID told;

  private final NavigableSet<Long> streamed = new TreeSet<>(Set.of(0L));

  /** The rows that a linger collects are no burst. */
  private long lingerSeconds;

  /** The settled index that the receiver has got; -1 for none. */
  private long settledTo = -1;

  private Coverage latest;
  private boolean fits;
  private boolean complete;

  private record Note(Optional<ReadyRange.Written> written, Optional<Coverage> completes) {}

  /** Notes the coverage with which the session begins. */
  public synchronized void received(Frame.KnownCoverage known) {
    told = known.fingerprint();
  }

  /**
   * Returns the pace for the next changeset.
   *
   * @param bulkHeld whether a gap takes the new rows of the bulk
   */
  public synchronized Pace pace(
      BacklogOrder order, boolean bulkPaused, boolean bulkHeld, SendTurns.Turn turn, long nowMs) {
    long burstBytes =
        Math.max(BURST_BYTES_MIN, turn.windowBytes())
            * ((order.priorities().isEmpty() ? UNRANKED_BURST_WINDOWS : 1) + lingerSeconds);
    Pace.Lag now = lag.take(nowMs);
    boolean rested = now == Pace.Lag.NONE && hold.ends(bulkHeld, nowMs);
    return new Pace(
        order, bulkPaused, rested ? Pace.Lag.RESTED : now, turn.sliceUrgency(), burstBytes);
  }

  /**
   * Returns the end of the last changeset up to a position that had points and was not a slice, or
   * 0.
   */
  public synchronized long streamedTo(long position) {
    long end = streamed.floor(position);
    streamed.headSet(end).clear();
    return end;
  }

  /** Notes what the region has answered. */
  public synchronized void opened(Optional<ReadyRange> next, Linger linger, long nowMs) {
    lag.opened(next, linger, nowMs);
    lingerSeconds = linger.ms() / 1_000;
    next.filter(ReadyRange::hasNewPoints).ifPresent(range -> streamed.add(range.end()));
    next.ifPresent(range -> notes.put(range.end(), new Note(range.written(), range.completes())));
  }

  /** Returns the frame for a settled index, unless the receiver knows it or cannot use it. */
  public synchronized Optional<Frame.Settled> settled(long index, int version) {
    if (version < Opening.VERSION_8 || index <= settledTo) {
      return Optional.empty();
    }
    settledTo = index;
    return Optional.of(new Frame.Settled(index));
  }

  /** Returns the frames that must precede this one in a version of the protocol. */
  public synchronized List<Frame.FromSender> before(Frame.FromSender frame, int version) {
    long end = endOf(frame);
    Note note = notes.get(end);
    notes.headMap(end, true).clear();
    if (note == null || version < Opening.VERSION_5) {
      return List.of();
    }
    List<Frame.FromSender> frames = new ArrayList<>();
    Optional<ReadyRange.Written> written =
        note.written().filter(any -> !(frame instanceof Frame.Passed));
    written.ifPresent(range -> frames.add(new Frame.WrittenAfter(range.after())));
    if (version >= Opening.VERSION_6) {
      written
          .filter(range -> range.upTo() < end)
          .ifPresent(range -> frames.add(new Frame.WrittenUpTo(range.upTo())));
      tell(note.completes(), frames);
    }
    return List.copyOf(frames);
  }

  private void tell(Optional<Coverage> completes, List<Frame.FromSender> frames) {
    if (completes.isPresent() && !completes.get().equals(latest)) {
      latest = completes.get();
      fits = latest.bytes().length <= Coverage.BYTES_MAX;
      if (fits && !latest.fingerprint().equals(told)) {
        told = latest.fingerprint();
        frames.add(new Frame.Covers(latest));
      }
    }
    if (complete != (completes.isPresent() && fits)) {
      complete = !complete;
      frames.add(new Frame.Complete(complete));
    }
  }

  /** Returns the end of the changeset that a frame announces, or 0. */
  private static long endOf(Frame.FromSender frame) {
    if (frame instanceof Frame.FileBegin file) {
      return file.end();
    } else if (frame instanceof Frame.RowRange rows) {
      return rows.end();
    }
    return frame instanceof Frame.Passed passed ? passed.end() : 0;
  }
}
