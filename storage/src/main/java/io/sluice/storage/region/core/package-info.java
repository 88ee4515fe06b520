/**
 * The rules by which all replicas of a region arrive at the same files. They perform no I/O and
 * read no clock.
 *
 * <p>{@link io.sluice.storage.region.core.FileLayout} decides in which order a replica executes
 * merges and removals, and when it may send.
 */
package io.sluice.storage.region.core;
