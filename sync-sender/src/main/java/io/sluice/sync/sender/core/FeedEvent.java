package io.sluice.sync.sender.core;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.core.link.Allowance;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/** What happens to a feed. */
public sealed interface FeedEvent {
  /** START PIPE, or this node began to lead a region of a running pipe. */
  record Run() implements FeedEvent {}

  /** STOP PIPE; the receiver is to be told. */
  record Stop() implements FeedEvent {}

  /** DROP PIPE; the receiver is to be told. */
  record Drop() implements FeedEvent {}

  record Connected() implements FeedEvent {}

  /** Could not connect, or the connection ended. */
  record Lost(String text) implements FeedEvent {}

  record Received(Frame.FromReceiver frame) implements FeedEvent {}

  /**
   * Answer to {@link FeedEffect.Claim}; the other is Unsettled.
   *
   * @param otherPipe the pipe that feeds that cluster from this region; null: the claim is ours
   */
  record Claimed(UUID clusterId, String otherPipe) implements FeedEvent {}

  /**
   * Answer to {@link FeedEffect.Claim}: an older pipe has not found its receiver yet; ask again
   * soon.
   */
  record Unsettled() implements FeedEvent {}

  /** A heartbeat or another feed of the same sink has learned the receiver's nodes. */
  record Learned(UUID clusterId, List<HostPort> receivers) implements FeedEvent {}

  /**
   * Answer to {@link FeedEffect.Probe}.
   *
   * @param clusterId of the node that answers there; null when none does, or it refuses
   * @param text why not
   */
  record Probed(HostPort address, UUID clusterId, String text) implements FeedEvent {}

  /**
   * A range is ready to ship.
   *
   * @param token of the {@link FeedEffect.OpenNext}
   * @param via see {@link io.sluice.sync.sender.port.ReadyRange#via}
   * @param cutBy see {@link io.sluice.sync.sender.port.ReadyRange#cutBy}
   */
  record Opened(
      long token,
      long start,
      long end,
      long epoch,
      long cutBy,
      Route via,
      long lengthBytes,
      int crc32c,
      Frame.Content content)
      implements FeedEvent {}

  /**
   * A range from memory is ready to send.
   *
   * @param frames its announcement and content
   * @param bytes the length of the frames
   * @param lingerMs how long to wait before the next range is opened; 0 if that is ready already
   */
  record OpenedRows(
      long token,
      long end,
      long cutBy,
      Route via,
      List<Frame.FromSender> frames,
      long bytes,
      long lingerMs)
      implements FeedEvent {}

  /**
   * Precedes the answer to an {@link FeedEffect.OpenNext}.
   *
   * @param urgency of the next slice; empty if the region has no gap to fill
   */
  record Owes(long token, OptionalInt urgency) implements FeedEvent {}

  /** Answer to {@link FeedEffect.LookForPriorities}. */
  record PrioritiesFound() implements FeedEvent {}

  /** Answer to {@link FeedEffect.Linger}. */
  record Lingered(long token) implements FeedEvent {}

  /** A range has nothing to ship. */
  record OpenedEmpty(long token, long start, long end, long epoch, long cutBy)
      implements FeedEvent {}

  /** There is no further durable range. */
  record NoRange(long token, long lastDataIndex) implements FeedEvent {}

  record OpenFailed(long token, String text) implements FeedEvent {}

  /**
   * Answer to {@link FeedEffect.QuarantineSeries}: it is written down.
   *
   * @param fresh how many of the series were not quarantined before
   */
  record SeriesQuarantined(int fresh) implements FeedEvent {}

  /** Answer to {@link FeedEffect.QuarantineSeries}: it is not known to be written down. */
  record QuarantineFailed(String text) implements FeedEvent {}

  /** Another cluster has written a device that this pipe sent earlier. */
  record Overwritten(Frame.Shared shared) implements FeedEvent {}

  /** The region has stored the sampling of a series for the first time. */
  record SamplingFound() implements FeedEvent {}

  /** Answer to {@link FeedEffect.ReadProperties}; without a batch if nothing has changed. */
  record PropertiesRead(long token, Optional<Frame.Properties> batch) implements FeedEvent {}

  record PropertiesReadFailed(long token, String text) implements FeedEvent {}

  /**
   * The omitted series have changed.
   *
   * @param example the path of a series that waits for room
   * @param releasing whether released series have yet to arrive
   */
  record QuarantineChanged(int conflicts, int waiting, Optional<String> example, boolean releasing)
      implements FeedEvent {}

  /** More bytes of a file were written to the socket. */
  record Sent(long bytes) implements FeedEvent {}

  /** The receiver has read {@code bytes} more of the file whose range ends at {@code end}. */
  record Delivered(long end, long bytes) implements FeedEvent {}

  /** Files of this total size must be announced in advance to keep the link busy. */
  record Capacity(long bytes) implements FeedEvent {}

  /** The connection has made progress that completes no frame yet. */
  record Heard() implements FeedEvent {}

  /** The whole file was written to the socket. */
  record Streamed(long token) implements FeedEvent {}

  /** The region's log grew, or more of it became durable. */
  record Advanced() implements FeedEvent {}

  /**
   * The sink's budget or schedule allows something else than before.
   *
   * @param newSession whether the data that may be sent has changed, so that an open session must
   *     end
   * @param notice the warning that says what is held back
   */
  record Restricted(Allowance allowance, boolean newSession, Health notice) implements FeedEvent {}

  /** Time passes. */
  record Tick() implements FeedEvent {}
}
