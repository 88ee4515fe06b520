package io.sluice.datanode.replication.scrub;

/**
 * What a node's looks at its sealed files came to.
 *
 * @param files looked at since the process started
 * @param bytes read since then
 * @param corrupt files known to be corrupt now
 * @param repaired files restored from another replica since the process started
 * @param overdueMs by how much the current round has exceeded its interval
 */
public record ScrubFigures(long files, long bytes, int corrupt, long repaired, long overdueMs) {}
