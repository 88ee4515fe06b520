package io.sluice.tools.link;

import java.util.Random;

/**
 * One direction of a link, which all connections share in the order of their packets. Times are
 * nanoseconds since the link was created. Thread-safe.
 */
final class Bottleneck {
  private static final int SEGMENT_BYTES = 1_448;

  /** The IP and TCP headers of a segment. */
  private static final int HEADER_BYTES = 52;

  private final LinkProfile link;
  private final Random random = new Random(1);

  /** The link's up-time at which the last accepted packet has left. */
  private long busyUntilNs;

  /** When bytes have left the sending end, and when they reach the other. */
  record Passage(long leftAtNs, long arrivesAtNs) {}

  Bottleneck(LinkProfile link) {
    this.link = link;
  }

  /** Schedules bytes. A lost segment uses the link again and arrives one round trip later. */
  synchronized Passage pass(int bytes, long nowNs) {
    busyUntilNs = Math.max(busyUntilNs, link.upTimeNs(nowNs));
    int retransmissionsMax = 0;
    for (int left = bytes; left > 0; left -= SEGMENT_BYTES) {
      int retransmissions = 0;
      while (random.nextDouble() < link.loss) {
        retransmissions++;
      }
      long bits = (long) Byte.SIZE * (Math.min(left, SEGMENT_BYTES) + HEADER_BYTES);
      busyUntilNs += (1 + retransmissions) * bits * 1_000_000_000L / link.bitsPerSecond;
      retransmissionsMax = Math.max(retransmissionsMax, retransmissions);
    }
    long leftAtNs = link.elapsedNs(busyUntilNs);
    long delayNs = link.roundTripNs / 2 + retransmissionsMax * link.roundTripNs;
    return new Passage(leftAtNs, leftAtNs + delayNs);
  }

  /** Returns how many bytes to pass at a time: whole segments, for about 10 milliseconds. */
  int batchBytes() {
    return SEGMENT_BYTES * (int) Math.max(1, link.bitsPerSecond / Byte.SIZE / 100 / SEGMENT_BYTES);
  }
}
