package io.sluice.tools.storm.model;

/** The clusters did something that the model or an invariant of the product rules out. */
public final class ViolationException extends Exception {
  private static final long serialVersionUID = 1;

  public ViolationException(String message) {
    super(message);
  }

  public ViolationException(String message, Throwable cause) {
    super(message + ": " + cause, cause);
  }
}
