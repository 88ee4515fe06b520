/**
 * The format of a backup directory, see {@code docs/formats/backup.md}.
 *
 * <p>A {@link io.sluice.maintenance.store.BackupIndex} lists the files of each node as chunks in
 * the {@link io.sluice.maintenance.store.ChunkStore}. Chunks and indexes are immutable, and an
 * index appears only after all its chunks are durable. {@link
 * io.sluice.maintenance.store.ClusterState} combines the nodes' files into one consistent state.
 */
package io.sluice.maintenance.store;
