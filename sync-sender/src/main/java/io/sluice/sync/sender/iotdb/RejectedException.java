package io.sluice.sync.sender.iotdb;

import io.sluice.sync.sender.core.Trouble;
import java.io.IOException;

/** IoTDB has answered, but it has rejected a request or cannot be used as a receiver. */
final class RejectedException extends IOException {
  private static final long serialVersionUID = 1;

  private final Trouble.Cause kind;

  RejectedException(Trouble.Cause kind, String message) {
    super(message);
    this.kind = kind;
  }

  Trouble trouble() {
    return new Trouble(kind, getMessage());
  }
}
