/**
 * A small Raft that runs on the events of a simulation and stores its log on a simulated disk. It
 * stands in for Ratis, which has threads and sockets of its own.
 */
package io.sluice.sim.raft;
