package io.sluice.storage.tsfile.read;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;

/** The content of a file, as far as {@link PageDecoder} needs it. */
public interface FileBytes {
  Path path();

  /** Returns a new buffer with the bytes {@code [offset, offset + length)}. */
  ByteBuffer read(long offset, int length) throws IOException;
}
