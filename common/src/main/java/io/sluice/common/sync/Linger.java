package io.sluice.common.sync;

/** The time for which a pipe collects rows before it sends them. */
public record Linger(int ms) {
  public static final int MS_MAX = 60_000;
  public static final Linger NONE = new Linger(0);

  public Linger {
    if (ms < 0 || ms > MS_MAX) {
      throw new IllegalArgumentException(
          "linger_ms must be between 0 and " + MS_MAX + ", not " + ms);
    }
  }
}
