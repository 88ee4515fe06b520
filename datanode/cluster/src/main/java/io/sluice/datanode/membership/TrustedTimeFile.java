package io.sluice.datanode.membership;

import io.sluice.common.file.StateFile;
import io.sluice.common.time.TrustedTime;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The last trusted time of a node, for its next start: {@code docs/formats/trusted-time.md}. Not
 * thread-safe.
 */
record TrustedTimeFile(Path file) {

  /** The saved time; {@link TrustedTime#UNKNOWN} when the file is missing or corrupt. */
  long read() {
    return new StateFile(file)
        .readHint(
            lines -> Long.valueOf(StateFile.fields(lines).get("trusted_ms")),
            "Nothing expires until the system clock is trusted.")
        .orElse(TrustedTime.UNKNOWN);
  }

  /** Durable on return. */
  void write(long trustedMs) throws IOException {
    new StateFile(file).write("trusted_ms=" + trustedMs + "\n");
  }
}
