package io.sluice.confignode;

import java.io.IOException;

/** The cluster does not take this node; asking again is of no use. */
final class RegistrationRefusedException extends IOException {
  private static final long serialVersionUID = 1;

  /** Whether the cluster has removed this node. */
  final boolean removed;

  /**
   * @param line for the operator: why, and what to do
   */
  RegistrationRefusedException(String line, boolean removed) {
    super(line);
    this.removed = removed;
  }
}
