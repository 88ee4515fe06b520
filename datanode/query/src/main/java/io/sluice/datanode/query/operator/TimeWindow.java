package io.sluice.datanode.query.operator;

/**
 * Rows of one group by time, both ends inclusive.
 *
 * @param labelMs the time stamp of its row in the answer
 */
public record TimeWindow(long firstMs, long lastMs, long labelMs) {}
