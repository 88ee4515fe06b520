/**
 * Where the DataNode's regions meet the sync modules: adapters onto their ports, and the pipe table
 * that controls the senders.
 *
 * <p>Nouns: {@link io.sluice.datanode.pipe.PipeService} (the composition root), {@link
 * io.sluice.datanode.pipe.PipeTableHolder} (the orders of the ConfigNode, kept over restarts;
 * {@code core} recognises outdated ones), {@link io.sluice.datanode.pipe.PipeBacklog} (measures and
 * limits the data that is yet to be sent).
 *
 * <p>Out: {@code outgoing}, regions led here, as sources. In: {@code incoming}, regions anywhere in
 * this cluster, as targets.
 *
 * <p>Invariants: files of regions are linked or copied, never moved; an outdated table or operation
 * changes nothing; a new one is on disk before it is acknowledged.
 *
 * <p>Never imports statements or SQL.
 */
package io.sluice.datanode.pipe;
