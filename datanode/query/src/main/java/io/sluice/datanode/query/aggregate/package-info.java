/**
 * The aggregates of queries: an {@link io.sluice.datanode.query.aggregate.AggregateFunction} is
 * bound to the types of its arguments, which makes an {@link
 * io.sluice.datanode.query.aggregate.Aggregation}; that makes an {@link
 * io.sluice.datanode.query.aggregate.Accumulator} for each group of rows. {@link
 * io.sluice.datanode.query.aggregate.AggregateFunctions} finds them by name.
 *
 * <p>To add a function, write its class, a line in that table and a test.
 *
 * <p>Invariants: rows of a group may come in any order and in parts, and parts may be merged; a
 * group without values answers null, or 0 for a count. Refusals are {@link
 * io.sluice.common.status.StatusException}s that name the function.
 */
package io.sluice.datanode.query.aggregate;
