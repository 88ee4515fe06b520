package io.sluice.storage.tsfile.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.apache.tsfile.encoding.encoder.Encoder;
import org.apache.tsfile.encoding.encoder.RegularDataEncoder;
import org.apache.tsfile.encoding.encoder.TSEncodingBuilder;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.apache.tsfile.utils.Binary;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class BlockLengthsTest {
  /** Each page declares about 2 GB, for which the library would throw an OutOfMemoryError. */
  @ParameterizedTest
  @CsvSource({
    "INT32, RLE, ffffffff07",
    "INT64, RLE, 0701ffffff7f0800",
    "DOUBLE, RLE, 02ffffffff07",
    "FLOAT, TS_2DIFF, ffffffff07000002" + "7ffffff0000000000000000000000000",
    "TEXT, DICTIONARY, feffffff0f",
    "TEXT, DICTIONARY, 02feffffff0f",
    "INT32, ZIGZAG, ffffffff0701",
    "INT64, RLBE, 3fffffff",
    "INT64, SPRINTZ, 81ffffffff07",
    "INT64, REGULAR, 007fffffff00000000000000000000000000000000",
    "INT64, REGULAR, 017fffffff"
  })
  void aBlockThatDeclaresTooMuchIsRejected(TSDataType type, TSEncoding encoding, String hex) {
    ByteBuffer page = ByteBuffer.wrap(HexFormat.of().parseHex(hex));

    assertThatThrownBy(() -> EncodedValues.decode(page, type, encoding, 10))
        .isInstanceOf(RuntimeException.class);
  }

  @ParameterizedTest
  @EnumSource(names = {"RLE", "ZIGZAG", "RLBE", "SPRINTZ", "REGULAR", "DICTIONARY", "TS_2DIFF"})
  void whatTheLibraryEncodesIsAccepted(TSEncoding encoding) throws Exception {
    Random random = new Random(1);
    for (TSDataType type :
        List.of(
            TSDataType.INT32,
            TSDataType.INT64,
            TSDataType.FLOAT,
            TSDataType.DOUBLE,
            TSDataType.TEXT)) {
      boolean supported =
          encoding == TSEncoding.REGULAR
              ? type == TSDataType.INT64
              : TSEncoding.isSupported(type, encoding);
      for (int count = 1; supported && count < 3_000; count += 1 + count / 8) {
        Encoder encoder =
            encoding == TSEncoding.REGULAR
                ? new RegularDataEncoder.LongRegularEncoder()
                : TSEncodingBuilder.getEncodingBuilder(encoding).getEncoder(type);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        int value = 0;
        for (int i = 0; i < count; i++) {
          value +=
              encoding == TSEncoding.REGULAR
                  ? 1 + random.nextInt(20) / 19
                  : (i / 40) % 2 * random.nextInt(100);
          encode(encoder, type, value, out);
        }
        encoder.flush(out);
        ByteBuffer page = ByteBuffer.wrap(out.toByteArray());

        Object last = Array.get(EncodedValues.decode(page, type, encoding, count), count - 1);

        assertThat(Double.parseDouble(last.toString()))
            .as("%d of %s", count, type)
            .isEqualTo(value);
      }
    }
  }

  private static void encode(
      Encoder encoder, TSDataType type, int value, ByteArrayOutputStream out) {
    switch (type) {
      case INT32 -> encoder.encode(value, out);
      case INT64 -> encoder.encode((long) value, out);
      case FLOAT -> encoder.encode((float) value, out);
      case DOUBLE -> encoder.encode((double) value, out);
      default -> encoder.encode(new Binary(Integer.toString(value), StandardCharsets.UTF_8), out);
    }
  }
}
