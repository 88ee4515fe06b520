package io.sluice.sync.sender.port;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.StoredSeries;
import io.sluice.common.sync.frame.Frame;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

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

  /** Returns whether this is a compact TsFile, which needs protocol version 7. May block. */
  default boolean isCompact() throws IOException {
    return false;
  }

  /** Like {@link #withPrefix}, for a compact file and a receiver that cannot use one. */
  default ChangesetFile expanded(PathPrefix prefix) throws IOException {
    throw new IOException("cannot expand " + path());
  }

  /** Returns the deletion that this file describes, or nothing if it has points. May block. */
  default Optional<DeletedPoints> deletion() throws IOException {
    return Optional.empty();
  }

  /** Returns the series of a file that has points. May block. */
  default List<StoredSeries> series() throws IOException {
    throw new IOException("cannot list the series of " + path());
  }

  /**
   * Returns a copy of a file that has points, in the form that IoTDB of a major version loads. The
   * caller closes it. May block.
   */
  default ChangesetFile forIotdb(int majorVersion, PathPrefix prefix) throws IOException {
    throw new IOException("cannot convert " + path() + " for IoTDB");
  }

  @Override
  void close();
}
