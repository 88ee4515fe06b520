package io.sluice.confignode;

/**
 * How tests set ConfigNodes. A busy machine is no reason to take a node for Unknown or a call for
 * failed: tests that want that say so, by {@link ConfigNodeOptions.Tuning#withHeartbeats}.
 */
final class Tunings {
  /**
   * The election timeout of a ConfigNode without peers. Ratis deposes even such a leader if its JVM
   * pauses for longer. The first election has its own, short timeout.
   */
  static final int LONE_ELECTION_MS = 30_000;

  static final ConfigNodeOptions.Tuning ALONE = alone(30_000, 10_000, 10_000);

  /** Elections as in operation: for members that are not to lose their leader by chance. */
  static final ConfigNodeOptions.Tuning STEADY =
      new ConfigNodeOptions.Tuning(
          50, 30_000, 10_000, 10_000, 1_000, 2_000, 60_000, 50, 16 << 10, 100);

  private Tunings() {}

  /** Returns the tuning of a ConfigNode without peers. */
  static ConfigNodeOptions.Tuning alone(
      long unknownAfterMs, int callTimeoutMs, long statementTimeoutMs) {
    return new ConfigNodeOptions.Tuning(
        50,
        unknownAfterMs,
        callTimeoutMs,
        statementTimeoutMs,
        LONE_ELECTION_MS / 2,
        LONE_ELECTION_MS,
        30_000,
        50,
        16 << 10,
        100);
  }
}
