package io.sluice.sync.sender.iotdb;

import io.sluice.common.config.HostPort;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.time.MonotonicClock;
import io.sluice.sync.sender.config.PipeSpec;
import io.sluice.sync.sender.core.Trouble;
import io.sluice.sync.sender.port.ChangesetFile;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.ReadyRows;
import io.sluice.sync.sender.port.RowBounds;
import io.sluice.sync.sender.port.SourceRegion;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides what a pipe sends next of one region to IoTDB, and keeps its position (ADR 64).
 *
 * <p>IoTDB may lose rows that it has acknowledged, but not a file that it has loaded. Rows are
 * therefore only an advance copy: every range is also sent as a file, and only files and deletions
 * move the position. One thread calls the methods, and any thread may read the two indexes.
 */
final class RegionDelivery {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");

  /** After IoTDB has rejected rows, only files are sent for this long. */
  private static final long FILES_ONLY_MS = 60_000;

  private static final int CHANGESET_POINTS = 12_000;

  private final PipeSpec pipe;
  private final SourceRegion region;
  private final UUID receiver;
  private final ChangesetWriter writer;
  private final MonotonicClock clock;

  /** IoTDB durably has everything up to this log index. */
  private volatile long position;

  /** IoTDB has acknowledged everything up to this log index on the current connection. */
  private volatile long sentTo;

  /** Everything up to this log index is sent as files, which are much smaller than rows. */
  private long filesUpTo;

  private long rowsFromMs = Long.MIN_VALUE;
  private boolean leadershipConfirmed;

  /** The result of a step. */
  enum Outcome {
    /** The next changeset may be ready. */
    MORE,
    /** The newest rows were sent. */
    ROWS_SENT,
    /** Nothing can be sent until the region advances. */
    IDLE
  }

  RegionDelivery(PipeSpec pipe, SourceRegion region, HostPort sink, MonotonicClock clock) {
    this.pipe = pipe;
    this.region = region;
    // IoTDB tells a sender no identity, so its address must serve as one.
    this.receiver = UUID.nameUUIDFromBytes(sink.toString().getBytes(StandardCharsets.UTF_8));
    this.writer = new ChangesetWriter(pipe.scope().prefix(), region.database(), clock);
    this.clock = clock;
    this.position = region.delivered(pipe.number(), receiver);
    this.sentTo = position;
  }

  long position() {
    return position;
  }

  long sentTo() {
    return sentTo;
  }

  /** Returns to the position, because IoTDB may have lost the rows after it. */
  void rewind() {
    sentTo = position;
    filesUpTo = region.lastDataIndex();
    leadershipConfirmed = false;
  }

  /** Sends at most one changeset. */
  Outcome step(IotdbSession session, ChangesetWriter.Progress progress) throws IOException {
    try {
      long lastDataIndex = region.lastDataIndex();
      Optional<ReadyRange> sealed = region.openNextAfter(position, wanted(Optional.empty()));
      if (sealed.isPresent()) {
        deliver(sealed.get(), session, progress);
        return Outcome.MORE;
      }
      return lastDataIndex <= sentTo ? Outcome.IDLE : sendRows(session);
    } catch (RejectedException e) {
      writer.distrustSchema();
      throw e;
    }
  }

  private Wanted wanted(Optional<RowBounds> rows) {
    return new Wanted(pipe.number(), pipe.scope(), pipe.syncDeletions(), receiver, 0, rows);
  }

  private void deliver(ReadyRange range, IotdbSession session, ChangesetWriter.Progress progress)
      throws IOException {
    if (range.file().isEmpty()) {
      // Recording extends the log, so doing it for every empty range would never end.
      if (position < region.lastDataIndex()) {
        region.recordDelivery(pipe.number(), receiver, range.end());
      }
      advanceTo(range.end(), Math.max(sentTo, range.end()));
      return;
    }
    List<SeriesConflict> conflicts;
    try (ChangesetFile changeset = range.file().get()) {
      confirmLeadership();
      conflicts = writer.apply(changeset, session, progress);
    }
    if (conflicts.isEmpty()) {
      region.recordDelivery(pipe.number(), receiver, range.end());
      // The file may have overwritten later rows that were sent before it, so they are sent again.
      advanceTo(range.end(), range.end());
    } else {
      quarantine(range.end(), conflicts);
    }
  }

  /** IoTDB cannot reject a deposed leader, whose old values would replace newer ones. */
  private void confirmLeadership() throws IOException {
    if (!leadershipConfirmed) {
      region.recordDelivery(pipe.number(), receiver, position);
      leadershipConfirmed = true;
    }
  }

  private void advanceTo(long durable, long sent) {
    position = durable;
    sentTo = sent;
    region.releaseRows(pipe.number(), durable);
  }

  private void quarantine(long sinceIndex, List<SeriesConflict> conflicts) throws IOException {
    SeriesConflict first = conflicts.get(0);
    String text = first.device() + "." + first.measurement() + ": " + first.reason();
    if (region.quarantine(pipe.number(), sinceIndex, conflicts) == 0) {
      throw new RejectedException(Trouble.Cause.CONFLICT, text);
    }
    LOG.warn("pipe {}: {} series are quarantined, such as {}", pipe.name(), conflicts.size(), text);
  }

  private Outcome sendRows(IotdbSession session) throws IOException {
    // Only files move the position, so the slices of a history would pile up ahead of it.
    boolean sendsHistory = region.completeTo(pipe.number(), position) < position;
    Optional<ReadyRange> next =
        position >= filesUpTo && !sendsHistory && clock.nowMs() >= rowsFromMs
            ? region.openNextAfter(
                sentTo, wanted(Optional.of(new RowBounds(List.of(), CHANGESET_POINTS, 0))))
            : Optional.empty();
    next.flatMap(ReadyRange::file).ifPresent(ChangesetFile::close);
    Optional<ReadyRows> rows = next.flatMap(ReadyRange::rows);
    if (rows.isEmpty()) {
      region.sealSoon();
      return Outcome.IDLE;
    }
    try {
      writer.insert(rows.get().batches(), session);
    } catch (RejectedException e) {
      LOG.info(
          "pipe {} sends files instead of rows for {} ms: {}",
          pipe.name(),
          FILES_ONLY_MS,
          e.getMessage());
      rowsFromMs = clock.nowMs() + FILES_ONLY_MS;
      writer.distrustSchema();
      return Outcome.MORE;
    }
    sentTo = next.get().end();
    return rows.get().more() ? Outcome.MORE : Outcome.ROWS_SENT;
  }
}
