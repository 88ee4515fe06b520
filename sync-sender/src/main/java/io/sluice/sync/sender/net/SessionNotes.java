package io.sluice.sync.sender.net;

import io.sluice.common.sync.Linger;
import io.sluice.common.sync.frame.Frame;
import io.sluice.sync.sender.port.Pace;
import io.sluice.sync.sender.port.ReadyRange;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a feed notes about the changesets of one connection, between opening and announcing them.
 * Thread-safe.
 */
public final class SessionNotes {
  private final LagMeter lag = new LagMeter();

  /** By the end of the changeset. */
  private final NavigableMap<Long, Long> writtenAfter = new TreeMap<>();

  /** Returns the lag for the next changeset. */
  public synchronized Pace.Lag lag(long nowMs) {
    return lag.take(nowMs);
  }

  /** Notes what the region has answered. */
  public synchronized void opened(Optional<ReadyRange> next, Linger linger, long nowMs) {
    lag.opened(next, linger, nowMs);
    next.ifPresent(
        range -> range.writtenAfter().ifPresent(index -> writtenAfter.put(range.end(), index)));
  }

  /** Returns the frame that must precede this one if the receiver supports version 5. */
  public synchronized Optional<Frame.WrittenAfter> before(Frame.FromSender frame) {
    long end = 0;
    if (frame instanceof Frame.FileBegin file) {
      end = file.end();
    } else if (frame instanceof Frame.RowRange rows) {
      end = rows.end();
    }
    Long index = writtenAfter.get(end);
    writtenAfter.headMap(end, true).clear();
    return Optional.ofNullable(index).map(Frame.WrittenAfter::new);
  }
}
