package io.sluice.datanode.membership;

import io.sluice.common.file.ChecksummedText;
import io.sluice.common.file.DurableFiles;
import io.sluice.common.time.TrustedTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last trusted time of a node, for its next start: {@code docs/formats/trusted-time.md}. Not
 * thread-safe.
 */
record TrustedTimeFile(Path file) {
  private static final Logger LOG = LoggerFactory.getLogger(TrustedTimeFile.class);
  private static final String BEFORE = "version=1\ntrusted_ms=";

  /** The saved time; {@link TrustedTime#UNKNOWN} when the file is missing or corrupt. */
  long read() throws IOException {
    if (!Files.exists(file)) {
      return TrustedTime.UNKNOWN;
    }
    Optional<String> body =
        ChecksummedText.open(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
    if (body.isPresent() && body.get().startsWith(BEFORE)) {
      return Long.parseLong(body.get().substring(BEFORE.length()).strip());
    }
    LOG.warn("{} is corrupt: nothing expires until the system clock is trusted", file);
    return TrustedTime.UNKNOWN;
  }

  /** Durable on return. */
  void write(long trustedMs) throws IOException {
    DurableFiles.replace(file, ChecksummedText.seal(BEFORE + trustedMs + "\n"));
  }
}
