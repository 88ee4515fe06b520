/**
 * The rules by which all replicas of a region arrive at the same files. They perform no I/O and
 * read no clock.
 *
 * <p>{@link io.sluice.storage.region.core.FileLayout} decides in which order a replica executes
 * merges and removals, and when it may send. {@link io.sluice.storage.region.core.CopyPlan} decides
 * which files a replica copies from a peer.
 */
package io.sluice.storage.region.core;
