package io.sluice.datanode.pipe.outgoing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.common.sync.Route;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.TypeChange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TypeChangesetTest {
  private static final String GOLDEN =
      "534c5459"
          + "0001"
          + "00000008726f6f742e782e64"
          + "00000001"
          + "0000000173"
          + "040007"
          + "00";

  @Test
  void theBytesAreThoseOfTheFormatPage(@TempDir Path folder) throws IOException {
    var spec = new SeriesSpec("s", TSDataType.DOUBLE, TSEncoding.PLAIN, CompressionType.LZ4);
    var change = new TypeChange("root.x.d", spec, Route.HERE);
    try (TypeChangeset file = TypeChangeset.write(folder.resolve("change"), change)) {
      assertThat(file.path()).hasBinaryContent(HexFormat.of().parseHex(GOLDEN));
    }
    assertThat(TypeChangeset.read(HexFormat.of().parseHex(GOLDEN))).isEqualTo(change);
  }

  @Test
  void bytesThatEndEarlyOrLateAreRejected() {
    byte[] bytes = HexFormat.of().parseHex(GOLDEN);
    for (int length = 0; length <= bytes.length + 1; length++) {
      byte[] other = Arrays.copyOf(bytes, length);
      if (length != bytes.length) {
        assertThatThrownBy(() -> TypeChangeset.read(other)).isInstanceOf(IOException.class);
      }
    }
  }
}
