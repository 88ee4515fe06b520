package io.sluice.tools.storm.operation;

import io.sluice.tools.storm.cluster.NodeName;

/** A step that sends one statement to one DataNode. */
interface StatementOperation extends Operation {
  NodeName via();

  String statement();

  @Override
  default String describe() {
    return via() + ": " + statement();
  }
}
