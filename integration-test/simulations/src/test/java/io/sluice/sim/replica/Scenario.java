package io.sluice.sim.replica;

import io.sluice.common.ttl.DatabaseTtl;
import io.sluice.datanode.replication.replica.RegionOptions;
import java.util.List;
import java.util.Random;

/**
 * The cluster and the workload of a history.
 *
 * @param sharedLog false for a single region with a log of its own, as version 0.1.0 created it
 * @param ttlMs {@link DatabaseTtl#FOREVER} for none
 * @param dropsOldest whether the backlog policy removes unsent files
 * @param streams whether the pipe sends rows from memory
 * @param loads whether files from other clusters arrive too
 * @param keptLogBytes of the log for members that are behind
 */
record Scenario(
    int replicas,
    boolean sharedLog,
    long ttlMs,
    boolean dropsOldest,
    boolean streams,
    boolean loads,
    long sealAgeMs,
    long keptLogBytes) {
  static Scenario random(Random random) {
    boolean sharedLog = random.nextInt(5) > 0;
    return new Scenario(
        List.of(1, 2, 3, 3, 3, 3, 3, 3).get(random.nextInt(8)),
        sharedLog,
        random.nextInt(3) == 0 ? 12_000 : DatabaseTtl.FOREVER,
        random.nextInt(3) == 0,
        random.nextInt(3) == 0,
        sharedLog && random.nextBoolean(),
        200 + random.nextInt(1_500),
        random.nextBoolean() ? 0 : 8_000);
  }

  /** Callers never wait at a limit, because that wait is not simulated. */
  RegionOptions regionOptions() {
    return new RegionOptions(1 << 20, sealAgeMs, 300, 1L << 30, 1L << 30, 0, 1 << 20, keptLogBytes);
  }

  Scenario withSharedLog() {
    return new Scenario(
        replicas, true, ttlMs, dropsOldest, streams, loads, sealAgeMs, keptLogBytes);
  }
}
