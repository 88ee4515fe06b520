package io.sluice.sync.sender.core;

import io.sluice.common.sync.Route;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.core.link.SendTurns;
import java.util.List;

/**
 * The ranges of one session: opened ahead of time, announced, streamed in order, and released when
 * they are applied. Adds what is to be done to the feed's effects. Pure; owned by one feed.
 */
final class RangeFlow {
  /** Each announced file stays open at both ends. */
  private static final int ANNOUNCED_MAX = 128;

  /** A longer linger would make a waiting slice miss its turn. */
  private static final long WAITING_LINGER_MS_MAX = 200;

  private final int changesetsMax;
  private final List<FeedEffect> effects;
  private final Window window = new Window();
  private final RateMeter rate = new RateMeter();
  private final SendTurns turns;
  private RowWindow rows = new RowWindow();

  /** Null between two sessions. */
  private SendTurns.Session share;

  /** Token of the range after which the feed lingers, 0 for none. */
  private long lingering;

  private long lingeringSinceMs;

  /**
   * Rows that wait until the files before them are sent; null for none. They cannot be applied
   * sooner, and would use up a brief connection before the files make any progress.
   */
  private FeedEvent.OpenedRows waiting;

  /** Begins no further ranges, since the feed is about to move to another address. */
  private boolean draining;

  /** The log index up to which all is known to be applied; kept when the session ends. */
  private long position;

  /** End of the last announced range. */
  private long announcedTo;

  /** More than {@link #changesetsMax} files are announced while they are smaller than this. */
  private long capacityBytes;

  /** What the receiver had of unapplied files when the last session ended. */
  private long stagedBytes;

  /**
   * The end of a large changeset of rows that a lost connection has interrupted. Rows cannot
   * continue in the middle, so they are repeated in steps that a brief connection can complete.
   */
  private long interruptedTo;

  /**
   * The end of such a step that was interrupted too, or of an interrupted file. It continues as a
   * file.
   */
  private long fileEnd;

  /** The end of the session's first changeset that is not empty. */
  private long firstContentEnd;

  private long tokens;

  /** The index of the last CutBy frame of this session. */
  private long toldCutBy;

  private Route toldVia = Route.HERE;

  /** Token of the range being opened, 0 for none. */
  private long opening;

  /** Whether the region had no further range when last asked, and has not grown since. */
  private boolean exhausted;

  /** Whether no range is opened until the announced files are applied. */
  private boolean postponed;

  private boolean caughtUp;

  private long appliedAtMs;

  RangeFlow(int changesetsMax, SendTurns turns, List<FeedEffect> effects) {
    this.turns = turns;
    this.changesetsMax = changesetsMax;
    this.effects = effects;
  }

  /** A session begins: ranges that end above {@code start} are to be shipped. */
  void begin(long start, long nowMs) {
    share = turns.open(nowMs);
    firstContentEnd = Long.MAX_VALUE;
    capacityBytes = 0;
    toldCutBy = 0;
    toldVia = Route.HERE;
    draining = false;
    position = start;
    announcedTo = start;
    exhausted = false;
    caughtUp = false;
    openNext(nowMs);
  }

  /** The session has ended, and with it all its ranges. */
  void end() {
    stagedBytes = receivedBytes();
    if (flowing()) {
      share.close();
    }
    share = null;
    if (window.receivedBytes() > 0) {
      fileEnd = Math.max(fileEnd, window.oldestEnd());
    }
    window.clear();
    long largeEnd = rows.firstLargeEnd();
    if (largeEnd <= interruptedTo) {
      fileEnd = Math.max(fileEnd, largeEnd);
    }
    interruptedTo = Math.max(interruptedTo, largeEnd);
    rows = new RowWindow();
    waiting = null;
    lingering = 0;
    opening = 0;
    caughtUp = false;
  }

  /** Begins nothing new until the session ends. */
  void drain() {
    draining = true;
  }

  /** Whether the connection can be closed without sending any bytes again. */
  boolean drained() {
    return !window.travelling() && rows.isEmpty();
  }

  boolean isEmpty() {
    return window.isEmpty() && rows.isEmpty();
  }

  /** The region may have grown: asks for the next range. */
  void lookAgain(long nowMs) {
    exhausted = false;
    if (flowing()) {
      openNext(nowMs);
    }
  }

  void opened(FeedEvent.Opened opened, long nowMs) {
    if (!takes(opened.token())) {
      // It was opened for an earlier connection.
      effects.add(new FeedEffect.Release(opened.token()));
      return;
    }
    window.add(opened.token(), opened.end(), opened.lengthBytes());
    countFiles(nowMs);
    announcedTo = opened.end();
    exhausted = false;
    tellCut(opened.cutBy());
    tellVia(opened.via());
    firstContentEnd = Math.min(firstContentEnd, opened.end());
    effects.add(
        new FeedEffect.Send(
            new Frame.FileBegin(
                opened.start(),
                opened.end(),
                opened.epoch(),
                opened.lengthBytes(),
                opened.crc32c(),
                opened.content())));
    openNext(nowMs);
  }

  void openedRows(FeedEvent.OpenedRows opened, long nowMs) {
    if (opened.token() == opening) {
      waiting = opened;

      sendWaitingRows(nowMs);
    }
  }

  private void sendWaitingRows(long nowMs) {
    FeedEvent.OpenedRows opened = waiting;
    if (opened == null || !window.allStreamed() || !takes(opened.token())) {
      return;
    }
    waiting = null;
    boolean last = opened.lingerMs() > 0;
    rows.add(new RowWindow.Sent(opened.end(), opened.bytes()));
    share.sent(opened.end(), opened.bytes(), nowMs);
    if (announcedTo < interruptedTo) {
      // The last step also takes rows that were written after the interruption.
      interruptedTo = Math.max(interruptedTo, opened.end());
    }
    announcedTo = opened.end();
    exhausted &= last;
    caughtUp = exhausted;
    tellCut(opened.cutBy());
    if (!(opened.frames().get(0) instanceof Frame.Passed)) {
      tellVia(opened.via());
      firstContentEnd = Math.min(firstContentEnd, opened.end());
    }
    opened.frames().forEach(frame -> effects.add(new FeedEffect.Send(frame)));
    if (last) {
      lingering = opened.token();
      lingeringSinceMs = nowMs;
      long lingerMsMax = share.waits() ? WAITING_LINGER_MS_MAX : Long.MAX_VALUE;
      effects.add(new FeedEffect.Linger(lingering, Math.min(lingerMsMax, opened.lingerMs())));
    }
    openNext(nowMs);
  }

  void lingered(long token, long nowMs) {
    if (token == lingering) {
      endLinger(nowMs);
    }
  }

  void endLinger(long nowMs) {
    lingering = 0;
    openNext(nowMs);
  }

  /** Returns whether the feed is lingering, and has been for at least this time. */
  boolean hasLingered(long ms, long nowMs) {
    return lingering != 0 && nowMs - lingeringSinceMs >= ms;
  }

  /** The region has grown. */
  void advanced(long nowMs) {
    caughtUp &= flowing() && lingering == 0 && hasRoom();
    lookAgain(nowMs);
  }

  void openedEmpty(FeedEvent.OpenedEmpty empty, long nowMs) {
    if (takes(empty.token())) {
      window.add(empty.token(), empty.end(), 0);
      announcedTo = empty.end();
      exhausted = false;
      tellCut(empty.cutBy());
      effects.add(new FeedEffect.Send(new Frame.Passed(empty.start(), empty.end(), empty.epoch())));
      openNext(nowMs);
    }
  }

  private void tellCut(long by) {
    if (by > toldCutBy) {
      toldCutBy = by;
      effects.add(new FeedEffect.Send(new Frame.CutBy(by)));
    }
  }

  private void tellVia(Route via) {
    if (!via.equals(toldVia)) {
      toldVia = via;
      effects.add(new FeedEffect.Send(new Frame.Via(via)));
    }
  }

  /**
   * @return whether nothing is left: all there is was announced, and is applied
   */
  boolean noRange(FeedEvent.NoRange none, long nowMs) {
    if (!takes(none.token())) {
      return false;
    }
    if (!exhausted) {
      // The region grew while it was asked.
      openNext(nowMs);
      return false;
    }
    caughtUp = none.lastDataIndex() <= announcedTo;
    if (!caughtUp) {
      effects.add(new FeedEffect.SealSoon());
    }
    return caughtUp();
  }

  /**
   * Returns whether the session must fail. The copies of announced files may have taken the disk
   * space, so these files are sent first.
   */
  boolean openFailed(long token) {
    if (!takes(token)) {
      return false;
    }
    exhausted = false;
    caughtUp = false;
    postponed = window.lengthBytes() > 0;
    return !postponed;
  }

  /** Whether the token is that of the range being opened; if so, none is any more. */
  private boolean takes(long token) {
    if (opening != token || !flowing()) {
      return false;
    }
    opening = 0;
    share.endTurn();
    return true;
  }

  void accepted(Frame.FileAccept accept, long nowMs) {
    window.accepted(accept.end(), accept.offset());
    sendNext(nowMs);
  }

  long bytesPerSecond(long nowMs) {
    return rate.bytesPerSecond(nowMs);
  }

  void delivered(FeedEvent.Delivered delivered, long nowMs) {
    rate.add(nowMs, delivered.bytes());
    window.delivered(delivered.end(), delivered.bytes());
    countFiles(nowMs);
  }

  private void countFiles(long nowMs) {
    share.filesLeft(window.lengthBytes() - window.receivedBytes(), nowMs);
  }

  void owes(FeedEvent.Owes owes, long nowMs) {
    if (owes.token() == opening && share.owes(owes.urgency(), nowMs)) {
      exhausted = false;
    }
  }

  /** Continues if other feeds have made room on the link. */
  void tick(long nowMs) {
    exhausted &= !(share.waits() && share.hasTurn(nowMs));
    openNext(nowMs);
  }

  /** Starts the measurement of the rate with the first byte sent, not the first that arrives. */
  void sent(long nowMs) {
    rate.add(nowMs, 0);
  }

  void capacity(long bytes, long nowMs) {
    capacityBytes = bytes;
    openNext(nowMs);
  }

  /** Returns how much the receiver has of the files above the position. */
  long receivedBytes() {
    return flowing() ? window.receivedBytes() : stagedBytes;
  }

  void streamed(long token, long nowMs) {
    if (flowing()) {
      window.streamed(token);
      sendNext(nowMs);
    }
  }

  /**
   * @return false when it says nothing new
   */
  boolean applied(long end, long nowMs) {
    // Beyond what was announced it cannot be true.
    if (end <= position || end > announcedTo) {
      return false;
    }
    for (long token : window.applied(end)) {
      effects.add(new FeedEffect.Release(token));
    }
    long rowBytes = rows.applied(end);
    if (rowBytes > 0) {
      rate.add(nowMs, rowBytes);
    }
    share.applied(end, nowMs);
    countFiles(nowMs);
    position = end;
    appliedAtMs = nowMs;
    sendWaitingRows(nowMs);
    tick(nowMs);
    return true;
  }

  private void openNext(long nowMs) {
    postponed &= !window.isEmpty();
    if (opening == 0 && !postponed && !exhausted && !draining && lingering == 0 && hasRoom()) {
      // Assumed until the answer comes; lookAgain takes it back when the region grows meanwhile.
      exhausted = true;
      opening = ++tokens;
      boolean repeats = announcedTo < interruptedTo;
      SendTurns.Turn turn = share.takeTurn(nowMs);
      int points =
          repeats
              ? RowWindow.REPEATED_CHANGESET_POINTS
              : RowWindow.changesetPoints(turn.windowBytes());
      effects.add(new FeedEffect.OpenNext(opening, announcedTo, position, points, fileEnd, turn));
    }
  }

  private boolean hasRoom() {
    boolean forFiles =
        window.size() < changesetsMax
            || (window.size() < ANNOUNCED_MAX && window.lengthBytes() < capacityBytes);
    return forFiles && rows.hasRoom() && share.hasRoom();
  }

  private void sendNext(long nowMs) {
    FeedEffect.Stream next = draining ? null : window.nextToStream();
    if (next != null) {
      effects.add(next);
    }
    sendWaitingRows(nowMs);
  }

  long position() {
    return position;
  }

  /** End of the last range announced in this session; between two sessions, in the last one. */
  long announcedTo() {
    return announcedTo;
  }

  /** When the receiver last confirmed something as applied; 0 for never. */
  long appliedAtMs() {
    return appliedAtMs;
  }

  /** End of the oldest range that is not applied yet. */
  long oldestEnd() {
    return window.isEmpty() ? rows.oldestEnd() : Math.min(window.oldestEnd(), rows.oldestEnd());
  }

  /** Everything that was in the region when it was last asked is applied. */
  boolean caughtUp() {
    return flowing() && caughtUp && isEmpty();
  }

  /**
   * Returns whether the session has achieved something. Even a full receiver accepts empty ranges.
   */
  boolean hasDelivered() {
    return position >= firstContentEnd || caughtUp();
  }

  /** Whether it is caught up and the region is not being asked for more. */
  boolean nothingLeft() {
    return caughtUp() && opening == 0 && !share.waits();
  }

  private boolean flowing() {
    return share != null;
  }

  boolean hasRowsInFlight() {
    return !rows.isEmpty();
  }
}
