/**
 * The way into a replicated log: a region's own ({@link
 * io.sluice.datanode.replication.log.OwnLogWriter}), or one that many regions share, whose entries
 * go to disk together ({@link io.sluice.datanode.replication.log.BatchWriter}).
 *
 * <p>Invariant: what one region appends stands in the log in that order, and behind the epoch of
 * the leader that brought it.
 */
package io.sluice.datanode.replication.log;
