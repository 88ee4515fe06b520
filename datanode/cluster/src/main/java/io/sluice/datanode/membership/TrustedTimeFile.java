package io.sluice.datanode.membership;

import io.sluice.common.file.StateFile;
import io.sluice.common.time.ExpiryTime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The last trusted time of a node, for its next start: {@code docs/formats/trusted-time.md}. Not
 * thread-safe.
 */
record TrustedTimeFile(Path file) {

  private static final int VERSION = 2;

  /** The saved time; {@link ExpiryTime#UNKNOWN} when the file is missing or corrupt. */
  ExpiryTime read() {
    return new StateFile(file, VERSION)
        .readHint(TrustedTimeFile::parse, "Nothing expires until the system clock is trusted.")
        .orElse(ExpiryTime.UNKNOWN);
  }

  private static ExpiryTime parse(List<String> lines) {
    return new ExpiryTime(
        Long.parseLong(StateFile.fields(lines.subList(0, 1)).get("trusted_ms")),
        lines.stream()
            .skip(1)
            .map(line -> line.split("[= ]", -1))
            .map(words -> new ExpiryTime.Jump(Long.parseLong(words[1]), Long.parseLong(words[2])))
            .toList());
  }

  /** Durable on return. */
  void write(ExpiryTime time) throws IOException {
    var text = new StringBuilder("trusted_ms=" + time.nowMs() + "\n");
    time.jumps().forEach(jump -> text.append("jump=" + jump.sizeMs() + " " + jump.ageMs() + "\n"));
    new StateFile(file, VERSION).write(text);
  }
}
