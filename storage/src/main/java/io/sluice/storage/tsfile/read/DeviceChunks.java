package io.sluice.storage.tsfile.read;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.file.metadata.IChunkMetadata;

/**
 * The positions of a device's chunks in a file. The index of a device with many series is divided
 * into slices, so that a small cache is still useful. Immutable.
 *
 * @param slices the first measurement of each slice, ascending; empty when the device is whole
 * @param series chunks by measurement, by ascending time; empty when {@code slices} are elsewhere
 */
record DeviceChunks(List<String> slices, Map<String, List<ChunkSpan>> series) {
  static final int SLICE_SERIES = 1_024;

  /** Whether to divide the index into slices. */
  static boolean isWide(DeviceIndex index) {
    List<DeviceIndex.Series> series = index.series();
    if (series.size() <= SLICE_SERIES) {
      return false;
    }
    for (int i = 1; i < series.size(); i++) {
      if (series.get(i - 1).measurement().compareTo(series.get(i).measurement()) >= 0) {
        return false;
      }
    }
    return true;
  }

  /** Series {@code [from, to)} of the index. */
  static DeviceChunks of(OpenTsFile open, FileKey file, DeviceIndex index, int from, int to)
      throws IOException {
    Map<String, List<ChunkSpan>> spans = new HashMap<>();
    List<ChunkFacts> rounds = index.times().stream().map(ChunkFacts::of).toList();
    for (DeviceIndex.Series series : index.series().subList(from, to)) {
      List<ChunkSpan> own = new ArrayList<>(series.chunks().size());
      for (IChunkMetadata chunk : series.chunks()) {
        ChunkFacts rows = index.sharesTimes() ? rounds.get(index.roundOf(open, chunk)) : null;
        own.add(ChunkSpan.of(file, series.type(), chunk, rows));
      }
      spans.put(series.measurement(), List.copyOf(own));
    }
    return new DeviceChunks(List.of(), spans);
  }

  /** For a device with many series: only the beginnings of its slices. */
  static DeviceChunks sliced(DeviceIndex index) {
    List<String> slices = new ArrayList<>();
    for (int from = 0; from < index.series().size(); from += SLICE_SERIES) {
      slices.add(index.series().get(from).measurement());
    }
    return new DeviceChunks(List.copyOf(slices), Map.of());
  }

  /** The slice a measurement is in, if the device has it. */
  String sliceOf(String measurement) {
    int found = Collections.binarySearch(slices, measurement);
    return slices.get(found >= 0 ? found : Math.max(0, -found - 2));
  }
}
