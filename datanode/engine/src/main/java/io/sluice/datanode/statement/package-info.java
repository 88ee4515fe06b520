/**
 * Executing statements: from the records of the SQL grammar, or from what client calls ask for
 * directly, to writes, scans and calls of the ConfigNode.
 *
 * <p>Noun: {@link io.sluice.datanode.statement.StatementExecutor} (one SQL text in, one {@link
 * io.sluice.datanode.result.StatementResult} out). All access to data begins at {@link
 * io.sluice.datanode.statement.UserViews}. Points are {@code write}'s, queries are {@link
 * io.sluice.datanode.query.Queries}', pipes {@code statement.pipe}'s.
 *
 * <p>Invariants: a refusal is a {@link io.sluice.common.status.StatusException} with the code and
 * text clients know; column names and texts are those IoTDB prints.
 *
 * <p>Never imports the client protocol's stubs, Netty, files or a region's inside.
 */
package io.sluice.datanode.statement;
