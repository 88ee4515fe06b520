package io.sluice.tools.bench;

/** Thrown if a count or a value differs from what was written, so that there are no figures. */
final class WrongResultException extends Exception {
  WrongResultException(String message) {
    super(message);
  }
}
