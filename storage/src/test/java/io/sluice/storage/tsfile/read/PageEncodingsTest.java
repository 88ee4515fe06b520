package io.sluice.storage.tsfile.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import org.apache.tsfile.encoding.encoder.DeltaBinaryEncoder;
import org.apache.tsfile.encoding.encoder.Encoder;
import org.apache.tsfile.encoding.encoder.IntGorillaEncoder;
import org.apache.tsfile.encoding.encoder.LongGorillaEncoder;
import org.junit.jupiter.api.Test;

/** What the library's encoders write comes back, whatever the values are. */
class PageEncodingsTest {
  private static final int PAGES = 2_000;
  private final Random random = new Random(5);

  /** Values that differ in any number of bits at any place, or not at all. */
  private long[] values(int size) {
    long[] values = new long[1 + random.nextInt(300)];
    long value = random.nextLong();
    int widthMax = 1 + random.nextInt(size);
    for (int i = 0; i < values.length; i++) {
      if (random.nextInt(4) > 0) {
        int width = 1 + random.nextInt(widthMax);
        value ^= random.nextLong() >>> (Long.SIZE - width) << random.nextInt(size - width + 1);
      }
      values[i] = size == Long.SIZE ? value : (int) value;
    }
    return values;
  }

  private static ByteBuffer encoded(Encoder encoder, long[] values, boolean asInts)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    bytes.write(7); // what stands before them is passed over
    for (long value : values) {
      if (asInts) {
        encoder.encode((int) value, bytes);
      } else {
        encoder.encode(value, bytes);
      }
    }
    encoder.flush(bytes);
    return ByteBuffer.wrap(bytes.toByteArray()).position(1);
  }

  @Test
  void gorillaLongs() throws IOException {
    for (int page = 0; page < PAGES; page++) {
      long[] values = values(Long.SIZE);
      ByteBuffer bytes = encoded(new LongGorillaEncoder(), values, false);
      assertThat(GorillaPages.decode(bytes, new long[values.length], Long.SIZE)).isEqualTo(values);
    }
  }

  @Test
  void gorillaInts() throws IOException {
    for (int page = 0; page < PAGES; page++) {
      long[] values = values(Integer.SIZE);
      ByteBuffer bytes = encoded(new IntGorillaEncoder(), values, true);
      long[] decoded = GorillaPages.decode(bytes, new long[values.length], Integer.SIZE);
      assertThat(Arrays.stream(decoded).map(bits -> (int) bits)).containsExactly(boxed(values));
    }
  }

  private static Long[] boxed(long[] values) {
    return Arrays.stream(values).boxed().toArray(Long[]::new);
  }

  @Test
  void differencesOfLongs() throws IOException {
    for (int page = 0; page < PAGES; page++) {
      long[] values = values(Long.SIZE);
      ByteBuffer bytes = encoded(new DeltaBinaryEncoder.LongDeltaEncoder(), values, false);
      long[] decoded = new long[values.length];
      TwoDiffPages.decode(bytes, decoded);
      assertThat(decoded).isEqualTo(values);
    }
  }

  @Test
  void tooFewBytesAreNoValues() throws IOException {
    long[] values = values(Long.SIZE);
    ByteBuffer bytes = encoded(new LongGorillaEncoder(), values, false);
    assertThatThrownBy(() -> GorillaPages.decode(bytes, new long[100_000], Long.SIZE))
        .isInstanceOf(RuntimeException.class);
  }
}
