/**
 * Turns points into intervals of held values, for queries with HOLD.
 *
 * <p>{@link io.sluice.datanode.query.held.HeldValue} has the rules for when a series is known.
 * {@link io.sluice.datanode.query.held.HeldRows} applies them to a scan, and {@link
 * io.sluice.datanode.query.held.SummarizedIntervals} to the statistics of times without gaps. Both
 * provide the columns from which the aggregates are computed.
 *
 * <p>Nothing here reads a region. The package {@code plan} does that, and provides the state at the
 * start of each range.
 */
package io.sluice.datanode.query.held;
