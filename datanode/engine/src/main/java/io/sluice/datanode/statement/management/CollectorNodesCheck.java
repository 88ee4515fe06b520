package io.sluice.datanode.statement.management;

import io.sluice.common.status.StatusException;
import io.sluice.common.sync.ManagedKind;
import java.util.Set;

/**
 * Checks a choice of OPC UA variables or of their sampling, whose syntax only the collectors know.
 */
@FunctionalInterface
public interface CollectorNodesCheck {
  /**
   * Returns the names of the collectors that the setting changes.
   *
   * @throws StatusException with the line and the cause of every mistake
   */
  Set<String> collectorsOf(ManagedKind kind, String setting) throws StatusException;
}
