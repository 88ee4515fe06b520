package io.sluice.sync.sender.iotdb;

import io.sluice.common.iotdb.IotdbNames;
import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.MonotonicClock;
import io.sluice.common.time.WallClock;
import io.sluice.sync.sender.core.Trouble;
import io.sluice.sync.sender.port.ChangesetFile;
import io.sluice.sync.sender.port.DeletedPoints;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the changesets of one region to IoTDB, so that a later write wins there (ADR 64).
 *
 * <p>IoTDB ranks a memtable by the time at which it was opened once it is a file, and above all
 * files until then. A FLUSH therefore follows every file. Not thread-safe.
 */
final class ChangesetWriter {
  private static final Logger LOG = LoggerFactory.getLogger("sync.sender");
  private static final int PIECE_BYTES_MIN = 4 << 10;
  private static final int PIECE_BYTES_MAX = 2 << 20;

  /** Pieces grow while each takes less than this, so that a slow link still shows progress. */
  private static final long PIECE_MS = 2_000;

  /** By default, IoTDB syncs its write-ahead log every second. */
  private static final long LOG_SYNC_MS = 3_000;

  private final PathPrefix prefix;
  private final String database;
  private final MonotonicClock clock;
  private final SchemaCheck schema = new SchemaCheck();
  private int pieceBytes = 16 * PIECE_BYTES_MIN;

  private boolean flushFailureLogged;

  /** Observes the transfer of a file. */
  @FunctionalInterface
  interface Progress {
    /** Reports that IoTDB has the file up to an offset. Throws to end the transfer. */
    void reached(long offset) throws IOException;
  }

  ChangesetWriter(PathPrefix prefix, String database, MonotonicClock clock) {
    this.prefix = prefix;
    this.database = IotdbNames.path(prefix.map(database));
    this.clock = clock;
  }

  /**
   * Applies a file or a deletion, which is durable on return.
   *
   * @return the series that conflict with IoTDB's schema; if there are any, nothing was sent
   */
  List<SeriesConflict> apply(ChangesetFile changeset, IotdbSession session, Progress progress)
      throws IOException {
    Optional<DeletedPoints> deletion = changeset.deletion();
    if (deletion.isPresent()) {
      delete(deletion.get(), session);
      return List.of();
    }
    List<StoredSeries> series =
        changeset.series().stream().map(one -> one.withDevice(prefix.map(one.device()))).toList();
    List<SeriesConflict> conflicts = schema.conflicts(series, session);
    if (conflicts.isEmpty()) {
      try (ChangesetFile file = changeset.forIotdb(session.version().major(), prefix)) {
        load(file, session, progress);
      }
    }
    return conflicts.stream()
        .map(one -> new SeriesConflict(prefix.unmap(one.device()), one.measurement(), one.reason()))
        .toList();
  }

  private void load(ChangesetFile file, IotdbSession session, Progress progress)
      throws IOException {
    // IoTDB parses the name. It would append to an unfinished file that has the same one.
    String name =
        WallClock.SYSTEM.nowMs()
            + "-"
            + (UUID.randomUUID().getLeastSignificantBits() >>> 33)
            + "-0-0.tsfile";
    long offset = 0;
    try (InputStream in = Files.newInputStream(file.path())) {
      for (byte[] piece = in.readNBytes(pieceBytes);
          piece.length > 0;
          piece = in.readNBytes(pieceBytes)) {
        long startMs = clock.nowMs();
        session.append(name, offset, piece);
        adaptPieces(piece.length, clock.nowMs() - startMs);
        offset += piece.length;
        progress.reached(offset);
      }
    }
    session.load(name, offset);
    // If loading fails, IoTDB may insert the points as tablets and still report success.
    makeDurable(session);
  }

  private void adaptPieces(int bytes, long tookMs) {
    if (tookMs > 2 * PIECE_MS) {
      pieceBytes = Math.max(PIECE_BYTES_MIN, pieceBytes / 2);
    } else if (tookMs < PIECE_MS && bytes == pieceBytes) {
      pieceBytes = Math.min(PIECE_BYTES_MAX, pieceBytes * 2);
    }
  }

  private void delete(DeletedPoints deletion, IotdbSession session) throws IOException {
    List<String> paths = deletion.paths().stream().map(prefix::map).map(IotdbNames::path).toList();
    session.delete(new DeletedPoints(deletion.times(), deletion.series(), paths));
    makeDurable(session);
  }

  /**
   * Inserts rows, which IoTDB may lose again.
   *
   * @param batches with the receiver's paths
   * @throws RejectedException if IoTDB does not accept all of them
   */
  void insert(List<RowBatch> batches, IotdbSession session) throws IOException {
    for (RowBatch batch : batches) {
      List<SeriesConflict> conflicts =
          schema.conflicts(batch.columns().stream().map(SeriesPoints::series).toList(), session);
      if (!conflicts.isEmpty()) {
        throw new RejectedException(
            Trouble.Cause.CONFLICT, "a series conflicts with IoTDB's schema");
      }

      session.insert(batch);
    }
  }

  /** Compares the schemas again before the next changeset. */
  void distrustSchema() {
    schema.forget();
  }

  /** Flushes IoTDB's memtables, or else waits until it has synced its write-ahead log. */
  private void makeDurable(IotdbSession session) throws IOException {
    try {
      session.flush(database);
    } catch (RejectedException e) {
      if (!flushFailureLogged) {
        flushFailureLogged = true;
        LOG.warn(
            "{}. An overwritten point of {} may show its old value until IoTDB flushes by itself.",
            e.getMessage(),
            database);
      }
      session.confirmAliveAfter(LOG_SYNC_MS);
    }
  }
}
