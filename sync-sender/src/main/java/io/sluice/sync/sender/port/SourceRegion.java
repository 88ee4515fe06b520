package io.sluice.sync.sender.port;

import io.sluice.common.sync.BacklogOrder;
import io.sluice.common.sync.EpochHistory;
import io.sluice.common.sync.PipeId;
import io.sluice.common.sync.PipeScope;
import io.sluice.common.sync.PropertyPosition;
import io.sluice.common.sync.RegionCompleteness;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.SeriesRoom;
import io.sluice.common.sync.frame.Frame;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;

/** One region as a source: ranges of its log, sealed into files. Thread-safe; calls may block. */
public interface SourceRegion {
  UUID id();

  String database();

  /**
   * Whether the pipe ships this region now. It waits while the pipe has yet to ship a dropped
   * region with the same devices. {@link SourceRegions.Listener#ledChanged} is called when that
   * changes. Not blocking.
   */
  boolean shippedBy(long pipeNumber);

  /** Returns the dropped regions for which the pipe makes this one wait. Not blocking. */
  default List<UUID> awaitedDrops(long pipeNumber) {
    return List.of();
  }

  /**
   * Returns whether this region is dropped, and a pipe at this position has only its bulk left. Not
   * blocking.
   */
  default boolean hasFinishedPriorities(long pipeNumber, long position, BacklogOrder order) {
    return false;
  }

  EpochHistory epochs();

  /**
   * Makes {@link #epochs} end with an epoch of this leader. The default suits a region that begins
   * one at the start of every term.
   *
   * @throws IOException if this node no longer leads the region
   */
  default void beginEpoch() throws IOException {}

  /**
   * Returns the cluster's pipes as of a moment after this call began. The default confirms none.
   *
   * @throws IOException if that cannot be determined now
   */
  default List<PipeId> currentPipes() throws IOException {
    return List.of();
  }

  /**
   * Last log index there is; at or above the end of every range that was ever handed out. Read it
   * after {@link #epochs}.
   */
  long logEnd();

  /**
   * Index of the last entry that changed points or schema; nothing behind it needs to be shipped.
   */
  long lastDataIndex();

  /**
   * Returns what a pipe at this position has yet to send, including the files of gaps. The status,
   * the heartbeat and the backlog limit all use this figure.
   *
   * @param filesAfter only files that end after this log index count
   */
  Backlog backlog(long pipeNumber, long position, long filesAfter);

  /**
   * The first durable range whose end is above {@code index}, and what to ship of it as it looks
   * now, without what is quarantined or not wanted. Its start is at or below {@code index}: what
   * lies between holds nothing. A series that rejoins comes as a range of its own, before any range
   * that has it again. If the receiver accepts rows and they come next, the range has rows from
   * memory and need not be sealed.
   *
   * @return empty when no further range is durable
   * @throws IOException when it cannot be read or cut; trying again may help
   */
  Optional<ReadyRange> openNextAfter(long index, Wanted wanted) throws IOException;

  /**
   * Ranges that end at {@code sinceIndex} or later are without these series for this pipe from now
   * on; durable on return, wherever the region is led next.
   *
   * @return how many of them were not quarantined so far
   * @throws IOException when it could not be written down; it may have been
   */
  int quarantine(long pipeNumber, long sinceIndex, List<SeriesConflict> series) throws IOException;

  /**
   * Begins to record that a pipe's selection was altered, so that later writes fall under the new
   * one even while the pipe is not sending. Idempotent. Not blocking.
   */
  default void selectionChanged(long pipeNumber, PipeScope scope) {}

  /** How many series the pipe has quarantined of this region now. Not blocking. */
  QuarantineSize quarantined(long pipeNumber);

  /**
   * Omits the series with unsent points that the receiver lacks, as {@link #quarantine} does.
   * Series that are created while any of them waits are omitted too.
   *
   * @return how many series were not omitted so far
   * @throws IOException if that may not have been recorded
   */
  default int awaitRoom(long pipeNumber, PipeScope scope, UUID receiver, Frame.SeriesLimit limit)
      throws IOException {
    throw new IOException(limit.cause());
  }

  /**
   * Releases the waiting series that fit.
   *
   * @param deletions whether the pipe has SyncDelOp
   * @param position what the receiver had applied before it measured the room
   * @throws IOException if that may not have been recorded
   */
  default void admitWaiting(
      long pipeNumber, PipeScope scope, boolean deletions, long position, SeriesRoom room)
      throws IOException {}

  /** Returns whether a receiver at this position has yet to get released series. Not blocking. */
  default boolean isReleasing(long pipeNumber, long position) {
    return false;
  }

  /** Returns the path of a series that waits for room. Not blocking. */
  default Optional<String> anyWaiting(long pipeNumber) {
    return Optional.empty();
  }

  /** Forgets what a dropped pipe had quarantined, if that can be recorded now. */
  void forgetPipe(long pipeNumber, long destination);

  /**
   * Returns the next batch of changed tags, attributes and aliases, or nothing if the receiver has
   * all changes up to {@code upToIndex}.
   *
   * @param received the positions of the receiving regions
   * @param withSampling whether the receiver also accepts the sampling of series
   * @throws IOException when they cannot be read; trying again may help
   */
  default Optional<Frame.Properties> propertiesAfter(
      List<PropertyPosition> received, long upToIndex, boolean withSampling, Wanted wanted)
      throws IOException {
    return Optional.empty();
  }

  /** Returns whether a series has a stored sampling, which every pipe sends. Not blocking. */
  default boolean hasSampling() {
    return false;
  }

  /**
   * Returns the index of the pipe's last {@link #recordDelivery} for a receiver, or 0. Not
   * blocking.
   */
  default long delivered(long pipeNumber, UUID receiver) {
    return 0;
  }

  /**
   * Records the position of a pipe whose receiver stores none. It is durable on return, wherever
   * the region is led next.
   *
   * @throws IOException if it may not have been recorded, for example because another node leads
   */
  default void recordDelivery(long pipeNumber, UUID receiver, long index) throws IOException {
    throw new IOException("region " + id() + " cannot store the position of a pipe");
  }

  /** Returns whether {@link #openNextAfter} can return rows. Not blocking. */
  default boolean streams() {
    return false;
  }

  /**
   * Keeps the rows that are in memory now, because an earlier process or leader may have begun to
   * stream them for the pipe. Not blocking.
   */
  default void holdRows(long pipeNumber) {}

  /**
   * Returns the index up to which a receiver at this position lacks nothing. It is lower while the
   * pipe has a gap. Not blocking.
   */
  default long completeTo(long pipeNumber, long position) {
    return position;
  }

  /**
   * Learns that the receiver's checkpoint has reached a position. May block.
   *
   * @return the index up to which the pipe will not mix delivered rows with later ones; empty if
   *     the region promises nothing
   */
  default OptionalLong checkpointed(long pipeNumber, UUID receiver, long position) {
    return OptionalLong.empty();
  }

  /** Releases the rows up to an index, which the pipe will not send again. Not blocking. */
  default void releaseRows(long pipeNumber, long index) {}

  /** Returns the end of the last durable range, or 0 if that is unknown. Not blocking. */
  default long sealedIndex() {
    return 0;
  }

  /** A pipe waits for rows that are still in memory: seal soon after the last one. Not blocking. */
  void sealSoon();

  /**
   * Returns the urgency of the next slice of a pipe's gaps, if there is one. The lowest goes first.
   */
  default OptionalInt sliceUrgency(long pipeNumber, Pace pace) {
    return OptionalInt.empty();
  }

  /** Returns whether a pipe at this position may have to send a series with a priority. Blocks. */
  default boolean owesPriorities(long position, Wanted wanted) throws IOException {
    return position < lastDataIndex();
  }

  /**
   * Returns the index up to which a receiver at this position has the newest rows.
   *
   * @param streamedTo the end of the last changeset with points that was not a slice
   * @param withBulk whether the rows that an open gap takes count too
   */
  default long liveTo(long pipeNumber, long position, long streamedTo, boolean withBulk) {
    return position;
  }

  /** Returns whether a gap takes the new rows of the series without a priority. */
  default boolean holdsBulk(long pipeNumber) {
    return false;
  }

  /** Returns the first timestamp of the points that follow a log index, in epoch milliseconds. */
  default OptionalLong firstTimestampAfter(long index) {
    return OptionalLong.empty();
  }

  /** Returns what a receiver still lacks, unless the region cannot tell. May block. */
  default Optional<RegionCompleteness> completeness(FeedPosition feed) {
    return Optional.empty();
  }

  /**
   * Returns a number that changes when a pipe begins to owe points from before its position. Does
   * not block.
   */
  default long lastHistoryStep(long pipeNumber) {
    return 0;
  }
}
