package io.sluice.datanode.pipe.outgoing;

import io.sluice.sync.sender.port.ChangesetFile;
import java.nio.file.Path;

/** A changeset whose file has an encoded change rather than points. */
interface EncodedChangeset extends ChangesetFile {
  OutgoingFile file();

  @Override
  default Path path() {
    return file().path();
  }

  @Override
  default long lengthBytes() {
    return file().lengthBytes();
  }

  @Override
  default int crc32c() {
    return file().crc32c();
  }

  @Override
  default void close() {
    file().close();
  }
}
