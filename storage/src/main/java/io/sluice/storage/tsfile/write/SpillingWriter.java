package io.sluice.storage.tsfile.write;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;
import org.apache.tsfile.utils.ReadWriteIOUtils;
import org.apache.tsfile.write.writer.TsFileIOWriter;

/**
 * The library's writer, set up to move its index entries to a temporary file on request. It
 * otherwise keeps about 400 bytes for each chunk until the file is complete. The library offers
 * this only for files that it opens itself.
 */
final class SpillingWriter extends TsFileIOWriter {
  private final ChecksummedOutput output;

  SpillingWriter(ChecksummedOutput output, Path spillFile, long indexBytesMax) throws IOException {
    super(output);
    this.output = output;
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

  /**
   * Adds a property to the file that has just ended. The library reads any property, but writes
   * only its own three. They precede the length of the index root and the magic string.
   */
  void addProperty(String key, String value) throws IOException {
    int ownBytes =
        serialize(
                "encryptLevel", encryptLevel, "encryptType", encryptType, "encryptKey", encryptKey)
            .length;
    ByteBuffer tail = output.takeBack(1 + ownBytes + Integer.BYTES + MAGIC_STRING_BYTES.length);
    int count = ReadWriteForEncodingUtils.readVarInt(tail);
    if (count != 3) {
      throw new IllegalStateException("the TsFile library has written unknown properties");
    }
    byte[] added = serialize(key, value);
    ReadWriteForEncodingUtils.writeVarInt(count + 1, output.wrapAsStream());
    output.write(added);
    output.write(tail.putInt(1 + ownBytes, tail.getInt(1 + ownBytes) + added.length));
  }

  private static byte[] serialize(String... texts) throws IOException {
    var bytes = new ByteArrayOutputStream();
    for (String text : texts) {
      ReadWriteIOUtils.writeVar(text, bytes);
    }
    return bytes.toByteArray();
  }
}
