package io.sluice.storage.tsfile.write;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.tsfile.write.writer.TsFileIOWriter;
import org.apache.tsfile.write.writer.TsFileOutput;

/**
 * The library's writer, set up to move its index entries to a temporary file on request. It
 * otherwise keeps about 400 bytes for each chunk until the file is complete. The library offers
 * this only for files that it opens itself.
 */
final class SpillingWriter extends TsFileIOWriter {
  SpillingWriter(TsFileOutput output, Path spillFile, long indexBytesMax) throws IOException {
    super(output);
    chunkMetadataTempFile = spillFile.toFile();
    maxMetadataSize = indexBytesMax;
  }

  /** Deletes the temporary file, if there is one. */
  void deleteSpillFile() throws IOException {
    if (tempOutput != null) {
      tempOutput.close();
      Files.deleteIfExists(chunkMetadataTempFile.toPath());
    }
  }
}
