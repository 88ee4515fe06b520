package io.sluice.common.raft.log;

import java.io.IOException;
import java.nio.file.Path;

/**
 * A Raft log holds something that no crash explains, so entries that were acknowledged may be hit.
 * Its bytes are left as they are. An operator has to act.
 */
public final class CorruptLogException extends IOException {
  private final Path file;
  private final long offset;
  private final String what;

  CorruptLogException(Path file, long offset, String what) {
    super(
        String.format(
            "Raft log %s is corrupt at offset %d: %s; bring this node's folders back from a backup,"
                + " or, if other nodes hold the same, remove this replica and let it be made again",
            file, offset, what));
    this.what = what;
    this.file = file;
    this.offset = offset;
  }

  /** Describes the damage in one sentence, without a remedy. */
  public String damage() {
    return "Raft log " + file + " is corrupt at offset " + offset + ": " + what + ".";
  }

  public Path file() {
    return file;
  }

  /** Where the first entry begins that cannot be read. */
  public long offset() {
    return offset;
  }
}
