package io.sluice.sync.sender.port;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.frame.Frame;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A file to ship, unchanged until closed. Closing deletes it when it was cut for this changeset
 * alone.
 */
public interface ChangesetFile extends AutoCloseable {
  Path path();

  /** What its bytes are. */
  default Frame.Content content() {
    return Frame.Content.POINTS;
  }

  long lengthBytes();

  /** Of the whole file. */
  int crc32c();

  /**
   * Returns a copy with the prefix in every path, which the caller closes. May block.
   *
   * @throws IOException if the copy cannot be written, or if this kind of file supports no prefix
   */
  default ChangesetFile withPrefix(PathPrefix prefix) throws IOException {
    throw new IOException("cannot add a prefix to " + path());
  }

  @Override
  void close();
}
