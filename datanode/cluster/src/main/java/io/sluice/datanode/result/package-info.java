/**
 * Results of statements and queries: a {@link io.sluice.datanode.result.StatementResult}, of which
 * rows have {@link io.sluice.datanode.result.ResultColumn}s, and {@link
 * io.sluice.datanode.result.ResultTable}, which makes rows of values. Independent of how they are
 * computed.
 */
package io.sluice.datanode.result;
