package io.sluice.common.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;

class DropContentTest {
  private static final EpochHistory EPOCHS = EpochHistory.EMPTY.with(1, 77);

  private static DropContent content(int devices, int measurements) {
    Map<String, List<String>> series = new TreeMap<>();
    for (int i = 0; i < devices; i++) {
      series.put(
          "root.plant.pump" + i,
          IntStream.range(0, measurements).mapToObj(s -> "sensor" + s).toList());
    }
    return new DropContent(EPOCHS, series);
  }

  private static ByteBuffer deflated(String hex) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var out = new DeflaterOutputStream(bytes)) {
      out.write(HexFormat.of().parseHex(hex));
    }
    return ByteBuffer.wrap(bytes.toByteArray());
  }

  @Test
  void bytesOfTheFormatPageAreRead() throws IOException {
    String hex =
        "00000001" + "0000000000000001000000000000004d" + "00000001000164" + "00000001000173";
    assertThat(DropContent.decode(deflated(hex)))
        .isEqualTo(new DropContent(EPOCHS, Map.of("d", List.of("s"))));
    assertThatThrownBy(() -> DropContent.decode(deflated(hex + "00")))
        .isInstanceOf(IOException.class);
    assertThatThrownBy(() -> DropContent.decode(deflated(hex.substring(0, hex.length() - 2))))
        .isInstanceOf(IOException.class);
  }

  @Test
  void hundredThousandRegularSeriesTakeFewBytes() throws IOException {
    ByteBuffer bytes = content(1_000, 100).encode().orElseThrow();
    assertThat(bytes.remaining()).isLessThan(20_000);
    assertThat(DropContent.decode(bytes)).isEqualTo(content(1_000, 100));
  }

  @Test
  void contentBeyondALimitIsNotEncoded() {
    assertThat(content(2_501, 100).encode()).isEmpty();
    List<String> random = new Random(1).longs(20_000).mapToObj(Long::toHexString).toList();
    assertThat(new DropContent(EPOCHS, Map.of("d", random)).encode()).isEmpty();
  }
}
