package io.sluice.maintenance.objects;

import java.io.IOException;

/** A request has failed for a reason that normally passes, such as status 503 or a timeout. */
public final class StoreUnavailableException extends IOException {
  private final boolean answered;

  /** Creates the exception; {@code answered} tells an overloaded store from an unreachable one. */
  public StoreUnavailableException(String message, boolean answered, Throwable cause) {
    super(message, cause);
    this.answered = answered;
  }

  boolean wasAnswered() {
    return answered;
  }
}
