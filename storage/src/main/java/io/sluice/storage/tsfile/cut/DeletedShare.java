package io.sluice.storage.tsfile.cut;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.apache.tsfile.file.metadata.IChunkMetadata;
import org.apache.tsfile.file.metadata.IDeviceID;

/** Estimates from the index of a TsFile how much of it is deleted. */
public final class DeletedShare {
  private DeletedShare() {}

  /**
   * Returns the deleted fraction of a file's points, assuming that the points of a chunk are evenly
   * spaced. A deletion counts only at the ends of a chunk, because the index does not show whether
   * a chunk still has points in between. The result is therefore 0 after the file is rewritten.
   *
   * @param hidden returns the deleted times of a series
   */
  public static double of(Path file, Function<SeriesKey, List<TimeRange>> hidden)
      throws IOException {
    long points = 0;
    double deleted = 0;
    try (OpenTsFile in = OpenTsFile.open(file)) {
      for (IDeviceID id : in.devices()) {
        String device = DeviceIds.pathOf(id);
        for (DeviceIndex.Series series : DeviceIndex.read(in, id).series()) {
          DeletedRanges ranges =
              DeletedRanges.of(hidden.apply(new SeriesKey(device, series.measurement())));
          for (IChunkMetadata entry : series.chunks()) {
            ChunkFacts chunk = ChunkFacts.of(entry);
            TimeRange kept =
                ranges.spared(chunk.times()).stream().reduce(TimeRange.NONE, TimeRange::span);
            points += chunk.points();
            deleted += chunk.points() * (1 - length(kept) / length(chunk.times()));
          }
        }
      }
    }
    return points == 0 ? 0 : deleted / (double) points;
  }

  private static double length(TimeRange times) {
    return times.empty() ? 0 : (double) times.last() - (double) times.first() + 1;
  }
}
