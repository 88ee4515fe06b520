/**
 * A deterministic simulation of the replicas of one log. Each node runs the production {@link
 * io.sluice.datanode.replication.RegionHost} with real stores and TsFiles. Its threads, its disk,
 * Raft, the network and the pipe's protocol are simulated. See {@code docs/testing.md}.
 */
package io.sluice.sim.replica;
