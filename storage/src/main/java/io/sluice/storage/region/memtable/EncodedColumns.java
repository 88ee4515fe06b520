package io.sluice.storage.region.memtable;

import io.sluice.storage.region.entry.LogEntry.InsertTablet;
import io.sluice.storage.tsfile.read.Decompression;
import io.sluice.storage.tsfile.read.EncodedValues;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;

/**
 * The encoded layout of a tablet: each column by its own TsFile encoder, one after another, the
 * whole then compressed and followed by its uncompressed length (int32). PLAIN int32, date and text
 * columns are laid out as in the plain layout. Columns must be read in order.
 */
final class EncodedColumns {
  private final InsertTablet tablet;
  private final int rows;
  private final ByteBuffer values;

  EncodedColumns(InsertTablet tablet) throws IOException, MalformedTabletException {
    this.tablet = tablet;
    this.rows = tablet.rows();
    if (tablet.layout().encodings().size() != tablet.columns().size() + 1) {
      throw new MalformedTabletException(
          tablet.layout().encodings().size() + " encodings for " + tablet.columns().size());
    }
    this.values = uncompress(tablet, tablet.values());
  }

  static long[] times(InsertTablet tablet) throws IOException, MalformedTabletException {
    ByteBuffer in = uncompress(tablet, tablet.times());
    TSEncoding encoding = tablet.layout().encodings().get(0);
    return (long[]) decode(in, encoding, TSDataType.INT64, tablet.rows());
  }

  Object column(int index) {
    TSEncoding encoding = tablet.layout().encodings().get(index + 1);
    return decode(values, encoding, tablet.columns().get(index).type(), rows);
  }

  /** The bytes behind the columns read so far. */
  ByteBuffer values() {
    return values;
  }

  private static ByteBuffer uncompress(InsertTablet tablet, ByteBuffer bytes)
      throws IOException, MalformedTabletException {
    CompressionType compression = tablet.layout().compression();
    ByteBuffer in = TabletDecoder.bigEndian(bytes);
    if (compression == CompressionType.UNCOMPRESSED) {
      return in;
    }
    int length = in.getInt(in.limit() - Integer.BYTES);
    if (length < 0 || length > TabletDecoder.DECODED_BYTES_MAX) {
      throw new MalformedTabletException("a tablet of " + length + " bytes when uncompressed");
    }
    byte[] packed = new byte[in.remaining() - Integer.BYTES];
    in.get(packed);
    byte[] plain = new byte[length];
    Decompression.into(plain, compression, packed);
    return ByteBuffer.wrap(plain);
  }

  private static Object decode(ByteBuffer in, TSEncoding encoding, TSDataType type, int rows) {
    boolean fixedLayout =
        switch (type) {
          case INT32, DATE, TEXT, STRING, BLOB -> true;
          default -> false;
        };
    if (encoding == TSEncoding.PLAIN && fixedLayout) {
      return TabletDecoder.readPlain(in, type, rows);
    }
    return EncodedValues.decode(in, type, encoding, rows);
  }
}
