/**
 * The regions of this DataNode, and the Raft groups whose logs they are in: {@link
 * io.sluice.datanode.replication.RegionHost} is asked for them, {@link
 * io.sluice.datanode.replication.ReplicaLifecycle} makes, restarts, replaces and removes their
 * replicas, {@link io.sluice.datanode.replication.ReplicaOpener} opens one, also after a crash.
 * {@link io.sluice.datanode.replication.ReplicaSupervisor} keeps each in service.
 *
 * <ul>
 *   <li>{@code core}: the pure rules for the life of a region and the epoch of a leader
 *   <li>{@code raft}: the Raft server, what it applies entries to, who takes part in a group
 *   <li>{@code catchup}: how a replica that is behind gets what it lacks
 *   <li>{@code log}: the way of an entry into a log: a region's own, or one that regions share
 *   <li>{@code replica}: one region here: proposals, sealing, compaction
 *   <li>{@code scrub}: compares sealed files with their checksums and has corrupt ones repaired
 *   <li>{@code group}: a group's log here, with the one region or the many whose entries it has
 * </ul>
 *
 * <p>Each knows those above it in this list only, and none knows this package.
 *
 * <p>Invariants: nothing is answered before a majority has it in its log on disk and it is applied
 * here; an outcome that is not known is never called applied; a new leader's epoch stands in the
 * log before anything else it proposes; the log is purged only behind durable files; an entry in
 * the log is neither passed over nor failed, whatever it has to wait for.
 *
 * <p>The only packages of the DataNode that import Ratis.
 */
package io.sluice.datanode.replication;
