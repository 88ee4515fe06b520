package io.sluice.storage.tsfile.read;

import io.sluice.storage.point.PointBatch;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import org.apache.tsfile.encoding.decoder.Decoder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.utils.ReadWriteForEncodingUtils;

/**
 * Decodes the output of a TsFile encoder, from a page or from a client's tablet. The common
 * encodings are decoded an array at a time, and the others by the library.
 */
public final class EncodedValues {
  private EncodedValues() {}

  /**
   * Returns an array as in {@link PointBatch}, and advances the big-endian buffer past the values.
   *
   * @throws RuntimeException if the bytes are not as many values
   */
  public static Object decode(ByteBuffer bytes, TSDataType type, TSEncoding encoding, int count) {
    return decode(bytes, type, encoding, PointBatch.newValues(type, count), new PageArrays());
  }

  /** Fills and returns {@code values}. Of {@code arrays}, it uses only the working space. */
  static Object decode(
      ByteBuffer bytes, TSDataType type, TSEncoding encoding, Object values, PageArrays arrays) {
    int count = Array.getLength(values);
    if (count == 0) {
      return values;
    }
    if (encoding == TSEncoding.TS_2DIFF && values instanceof long[] longs) {
      TwoDiffPages.decode(bytes, longs);
      return values;
    }
    if (encoding == TSEncoding.TS_2DIFF && values instanceof int[] ints) {
      TwoDiffPages.decode(bytes, ints, arrays);
      return values;
    }
    if (TwoDiffPages.holdsDecimals(type, encoding)) {
      TwoDiffPages.decodeDecimals(bytes, values, arrays.scratch(count));
      return values;
    }
    if (encoding == TSEncoding.PLAIN && values instanceof float[] floats) {
      IndexFields.take(bytes, count * Float.BYTES).asFloatBuffer().get(floats);
      return values;
    }
    if (encoding == TSEncoding.PLAIN && values instanceof double[] doubles) {
      IndexFields.take(bytes, count * Double.BYTES).asDoubleBuffer().get(doubles);
      return values;
    }
    if (encoding == TSEncoding.PLAIN && values instanceof Binary[] binaries) {
      readPlain(bytes, binaries);
      return values;
    }
    if (encoding == TSEncoding.GORILLA) {
      readGorilla(bytes, values, count, arrays);
      return values;
    }
    Decoder decoder = Decoder.getDecoderByType(encoding, type);
    BlockLengths blocks = new BlockLengths(type, encoding, count);
    if (values instanceof double[] doubles) {
      for (int i = 0; i < count; i++) {
        doubles[i] = decoder.readDouble(blocks.checked(bytes));
      }
    } else if (values instanceof float[] floats) {
      for (int i = 0; i < count; i++) {
        floats[i] = decoder.readFloat(blocks.checked(bytes));
      }
    } else if (values instanceof int[] ints) {
      for (int i = 0; i < count; i++) {
        ints[i] = decoder.readInt(blocks.checked(bytes));
      }
    } else if (values instanceof long[] longs) {
      for (int i = 0; i < count; i++) {
        longs[i] = decoder.readLong(blocks.checked(bytes));
      }
    } else if (values instanceof boolean[] booleans) {
      for (int i = 0; i < count; i++) {
        booleans[i] = decoder.readBoolean(blocks.checked(bytes));
      }
    } else {
      Binary[] binaries = (Binary[]) values;
      for (int i = 0; i < count; i++) {
        binaries[i] = decoder.readBinary(blocks.checked(bytes));
      }
    }
    return values;
  }

  private static void readGorilla(ByteBuffer bytes, Object values, int count, PageArrays arrays) {
    boolean isShort = values instanceof float[] || values instanceof int[];
    // The encoder appends a value that marks the end.
    long[] bits =
        GorillaPages.decode(bytes, arrays.scratch(count + 1), isShort ? Integer.SIZE : Long.SIZE);
    BitPatterns.toValues(bits, count, values);
  }

  /** Like the library, but checks each length against the remaining bytes before it allocates. */
  private static void readPlain(ByteBuffer bytes, Binary[] binaries) {
    for (int i = 0; i < binaries.length; i++) {
      int length = ReadWriteForEncodingUtils.readVarInt(bytes);
      if (length < 0 || length > bytes.remaining()) {
        throw new IllegalStateException("a value of " + length + " bytes");
      }
      byte[] value = new byte[length];
      bytes.get(value);
      binaries[i] = new Binary(value);
    }
  }
}
