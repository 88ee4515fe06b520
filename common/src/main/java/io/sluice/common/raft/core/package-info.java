/**
 * Decides how a Raft log recovers from a fault, for the metadata and for data alike. It performs no
 * I/O and reads no clock.
 */
package io.sluice.common.raft.core;
