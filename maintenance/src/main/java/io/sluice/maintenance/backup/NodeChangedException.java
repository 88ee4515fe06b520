package io.sluice.maintenance.backup;

import java.io.IOException;

/** The node has changed its files in a way that requires another attempt. */
final class NodeChangedException extends IOException {
  NodeChangedException(String message) {
    super(message);
  }
}
