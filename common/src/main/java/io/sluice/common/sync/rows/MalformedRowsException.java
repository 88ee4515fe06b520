package io.sluice.common.sync.rows;

import java.io.IOException;

/** Thrown for bytes that are not the next batch of the connection's encoder. */
public final class MalformedRowsException extends IOException {
  MalformedRowsException(String reason) {
    super("Cannot decode a batch of rows: " + reason + ".");
  }
}
