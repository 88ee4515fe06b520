package io.sluice.datanode.query.held;

/**
 * Consecutive intervals, which begin within the time of one block of points.
 *
 * @param points for each interval, the number of the block's rows up to and including its start
 * @param changed see {@link HeldRows#CHANGED}; each input adds its changes
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Timeline(int rows, long[] starts, long[] ticks, int[] points, boolean[] changed) {}
