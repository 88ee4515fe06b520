/**
 * LOAD of TsFiles that other programs wrote, up to whole data directories of IoTDB.
 *
 * <p>{@link io.sluice.datanode.statement.load.SourceFiles} finds the files and orders them as IoTDB
 * does. {@link io.sluice.datanode.statement.load.FileLoads} then reads them twice. The first pass
 * ({@link io.sluice.datanode.statement.load.LoadCheck}) reads only headers, so that an unreadable
 * file, an oversized page or a conflict of types fails the statement before anything is written.
 *
 * <p>The second pass ({@link io.sluice.datanode.statement.load.LoadWriter}) copies the pages into
 * one new file for each region, without the points that the {@link
 * io.sluice.datanode.statement.load.DeletionFiles} delete, and {@link
 * io.sluice.datanode.statement.load.FileAttachments} adds these files to the regions. A device that
 * must be converted is written as rows instead. Either way, the points are durable on a quorum
 * before the answer, and pipes replicate them.
 *
 * <p>A source file is deleted only if each of its chunks was stored, is empty or was deleted.
 */
package io.sluice.datanode.statement.load;
