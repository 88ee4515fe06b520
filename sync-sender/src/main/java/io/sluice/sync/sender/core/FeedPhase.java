package io.sluice.sync.sender.core;

import io.sluice.common.state.EventFit;
import io.sluice.common.sync.frame.Frame;

/**
 * The phases of a feed, with the events that lead from each to the next:
 *
 * <pre>
 * IDLE          Run, Stop, Drop            CONNECTING
 * WAITING       Tick at its time, Run,     CONNECTING
 *               Stop, Drop
 * CONNECTING    Connected                  OPENING
 *               Lost, Tick past its time   WAITING
 * OPENING       Greeting, then Claimed     HELLO, or NOTICE when it is not to run
 *               Greeting of a cluster that WAITING
 *               is not the receiver's,
 *               Claimed by another pipe,
 *               Unsettled
 * HELLO         Welcome                    FEEDING, or NOTICE when it is not to run
 * FEEDING       Stop, Drop                 NOTICE
 *               Conflict, SeriesLimit      QUARANTINING
 *               Probed: a better address   CONNECTING, once nothing is under way
 *               OpenFailed                 WAITING
 *               Tick, with nothing to send QUIET
 *               for long
 *               Restricted, or data while  PAUSED, or QUIET when all is sent, or CONNECTING
 *               paused                     when some data may still be sent
 * QUIET         Advanced, Tick at its      CONNECTING
 *               time, Run, Stop, Drop
 *               Advanced while paused      PAUSED
 *               PrioritiesFound            CONNECTING
 * PAUSED        Restricted, Run, Stop,     CONNECTING
 *               Drop
 * QUARANTINING  SeriesQuarantined          CONNECTING, or WAITING when all were quarantined already
 *               QuarantineFailed           WAITING
 * NOTICE        NoticeDone                 IDLE, or CONNECTING when it is to do something else now
 * </pre>
 *
 * From each phase with a connection Lost, Refused, and a Tick after too long a silence lead to
 * WAITING. A feed in the middle of a transfer stays FEEDING for a while if it has no other address.
 */
enum FeedPhase {
  IDLE,
  WAITING,
  CONNECTING,
  /** The opening is sent. */
  OPENING,
  /** HELLO is sent. */
  HELLO,
  FEEDING,
  /** All is sent; without a connection until there is more. */
  QUIET,
  /** The sink's budget or schedule allows no data; without a connection. */
  PAUSED,
  /** The refused series are being recorded; without a connection. */
  QUARANTINING,
  /** STOP or DROP is sent. */
  NOTICE;

  boolean connected() {
    return switch (this) {
      case OPENING, HELLO, FEEDING, NOTICE -> true;
      case IDLE, WAITING, CONNECTING, QUIET, PAUSED, QUARANTINING -> false;
    };
  }

  EventFit fit(FeedEvent event) {
    if (event instanceof FeedEvent.Received received) {
      return fit(received.frame());
    } else if (event instanceof FeedEvent.Connected) {
      return only(CONNECTING);
    } else if (event instanceof FeedEvent.Lost) {
      return EventFit.expectedIf(connected() || this == CONNECTING);
    } else if (event instanceof FeedEvent.SeriesQuarantined
        || event instanceof FeedEvent.QuarantineFailed) {
      return only(QUARANTINING);
    } else if (event instanceof FeedEvent.Claimed || event instanceof FeedEvent.Unsettled) {
      return lateBut(OPENING);
    } else if (event instanceof FeedEvent.Opened
        || event instanceof FeedEvent.OpenedEmpty
        || event instanceof FeedEvent.OpenedRows
        || event instanceof FeedEvent.Lingered
        || event instanceof FeedEvent.Owes
        || event instanceof FeedEvent.NoRange
        || event instanceof FeedEvent.OpenFailed
        || event instanceof FeedEvent.PropertiesRead
        || event instanceof FeedEvent.PropertiesReadFailed
        || event instanceof FeedEvent.Sent
        || event instanceof FeedEvent.Delivered
        || event instanceof FeedEvent.Capacity
        || event instanceof FeedEvent.Streamed) {
      return lateBut(FEEDING);
    }
    return EventFit.EXPECTED;
  }

  private EventFit fit(Frame.FromReceiver frame) {
    if (frame instanceof Frame.Greeting) {
      return only(OPENING);
    } else if (frame instanceof Frame.Welcome) {
      return only(HELLO);
    } else if (frame instanceof Frame.NoticeDone) {
      return only(NOTICE);
    } else if (frame instanceof Frame.FileAccept
        || frame instanceof Frame.Applied
        || frame instanceof Frame.Conflict
        || frame instanceof Frame.OfRoom
        || frame instanceof Frame.OfProperties
        || frame instanceof Frame.Shared) {
      // The receiver sent it before it read the notice.
      return this == NOTICE ? EventFit.LATE : only(FEEDING);
    }
    return EventFit.expectedIf(
        connected()
            && (frame instanceof Frame.Refused
                || frame instanceof Frame.Wait
                || frame instanceof Frame.Pong
                || frame instanceof Frame.OfRows));
  }

  private EventFit only(FeedPhase phase) {
    return EventFit.expectedIf(this == phase);
  }

  private EventFit lateBut(FeedPhase phase) {
    return this == phase ? EventFit.EXPECTED : EventFit.LATE;
  }
}
