package io.sluice.storage.tsfile.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.point.PointBatch;
import io.sluice.storage.tsfile.read.EncodedValues;
import java.io.IOException;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.apache.tsfile.encoding.decoder.Decoder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the bulk encoders with Apache's library, which reads the files at other receivers. */
class ValueEncoderTest {
  private static final int PAGES = 400;
  private static final int PLACES = 3;
  private static final int BLOCK_VALUES = 129;
  private static final long[] EXTREME_LONGS = {
    Long.MIN_VALUE, Long.MAX_VALUE, 0, -1, Integer.MIN_VALUE, Integer.MAX_VALUE
  };
  private static final double[] EXTREME_DOUBLES = {
    Double.NaN, -0.0, 0.0, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, -Double.MAX_VALUE
  };

  private final Random random = new Random(1);

  @ParameterizedTest
  @CsvSource({
    "INT32,TS_2DIFF",
    "INT64,TS_2DIFF",
    "FLOAT,TS_2DIFF",
    "DOUBLE,TS_2DIFF",
    "FLOAT,GORILLA",
    "DOUBLE,GORILLA"
  })
  void numbersAreEncodedAsByTheLibrary(TSDataType type, TSEncoding encoding) throws IOException {
    for (int count = 1; count <= PAGES; count++) {
      PointBatch page = page(type, encoding, count);
      PageBytes expected = new PageBytes();
      new ValueEncoder(encoding, PLACES).encodeByLibrary(page, expected);
      byte[] actual = encoded(page, encoding);
      if (encoding == TSEncoding.GORILLA || count <= BLOCK_VALUES) {
        assertThat(actual)
            .as("%d values", count)
            .isEqualTo(Arrays.copyOf(expected.array(), expected.length()));
      } else {
        // The library pads a short block with bits of the block before.
        assertThat(actual).hasSize(expected.length());
        assertThat(readByLibrary(actual, page, encoding)).isEqualTo(page.values());
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"BOOLEAN,RLE", "TEXT,DICTIONARY"})
  void theLibraryReadsRunsAndNothingMore(TSDataType type, TSEncoding encoding) throws IOException {
    for (int i = 1; i <= PAGES; i++) {
      int count = i % 10 == 0 ? 24 * i : i;
      PointBatch page = page(type, encoding, count);
      byte[] bytes = encoded(page, encoding);
      assertThat(EncodedValues.decode(ByteBuffer.wrap(bytes), type, encoding, count))
          .isEqualTo(page.values());
      assertThat(readByLibrary(bytes, page, encoding)).isEqualTo(page.values());
    }
  }

  private static Object readByLibrary(byte[] encoded, PointBatch page, TSEncoding encoding)
      throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(encoded);
    Decoder library = Decoder.getDecoderByType(encoding, page.type());
    Object read = PointBatch.newValues(page.type(), page.count());
    for (int at = 0; at < page.count(); at++) {
      Array.set(
          read,
          at,
          switch (page.type()) {
            case BOOLEAN -> library.readBoolean(bytes);
            case INT32 -> library.readInt(bytes);
            case INT64 -> library.readLong(bytes);
            case FLOAT -> library.readFloat(bytes);
            case DOUBLE -> library.readDouble(bytes);
            default -> library.readBinary(bytes);
          });
    }
    assertThat(library.hasNext(bytes)).isFalse();
    return read;
  }

  private static byte[] encoded(PointBatch page, TSEncoding encoding) throws IOException {
    PageBytes bytes = new PageBytes();
    new ValueEncoder(encoding, PLACES).encode(page, bytes);
    return Arrays.copyOf(bytes.array(), bytes.length());
  }

  /** Each page has its own magnitude, length of runs and share of extreme values. */
  private PointBatch page(TSDataType type, TSEncoding encoding, int count) {
    int shift = random.nextInt(Long.SIZE);
    int run = 1 + random.nextInt(2) * random.nextInt(30);
    int extremes = random.nextInt(3);
    Object values = PointBatch.newValues(type, count);
    for (int i = 0; i < count; i++) {
      boolean repeats = i > 0 && random.nextInt(run) > 0;
      Array.set(
          values,
          i,
          repeats
              ? Array.get(values, i - 1)
              : value(type, encoding, shift, random.nextInt(10) < extremes));
    }
    return new PointBatch(type, new long[count], values, count);
  }

  private Object value(TSDataType type, TSEncoding encoding, int shift, boolean extreme) {
    int choice = random.nextInt(EXTREME_LONGS.length);
    long integer = extreme ? EXTREME_LONGS[choice] : random.nextLong() >> shift;
    double any = extreme ? EXTREME_DOUBLES[choice] : random.nextGaussian() * (double) integer;
    double fraction = encoding == TSEncoding.TS_2DIFF ? (double) (integer % 9_999_999) / 1e3 : any;
    return switch (type) {
      case BOOLEAN -> random.nextBoolean();
      case INT32 -> (int) integer;
      case INT64 -> integer;
      case FLOAT -> (float) fraction;
      case DOUBLE -> fraction;
      default -> new Binary(integer == 0 ? "" : "é" + integer, UTF_8);
    };
  }
}
