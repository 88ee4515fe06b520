package io.sluice.sync.sender.sim;

/**
 * The properties of a {@link VirtualLink}.
 *
 * @param bytesPerSecond in each direction, including headers
 * @param lifeMs the time after which each connection is reset; 0 for never
 * @param fair whether connections take turns, instead of sharing one queue
 */
public record LinkProfile(long bytesPerSecond, long roundTripMs, long lifeMs, boolean fair) {
  public static final LinkProfile MODEM = new LinkProfile(1_200, 100, 0, true);
  public static final LinkProfile MOBILE = new LinkProfile(8_000, 100, 0, true);
  public static final LinkProfile SATELLITE = new LinkProfile(32_000, 5_000, 0, true);
  public static final LinkProfile BROADBAND = new LinkProfile(1_000_000, 30, 0, true);

  public LinkProfile resetAfter(long ms) {
    return new LinkProfile(bytesPerSecond, roundTripMs, ms, fair);
  }

  public LinkProfile withOneQueue() {
    return new LinkProfile(bytesPerSecond, roundTripMs, lifeMs, false);
  }
}
