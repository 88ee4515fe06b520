package io.sluice.datanode.join;

/** A request cannot succeed by being repeated. The message says what the operator can do. */
final class RejectedException extends Exception {
  RejectedException(String message) {
    super(message);
  }
}
