/**
 * The rules for the life of a region in a shared log. They perform no I/O and read no clock, so the
 * simulation runs them as they are.
 *
 * <p>{@link io.sluice.datanode.replication.core.RegionLives} decides what each log entry does to a
 * region, when a region that is behind tries again, and how much of the log must stay. {@link
 * io.sluice.datanode.replication.core.LeaderEpoch} decides when a leader may write to a region.
 */
package io.sluice.datanode.replication.core;
