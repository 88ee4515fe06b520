/**
 * Raft, as regions use it: {@link io.sluice.datanode.replication.raft.RaftGroupServer} is the
 * node's one Ratis server with a group for each log, {@link
 * io.sluice.datanode.replication.raft.LogStateMachine} is what Ratis applies a log's entries to,
 * {@link io.sluice.datanode.replication.raft.MemberChange} changes who takes part in one. The other
 * packages use only the ports {@code RaftGroups} and {@code RaftGroup}, which the simulation
 * implements too.
 *
 * <p>Path of an entry: {@link io.sluice.datanode.replication.raft.EntryEncoder} encodes it on the
 * proposing thread and works out its points; Ratis appends and fsyncs the bytes; its applying
 * thread has the state machine link the points into the memtable.
 *
 * <p>Invariants: an entry is applied in the order of the log, or the group's server ends; a log is
 * never made anew where one has been.
 */
package io.sluice.datanode.replication.raft;
