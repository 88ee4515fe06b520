package io.sluice.common.continuous;

/**
 * An index of a region's log.
 *
 * @param epoch the number of the index's epoch, by which a restored log is recognized
 */
public record LogPosition(long index, long epoch) {}
