package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;
import io.sluice.tools.storm.model.ViolationException;

/** FLUSH, which must not change any query result. */
record FlushMemtables(NodeName via) implements StatementOperation {
  @Override
  public String statement() {
    return "FLUSH";
  }

  @Override
  public void run(Driver driver) throws ViolationException, InterruptedException {
    driver.attempt(via, client -> client.execute(statement()));
  }
}
