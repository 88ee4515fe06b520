/**
 * How a replica that is behind gets what it lacks. The log feeds it for as long as {@link
 * io.sluice.datanode.replication.catchup.LogRetention} keeps that; who is further behind copies the
 * leader's image ({@link io.sluice.datanode.replication.catchup.SnapshotInstall}), which the leader
 * keeps until then ({@link io.sluice.datanode.replication.catchup.PinnedSnapshot}). The file of a
 * LoadFile entry that is not here comes from whichever peer has it ({@link
 * io.sluice.datanode.replication.catchup.PeerFiles}).
 *
 * <p>Invariant: what arrived in part is never taken for the whole.
 */
package io.sluice.datanode.replication.catchup;
