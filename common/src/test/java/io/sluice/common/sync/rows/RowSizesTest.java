package io.sluice.common.sync.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.common.sync.StoredSeries;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Test;

class RowSizesTest {
  private final Random random = new Random(1);

  private static SeriesPoints column(String name, long[] values) {
    var series =
        new StoredSeries(
            "root.plant.oven",
            name,
            false,
            TSDataType.INT64,
            TSEncoding.PLAIN,
            CompressionType.UNCOMPRESSED);
    return new SeriesPoints(
        series, LongStream.range(0, values.length).toArray(), values, values.length);
  }

  @Test
  void theValuesDetermineTheSize() {
    assertThat(RowSizes.exceed(List.of(column("constant", new long[1_000])), 500)).isFalse();
    assertThat(RowSizes.exceed(List.of(column("noise", random.longs(1_000).toArray())), 7_000))
        .isTrue();
  }

  @Test
  void namesCountOnlyOnANewConnection() {
    List<SeriesPoints> columns =
        random
            .longs(1_000)
            .mapToObj(number -> column(Long.toHexString(number), new long[2]))
            .toList();
    assertThat(RowSizes.withNames(columns)).isGreaterThan(8_000);
    assertThat(RowSizes.exceed(columns, 2_000)).isFalse();
  }
}
