package io.sluice.sync.sender.iotdb;

import java.io.IOException;

/** The connection to IoTDB could not be made, or has ended. */
final class ConnectionException extends IOException {
  private static final long serialVersionUID = 1;

  ConnectionException(Exception cause) {
    super(cause.getMessage(), cause);
  }
}
