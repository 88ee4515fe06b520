package io.sluice.maintenance.store;

import io.sluice.maintenance.store.StoredFile.Chunk;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.Consumer;

/** Reads a store, and replaces its damaged chunks with bytes that a node recognizes as corrupt. */
public final class FilledChunks implements ChunkSource {
  /** Zeros would look like the regular end of a log. */
  private static final byte FILLER = (byte) 0xFF;

  private final ChunkSource source;
  private final Consumer<String> warnings;

  public FilledChunks(ChunkSource source, Consumer<String> warnings) {
    this.source = source;
    this.warnings = warnings;
  }

  @Override
  public byte[] read(Chunk chunk, String name) throws IOException {
    try {
      return source.read(chunk, name);
    } catch (DamagedBackupException e) {
      warnings.accept(e.getMessage());
      byte[] filled = new byte[chunk.lengthBytes()];
      Arrays.fill(filled, FILLER);
      return filled;
    }
  }
}
