/**
 * Merges pipe operations and pipe tables into a DataNode's pipe table, in whatever order they
 * arrive.
 *
 * <p>Nouns: {@link io.sluice.datanode.pipe.core.KnownPipes} (the table as it is known here), {@link
 * io.sluice.datanode.pipe.core.KnownPipe} (one of its rows).
 *
 * <p>Invariants: outdated input changes nothing; repeated input is applied once; after the newest
 * table of the cluster has arrived, this node's table equals it.
 *
 * <p>Never imports I/O, Thrift, logging or a clock.
 */
package io.sluice.datanode.pipe.core;
