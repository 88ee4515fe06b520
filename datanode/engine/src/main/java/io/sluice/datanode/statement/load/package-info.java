/**
 * LOAD of TsFiles by SQL. {@link io.sluice.datanode.statement.load.FileLoads} finds the files and
 * checks all of them before it writes; {@link io.sluice.datanode.statement.load.ForeignFile} reads
 * a file's points series by series, without those that its {@link
 * io.sluice.datanode.statement.load.Modifications} delete. Points are written like those of
 * clients: on disk at a majority before the answer, and shipped by pipes.
 */
package io.sluice.datanode.statement.load;
