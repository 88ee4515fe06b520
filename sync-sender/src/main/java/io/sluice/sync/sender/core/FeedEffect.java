package io.sluice.sync.sender.core;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.SeriesRoom;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.core.link.SendTurns;
import java.util.List;
import java.util.UUID;

/** What a feed tells its host to do. */
public sealed interface FeedEffect {
  /** Connect; answered by Connected or Lost. */
  record Connect(HostPort address) implements FeedEffect {}

  /** Close the connection and all open files; not answered. */
  record Disconnect() implements FeedEffect {}

  /**
   * Find out, over a separate connection, who answers at an address; answered by Probed. Disconnect
   * ends it too.
   */
  record Probe(HostPort address) implements FeedEffect {}

  /** The receiver named its nodes; other feeds of the same sink can use the addresses. */
  record Learned(UUID clusterId, List<HostPort> receivers) implements FeedEffect {}

  /** Send HELLO with the region's epoch history and log end as they are now. */
  record SendHello() implements FeedEffect {}

  record Send(Frame.FromSender frame) implements FeedEffect {}

  /** Tell the receiver that this feed's pipe was stopped or dropped. */
  record SendNotice(Frame.Notice.What what) implements FeedEffect {}

  /** Check whether this pipe may feed that cluster; answered by Claimed or Unsettled. */
  record Claim(UUID clusterId) implements FeedEffect {}

  /** Give up the claim to that cluster: a newer pipe feeds it. */
  record GiveWay() implements FeedEffect {}

  /**
   * Open the first range that ends above {@code index}; answered with the same token.
   *
   * @param appliedTo the index up to which the receiver has confirmed all ranges
   * @param rowPoints the size at which a changeset of rows ends
   * @param fileEnd the index up to which rows must go as a file; 0 for none
   */
  record OpenNext(
      long token, long index, long appliedTo, int rowPoints, long fileEnd, SendTurns.Turn turn)
      implements FeedEffect {
    /** Returns whether a lost connection has interrupted these rows before. */
    public boolean repeats() {
      return rowPoints == RowWindow.REPEATED_CHANGESET_POINTS;
    }
  }

  /**
   * Check whether a series with a priority follows the position; answered by PrioritiesFound if so.
   */
  record LookForPriorities(long position) implements FeedEffect {}

  /** Send the file's content from {@code offset} on; answered by Streamed. */
  record Stream(long token, long offset) implements FeedEffect {}

  /** The file is not needed any more. */
  record Release(long token) implements FeedEffect {}

  /**
   * Read the next batch of properties; answered with the same token by PropertiesRead or
   * PropertiesReadFailed.
   */
  record ReadProperties(
      long token, List<PropertyPosition> positions, long upToIndex, boolean withSampling)
      implements FeedEffect {}

  /**
   * Let rows accumulate; answered with the same token by Lingered, at the latest after the delay.
   */
  record Linger(long token, long delayMs) implements FeedEffect {}

  /** Have the region seal the rows in its memory soon. */
  record SealSoon() implements FeedEffect {}

  /**
   * Write down that this pipe sends the region without these series from the range that ends at
   * {@code sinceIndex} on; answered by SeriesQuarantined or QuarantineFailed.
   */
  record QuarantineSeries(long sinceIndex, List<SeriesConflict> series) implements FeedEffect {}

  /** Omits the series that the receiver lacks; answered like {@link QuarantineSeries}. */
  record AwaitRoom(Frame.SeriesLimit limit) implements FeedEffect {}

  /** Releases the waiting series that fit into the room that was measured at a position. */
  record AdmitWaiting(long position, SeriesRoom room) implements FeedEffect {}

  /** Write a line to sync.log. */
  record Log(boolean warn, String text) implements FeedEffect {}

  /**
   * The receiver has confirmed STOP or DROP.
   *
   * @param dropped whether it was DROP, which ends the feed
   */
  record Finished(boolean dropped) implements FeedEffect {}
}
