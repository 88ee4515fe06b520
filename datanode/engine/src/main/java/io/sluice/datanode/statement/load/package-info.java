/**
 * LOAD of TsFiles that other programs wrote.
 *
 * <p>{@link io.sluice.datanode.statement.load.FileLoads} reads the files twice. The first pass
 * reads only headers, so that an unreadable file, an oversized page or a conflict of types ({@link
 * io.sluice.datanode.statement.load.LoadedTypes}) fails the statement before anything is written.
 * The second pass decodes one {@link io.sluice.datanode.statement.load.PageRun} at a time, without
 * the points that the {@link io.sluice.datanode.statement.load.DeletionFiles} delete. {@link
 * io.sluice.datanode.statement.load.LoadWriter} writes them as a client would, so they are durable
 * on a majority before the answer and pipes replicate them.
 *
 * <p>A source file is deleted only if each of its chunks was stored, is empty or was deleted.
 */
package io.sluice.datanode.statement.load;
