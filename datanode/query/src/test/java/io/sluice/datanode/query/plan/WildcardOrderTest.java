package io.sluice.datanode.query.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.datanode.query.plan.SelectedSeries.Found;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesSpec;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.enums.CompressionType;
import org.apache.tsfile.file.metadata.enums.TSEncoding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WildcardOrderTest {
  private static List<String> ordered(String... paths) {
    return WildcardOrder.of(Arrays.stream(paths).sorted().map(WildcardOrderTest::found).toList())
        .stream()
        .map(one -> one.series().key().path())
        .toList();
  }

  private static Found found(String path) {
    int dot = path.lastIndexOf('.');
    SeriesSpec spec =
        new SeriesSpec(
            path.substring(dot + 1),
            TSDataType.INT32,
            TSEncoding.PLAIN,
            CompressionType.UNCOMPRESSED);
    return new Found(new SeriesInfo(path.substring(0, dot), false, spec), "root.p", null);
  }

  /** Tables of all sizes; many of these names share a place. */
  @ParameterizedTest
  @ValueSource(ints = {1, 5, 12, 13, 24, 25, 1_000})
  void measurementsComeAsAHashTableHasThem(int count) {
    String[] paths =
        IntStream.range(0, count).mapToObj(i -> "root.p.d.temperature" + i).toArray(String[]::new);
    Map<String, String> table = new HashMap<>();
    Arrays.stream(paths).sorted().forEach(path -> table.put(path.substring(9), path));
    assertThat(ordered(paths)).containsExactlyElementsOf(table.values());
  }

  @Test
  void devicesAndTheSeriesBesideThemComeTogether() {
    // Places of a table of 16: t 4, d 4, x 8, i 9, n 14.
    assertThat(ordered("root.p.n.x", "root.p.i", "root.p.t.d", "root.p.t.t", "root.p.x.i.n"))
        .containsExactly("root.p.t.d", "root.p.t.t", "root.p.x.i.n", "root.p.i", "root.p.n.x");
  }

  @Test
  void aSeriesMayBeAboveOthers() {
    assertThat(ordered("root.p.d", "root.p.d.n", "root.p.d.x", "root.p.t"))
        .containsExactlyInAnyOrder("root.p.d", "root.p.d.n", "root.p.d.x", "root.p.t")
        .containsSubsequence("root.p.d.x", "root.p.d.n", "root.p.t");
  }
}
