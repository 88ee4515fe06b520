package io.sluice.storage.change;

import io.sluice.common.time.TimeRange;
import java.util.Map;

/**
 * How far the senders of a series have delivered it.
 *
 * @param last points after this timestamp may still arrive
 * @param ends if another writer has taken over from a sender: for the timestamp of that sender's
 *     last point, the last time of which the sender knew
 * @param advanced includes the timestamps that have become complete since a position in the log
 */
public record SeriesHorizon(long last, Map<Long, Long> ends, TimeRange advanced) {
  /** That of a series which no sender reports on. */
  public static final SeriesHorizon UNLIMITED =
      new SeriesHorizon(Long.MAX_VALUE, Map.of(), TimeRange.NONE);
}
