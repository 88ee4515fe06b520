package io.sluice.common.value;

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
