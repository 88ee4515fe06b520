package io.sluice.storage.tsfile.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.DeviceIds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Holds what a file says of its chunks to the points that it should have. */
public final class IndexCheck {
  private IndexCheck() {}

  /** Count and times of every chunk are those of the points in it. */
  public static void chunks(Path file, Map<SeriesKey, NavigableMap<Long, Object>> expected)
      throws IOException {
    try (OpenTsFile open = OpenTsFile.open(file)) {
      for (SeriesKey key : expected.keySet()) {
        DeviceIndex index = DeviceIndex.read(open, DeviceIds.of(key.device()));
        DeviceIndex.Series series =
            index.series().stream()
                .filter(one -> one.measurement().equals(key.measurement()))
                .findFirst()
                .orElseThrow();
        long sum =
            series.chunks().stream().mapToLong(chunk -> chunk.getStatistics().getCount()).sum();
        assertThat(sum).isEqualTo(expected.get(key).size());
        for (var chunk : series.chunks()) {
          NavigableMap<Long, Object> own =
              expected.get(key).subMap(chunk.getStartTime(), true, chunk.getEndTime(), true);
          assertThat(own).hasSize(chunk.getStatistics().getCount());
          assertThat(own.firstKey()).isEqualTo(chunk.getStartTime());
          assertThat(own.lastKey()).isEqualTo(chunk.getEndTime());
        }
      }
    }
  }

  /** No row of an aligned device is left behind without any value. */
  public static void rows(Path file, Map<SeriesKey, NavigableMap<Long, Object>> expected)
      throws IOException {
    Map<String, Set<Long>> times = new TreeMap<>();
    expected.forEach(
        (key, own) ->
            times.computeIfAbsent(key.device(), any -> new HashSet<>()).addAll(own.keySet()));
    try (OpenTsFile open = OpenTsFile.open(file)) {
      for (String device : times.keySet()) {
        DeviceIndex index = DeviceIndex.read(open, DeviceIds.of(device));
        Set<Long> rows = new HashSet<>();
        for (var chunk : index.times()) {
          for (long[] page : ChunkPoints.rows(open, ChunkLayout.read(open, ChunkFacts.of(chunk)))) {
            Arrays.stream(page).forEach(rows::add);
          }
        }
        assertThat(rows).isEqualTo(index.sharesTimes() ? times.get(device) : Set.of());
      }
    }
  }
}
