package io.sluice.sync.sender.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A feed that has a changeset every 25 ms, on links with a given rate and round trip. */
class RowWindowTest {
  private static final long STEP_MS = 25;
  private static final long HEADER_BYTES = 50;

  /** Returns the longest time from a write to its acknowledgement in the last of five minutes. */
  private static long steadyLagMs(long bytesPerStep, long linkBytesPerSecond, long roundTripMs) {
    var window = new RowWindow();
    NavigableMap<Long, Long> endsByAcknowledgement = new TreeMap<>();
    long sentToMs = 0;
    long appliedToMs = 0;
    long linkFreeAtMs = 0;
    long lagMs = 0;
    for (long nowMs = STEP_MS; nowMs <= 300_000; nowMs += STEP_MS) {
      while (!endsByAcknowledgement.isEmpty() && endsByAcknowledgement.firstKey() <= nowMs) {
        appliedToMs = endsByAcknowledgement.pollFirstEntry().getValue();
        window.applied(appliedToMs, nowMs);
      }
      lagMs = nowMs > 240_000 ? Math.max(lagMs, nowMs - appliedToMs) : 0;
      if (window.hasRoom()) {
        long bytes = HEADER_BYTES + bytesPerStep * (nowMs - sentToMs) / STEP_MS;
        window.add(new RowWindow.Sent(nowMs, bytes, nowMs, nowMs));
        linkFreeAtMs = Math.max(linkFreeAtMs, nowMs) + bytes * 1_000 / linkBytesPerSecond;
        endsByAcknowledgement.put(linkFreeAtMs + roundTripMs, nowMs);
        sentToMs = nowMs;
      }
    }
    return lagMs;
  }

  @Test
  void longRoundTripAddsNothingButItself() {
    assertThat(steadyLagMs(500, 1_000_000, 5_000)).isLessThanOrEqualTo(5_000 + 2 * STEP_MS);
  }

  @Test
  void thinLinkGetsFewerAndLargerChangesets() {
    // The rows take two thirds of 9.6 kbit/s; with a header for each, they would take more than
    // twice.
    assertThat(steadyLagMs(20, 1_200, 100)).isLessThan(10_000);
  }
}
