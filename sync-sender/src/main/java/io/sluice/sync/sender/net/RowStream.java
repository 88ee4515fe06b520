package io.sluice.sync.sender.net;

import io.sluice.common.sync.Linger;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameEncoder;
import io.sluice.common.sync.frame.RowContent;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.sync.rows.RowEncoder;
import io.sluice.common.sync.rows.RowFormat;
import io.sluice.common.sync.rows.RowSizes;
import io.sluice.sync.sender.core.FeedEffect;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.ReadyRows;
import io.sluice.sync.sender.port.RowBounds;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The sending end of the rows of one connection. The encoder has state, so every result of {@link
 * #encode} must be sent, in order. One thread at a time.
 */
public final class RowStream {
  /** The least time between two changesets of a feed that has caught up. */
  private static final long LINGER_MS_MIN = 25;

  /**
   * The linger that each write of a changeset earns. Above 200 writes per second, every changeset
   * is therefore larger than the last, until the linger reaches {@link #BUSY_LINGER_MS_MAX}. This
   * bounds the share of CPU and disk syncs that a pipe takes from a fast writer.
   */
  private static final long LINGER_MS_PER_WRITE = 5;

  static final long BUSY_LINGER_MS_MAX = 200;

  /** Rows take about a byte per point, but can take eight. */
  private static final int REDUCTION = 8;

  /**
   * Rows cannot continue in the middle, so a write that fills this many windows travels as a file.
   */
  private static final int FILE_WINDOWS = 12;

  private static final long FILE_BYTES_MIN = 24 << 10;

  private final RowEncoder encoder;
  private final List<Long> positions;

  /** Begins the stream that the receiver has accepted. */
  public RowStream(Frame.RowsAccepted accepted, int protocolVersion) {
    this.encoder = new RowEncoder(RowFormat.ofProtocol(protocolVersion));
    this.positions = accepted.positions();
  }

  /** Returns the bounds of the changeset that the feed wants. */
  public RowBounds bounds(FeedEffect.OpenNext wanted) {
    return new RowBounds(
        positions, wanted.rowPoints(), wanted.fileEnd(), (int) wanted.turn().sliceBytes());
  }

  /** Asks the region for its next changeset. */
  interface Opener {
    Optional<ReadyRange> open(RowBounds bounds) throws IOException;
  }

  /** Opens a changeset whose new rows suit the link's window and the rest of the budget. */
  Optional<ReadyRange> open(FeedEffect.OpenNext wanted, long budgetBytes, Opener region)
      throws IOException {
    RowBounds bounds = bounds(wanted);
    long windowBytes = wanted.turn().windowBytes();
    Optional<ReadyRange> next = region.open(bounds);
    if (!newRowsExceed(next, windowBytes)) {
      return next;
    }
    int points = bounds.points() / REDUCTION;
    next = region.open(new RowBounds(positions, points, bounds.fileEnd(), bounds.slicePoints()));
    long riskedBytes = wanted.repeats() ? 0 : Math.min(budgetBytes, FILE_WINDOWS * windowBytes);
    return newRowsExceed(next, Math.max(FILE_BYTES_MIN, riskedBytes))
        ? region.open(
            new RowBounds(positions, points, next.orElseThrow().end(), bounds.slicePoints()))
        : next;
  }

  private static boolean newRowsExceed(Optional<ReadyRange> range, long bytes) {
    return range
        .filter(ReadyRange::hasNewPoints)
        .flatMap(ReadyRange::rows)
        .filter(
            rows ->
                RowSizes.exceed(
                    rows.batches().stream().flatMap(batch -> batch.columns().stream()).toList(),
                    bytes))
        .isPresent();
  }

  /** Turns a range that has {@link ReadyRange#rows} into the answer to an OpenNext. */
  public FeedEvent.OpenedRows encode(long token, ReadyRange range, long epoch, Linger linger)
      throws IOException {
    ReadyRows rows = range.rows().orElseThrow();
    List<Frame.FromSender> frames =
        rows.batches().isEmpty()
            ? List.of(new Frame.Passed(range.start(), range.end(), epoch))
            : RowContent.encode(encoder, range.start(), range.end(), epoch, rows.batches());
    long bytes = 0;
    for (Frame frame : frames) {
      bytes += FrameEncoder.lengthBytes(frame);
    }

    long lingerMs = rows.more() ? 0 : Math.max(leastLingerMs(range, rows), linger.ms());
    return new FeedEvent.OpenedRows(
        token, range.end(), range.cutBy(), range.via(), frames, bytes, lingerMs);
  }

  private static long leastLingerMs(ReadyRange range, ReadyRows rows) {
    // Both are upper bounds: the indexes of a shared log also count the writes of other regions.
    long points = rows.batches().stream().mapToLong(RowBatch::points).sum();
    long writes = Math.min(range.end() - range.start(), points);
    return Math.max(LINGER_MS_MIN, Math.min(BUSY_LINGER_MS_MAX, writes * LINGER_MS_PER_WRITE));
  }
}
