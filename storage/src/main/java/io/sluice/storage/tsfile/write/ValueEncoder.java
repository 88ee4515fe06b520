package io.sluice.storage.tsfile.write;

import io.sluice.storage.point.PointBatch;
import java.io.IOException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.tsfile.encoding.encoder.Encoder;
import org.apache.tsfile.encoding.encoder.TSEncodingBuilder;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.apache.tsfile.utils.PublicBAOS;

/**
 * Encodes the values of a page. The usual encodings are written an array at a time, and the others
 * by the library.
 *
 * @param places the decimal places of FLOAT or DOUBLE values in TS_2DIFF
 */
record ValueEncoder(TSEncoding encoding, int places) {
  void encode(PointBatch page, PageBytes out) throws IOException {
    Object values = page.values();
    int bits = bitsOf(page);
    boolean fraction = SafeEncoding.isFraction(page.type());
    if (encoding == TSEncoding.TS_2DIFF) {
      if (fraction) {
        out.unsignedVarInt(places);
      }
      TwoDiffEncoder.encode(integers(page), page.count(), bits, out);
    } else if (encoding == TSEncoding.GORILLA && fraction) {
      GorillaEncoder.encode(patterns(page), bits, out);
    } else if (encoding == TSEncoding.PLAIN && fraction) {
      out.pack(patterns(page), 0, page.count(), 0, bits);
    } else if (encoding == TSEncoding.RLE && values instanceof boolean[] booleans) {
      int[] flags = new int[page.count()];
      Arrays.setAll(flags, i -> booleans[i] ? 1 : 0);
      RunLengthEncoder.encode(flags, 1, out);
    } else if (encoding == TSEncoding.DICTIONARY) {
      dictionary(page, out);
    } else {
      encodeByLibrary(page, out);
    }
  }

  /** Returns the width of the numbers in a page. */
  static int bitsOf(PointBatch page) {
    return page.values() instanceof int[] || page.values() instanceof float[]
        ? Integer.SIZE
        : Long.SIZE;
  }

  long[] integers(PointBatch page) {
    if (page.values() instanceof long[] longs) {
      return longs;
    }
    long[] integers = new long[page.count()];
    double factor = Math.pow(10, places);
    if (page.values() instanceof int[] ints) {
      Arrays.setAll(integers, i -> ints[i]);
    } else if (page.values() instanceof float[] floats) {
      Arrays.setAll(integers, i -> Math.round(floats[i] * factor));
    } else {
      double[] doubles = page.doubles();
      Arrays.setAll(integers, i -> Math.round(doubles[i] * factor));
    }
    return integers;
  }

  /** Returns the bits of the values, and of the NaN that marks their end. */
  static long[] patterns(PointBatch page) {
    long[] patterns = new long[page.count() + 1];
    for (int i = 0; i < page.count(); i++) {
      patterns[i] = pattern(page, i);
    }
    patterns[page.count()] =
        page.values() instanceof float[]
            ? Float.floatToRawIntBits(Float.NaN)
            : Double.doubleToRawLongBits(Double.NaN);
    return patterns;
  }

  /** Returns the bits of a FLOAT or DOUBLE value. */
  static long pattern(PointBatch page, int index) {
    return page.values() instanceof float[] floats
        ? Integer.toUnsignedLong(Float.floatToRawIntBits(floats[index]))
        : Double.doubleToRawLongBits(page.doubles()[index]);
  }

  private static void dictionary(PointBatch page, PageBytes out) {
    Map<Binary, Integer> known = new LinkedHashMap<>();
    Binary[] texts = page.binaries();
    int[] codes = new int[page.count()];
    for (int i = 0; i < codes.length; i++) {
      Integer code = known.putIfAbsent(texts[i], known.size());
      codes[i] = code == null ? known.size() - 1 : code;
    }
    out.unsignedVarInt(known.size() << 1);
    known.keySet().forEach(text -> out.text(text.getValues()));
    RunLengthEncoder.encode(codes, known.size() - 1, out);
  }

  void encodeByLibrary(PointBatch page, PageBytes out) throws IOException {
    TSEncodingBuilder builder = TSEncodingBuilder.getEncodingBuilder(encoding);
    builder.initFromProps(Map.of(Encoder.MAX_POINT_NUMBER, Integer.toString(places)));
    Encoder encoder = builder.getEncoder(page.type());
    PublicBAOS bytes = new PublicBAOS();
    for (int i = 0; i < page.count(); i++) {
      switch (page.type()) {
        case BOOLEAN -> encoder.encode(page.booleans()[i], bytes);
        case INT32, DATE -> encoder.encode(page.ints()[i], bytes);
        case INT64, TIMESTAMP -> encoder.encode(page.longs()[i], bytes);
        case FLOAT -> encoder.encode(page.floats()[i], bytes);
        case DOUBLE -> encoder.encode(page.doubles()[i], bytes);
        default -> encoder.encode(page.binaries()[i], bytes);
      }
    }
    encoder.flush(bytes);
    out.append(bytes.getBuf(), bytes.size());
  }
}
