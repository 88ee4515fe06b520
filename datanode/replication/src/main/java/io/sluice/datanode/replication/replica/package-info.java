/**
 * A region's replica on this node: {@link io.sluice.datanode.replication.replica.RegionReplica} is
 * its store, and its part of a {@link io.sluice.datanode.replication.replica.RegionLog}.
 *
 * <p>Path of a write: {@link io.sluice.datanode.replication.replica.Proposals} lets the entry in
 * within the node's memory, has a majority stage the file if it has one, and gives it to Raft;
 * {@link io.sluice.datanode.replication.replica.Sealing} closes the memtable and writes its file;
 * {@link io.sluice.datanode.replication.replica.Compaction} merges that with others later.
 *
 * <p>Only a leader orders a seal or a merge, by an entry of the log; every replica carries it out.
 */
package io.sluice.datanode.replication.replica;
