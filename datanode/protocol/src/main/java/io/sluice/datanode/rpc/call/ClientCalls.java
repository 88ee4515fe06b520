package io.sluice.datanode.rpc.call;

import io.sluice.datanode.access.Credentials;
import io.sluice.datanode.statement.StatementExecutor;
import io.sluice.storage.read.QueryMemory;

/**
 * What client calls use; shared by all connections.
 *
 * @param statements executes what they ask for
 * @param credentials who may log in
 * @param memory what queries may take
 */
public record ClientCalls(
    StatementExecutor statements, Credentials credentials, QueryMemory memory) {
  /** With the usual share of this process's heap for queries. */
  public ClientCalls(StatementExecutor statements, Credentials credentials) {
    this(statements, credentials, new QueryMemory(QueryMemory.Options.ofHeap()));
  }
}
