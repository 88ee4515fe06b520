package io.sluice.tools.link;

/** The links that the benchmark can simulate. */
enum LinkProfile {
  MODEM(9_600, 100, 0, 60, 150),
  SATELLITE(256_000, 5_000, 0, 60, 240),
  LOSSY(10_000_000, 600, 0.02, 60, 60),
  LONG(100_000_000, 200, 0, 60, 40),
  INTERMITTENT(1_000_000, 100, 0, 20, 50);

  private static final long MINUTE_NS = 60_000_000_000L;

  final long bitsPerSecond;
  final long roundTripNs;

  /** The share of packets that is lost. */
  final double loss;

  /** The link is up for this long at the start of every minute. */
  private final long upNs;

  /** The default backlog takes the link this long, which is many round trips. */
  private final int backlogSeconds;

  LinkProfile(
      long bitsPerSecond, long roundTripMs, double loss, int upSeconds, int backlogSeconds) {
    this.bitsPerSecond = bitsPerSecond;
    this.roundTripNs = roundTripMs * 1_000_000;
    this.loss = loss;
    this.upNs = upSeconds * 1_000_000_000L;
    this.backlogSeconds = backlogSeconds;
  }

  long backlogBytes() {
    return bitsPerSecond / Byte.SIZE * backlogSeconds;
  }

  /** Returns for how long the link is up during its first {@code elapsedNs}. */
  long upTimeNs(long elapsedNs) {
    return elapsedNs / MINUTE_NS * upNs + Math.min(elapsedNs % MINUTE_NS, upNs);
  }

  /** Returns when the link has been up for {@code upTimeNs}. */
  long elapsedNs(long upTimeNs) {
    return upTimeNs / upNs * MINUTE_NS + upTimeNs % upNs;
  }
}
