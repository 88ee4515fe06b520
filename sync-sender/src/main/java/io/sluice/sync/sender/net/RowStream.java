package io.sluice.sync.sender.net;

import io.sluice.common.sync.Linger;
import io.sluice.common.sync.frame.Frame;
import io.sluice.common.sync.frame.FrameEncoder;
import io.sluice.common.sync.frame.RowContent;
import io.sluice.common.sync.rows.RowEncoder;
import io.sluice.sync.sender.core.FeedEvent;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.ReadyRows;
import io.sluice.sync.sender.port.RowBounds;
import java.io.IOException;
import java.util.List;

/**
 * The sending end of the rows of one connection. The encoder has state, so every result of {@link
 * #encode} must be sent, in order. One thread at a time.
 */
public final class RowStream {
  /**
   * The least time between two changesets of a feed that has caught up. It bounds the share of CPU
   * and disk syncs that a pipe takes from a fast writer.
   */
  private static final long LINGER_MS_MIN = 25;

  private final RowEncoder encoder = new RowEncoder();
  private final RowBounds bounds;

  /** Begins the stream that the receiver has accepted. */
  public RowStream(Frame.RowsAccepted accepted) {
    this.bounds = new RowBounds(accepted.positions());
  }

  public RowBounds bounds() {
    return bounds;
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
    long lingerMs = rows.more() ? 0 : Math.max(LINGER_MS_MIN, linger.ms());
    return new FeedEvent.OpenedRows(
        token, range.end(), range.cutBy(), range.via(), frames, bytes, lingerMs);
  }
}
