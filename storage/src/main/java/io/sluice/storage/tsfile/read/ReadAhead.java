package io.sluice.storage.tsfile.read;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;

/** Reads the pages of one chunk in ascending order, several with each read. Not thread-safe. */
final class ReadAhead implements FileBytes {
  private static final int WINDOW_BYTES = 32 << 10;

  private final OpenFiles files;
  private final FileKey file;
  private final long end;
  private byte[] window = {};
  private long windowOffset;
  private boolean started;

  ReadAhead(OpenFiles files, FileKey file, ChunkLayout chunk) {
    this.files = files;
    this.file = file;
    this.end = chunk.bodyOffset() + chunk.header().getDataSize();
  }

  @Override
  public Path path() {
    return file.path();
  }

  @Override
  public ByteBuffer read(long offset, int length) throws IOException {
    if (offset < windowOffset || offset + length > windowOffset + window.length) {
      int ahead = (int) Math.min(WINDOW_BYTES, end - offset);
      // Many queries need only one page of a chunk.
      if (!started || 2L * length > ahead) {
        started = true;
        return files.read(file, open -> open.read(offset, length));
      }
      window = files.read(file, open -> open.read(offset, ahead)).array();
      windowOffset = offset;
    }
    int from = (int) (offset - windowOffset);
    return ByteBuffer.wrap(Arrays.copyOfRange(window, from, from + length));
  }
}
