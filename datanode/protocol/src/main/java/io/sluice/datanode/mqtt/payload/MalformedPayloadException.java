package io.sluice.datanode.mqtt.payload;

import io.sluice.common.net.LogText;

/** Signals that a message cannot be read. Its text is meant for the sender. */
public final class MalformedPayloadException extends Exception {
  private static final long serialVersionUID = 1L;
  private static final int VALUE_CHARS_SHOWN = 60;

  /** Reports a cause. */
  public MalformedPayloadException(String message) {
    super(message);
  }

  /** Reports a value that is not what its place requires. */
  MalformedPayloadException(Object value, String expected, Throwable cause) {
    super(LogText.sanitize(value.toString(), VALUE_CHARS_SHOWN) + " is not " + expected, cause);
  }
}
