package io.sluice.common.value;

import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * Writes and reads the fields of a record. The containing format has the version and the checksum.
 */
public final class Fields {
  private Fields() {}

  /** Writes fields. */
  public interface Writer {
    /** Writes to a stream in memory. */
    void write(DataOutput out) throws IOException;
  }

  /** Reads fields. */
  public interface Reader<T> {
    /** Throws if the bytes are malformed. */
    T read(DataInput in) throws IOException;
  }

  /** Returns the bytes that a writer produces. */
  public static ByteBuffer encode(Writer writer) {
    var bytes = new ByteArrayOutputStream();
    try {
      writer.write(new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ByteBuffer.wrap(bytes.toByteArray());
  }

  /** Reads bytes that this cluster has encoded. Malformed ones cause an unchecked exception. */
  public static <T> T decode(byte[] bytes, Reader<T> reader) {
    try {
      return reader.read(new DataInputStream(new ByteArrayInputStream(bytes)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the bytes that a writer produces, as a zlib stream. */
  public static ByteBuffer compress(Writer writer) {
    var bytes = new ByteArrayOutputStream();
    try (var out =
        new DataOutputStream(new BufferedOutputStream(new DeflaterOutputStream(bytes)))) {
      writer.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ByteBuffer.wrap(bytes.toByteArray());
  }

  /** Returns the content of a zlib stream, which ends after {@code bytesMax} at the latest. */
  public static DataInput decompress(ByteBuffer compressed, int bytesMax) throws IOException {
    try (var inflated = new InflaterInputStream(new ByteArrayInputStream(bytesOf(compressed)))) {
      return new DataInputStream(new ByteArrayInputStream(inflated.readNBytes(bytesMax)));
    }
  }

  /** Copies the remaining bytes without consuming them. */
  public static byte[] bytesOf(ByteBuffer buffer) {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    return bytes;
  }

  /** Writes the remaining bytes after their number, without consuming them. */
  public static void writeBytes(DataOutput out, ByteBuffer bytes) throws IOException {
    out.writeInt(bytes.remaining());
    out.write(bytesOf(bytes));
  }

  public static ByteBuffer readBytes(DataInput in, int bytesMax) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > bytesMax) {
      throw new IOException("a field has " + length + " bytes, but the limit is " + bytesMax);
    }
    byte[] bytes = new byte[length];
    in.readFully(bytes);
    return ByteBuffer.wrap(bytes);
  }

  public static void writeTexts(DataOutput out, Collection<String> texts) throws IOException {
    out.writeInt(texts.size());
    for (String text : texts) {
      out.writeUTF(text);
    }
  }

  /** Reads a list that begins with its size. */
  public static <T> List<T> readList(DataInput in, int itemsMax, Reader<T> item)
      throws IOException {
    int count = in.readInt();
    if (count < 0 || count > itemsMax) {
      throw new IOException("a list has " + count + " items, but the limit is " + itemsMax);
    }
    List<T> items = new ArrayList<>();
    while (items.size() < count) {
      items.add(item.read(in));
    }
    return List.copyOf(items);
  }
}
