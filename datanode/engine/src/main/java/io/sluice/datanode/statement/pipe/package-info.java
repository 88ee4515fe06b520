/**
 * Statements about pipes: CREATE, START, STOP, DROP and SHOW PIPE, those about their sinks, VERIFY
 * and REPAIR PIPE, and quarantined series.
 *
 * <p>Nouns: {@link io.sluice.datanode.statement.pipe.PipeStatements} (statements that the
 * ConfigNode decides), {@link io.sluice.datanode.statement.pipe.PipeVerification} (compares both
 * ends), {@link io.sluice.datanode.statement.pipe.PipeRegions} (the regions that a pipe sends, with
 * their progress).
 *
 * <p>Path of a CREATE PIPE: attributes checked here, decided by the leading ConfigNode, answered
 * with its code and text. Path of a VERIFY PIPE: the pipe's regions, one comparison after another,
 * one row for each difference.
 *
 * <p>Invariants: nothing of a pipe is kept here; a password leaves a statement only as the key that
 * is made of it; column names and texts are those IoTDB prints, where it has them.
 *
 * <p>Never imports {@code statement}, which executes these, nor the pipes themselves.
 */
package io.sluice.datanode.statement.pipe;
