/**
 * A Raft group's log on this node, and the regions whose entries it has: {@link
 * io.sluice.datanode.replication.group.ReplicatedLog}. One has a single region ({@code OwnRegion}),
 * another all that share it ({@link io.sluice.datanode.replication.group.SharedRegions}).
 *
 * <p>An entry that comes from Raft goes to its region's replica; leadership, membership and the
 * purge of the log are the same for all regions of a log.
 *
 * <p>Invariant: a region that cannot carry out an entry does not stop those that share its log.
 */
package io.sluice.datanode.replication.group;
