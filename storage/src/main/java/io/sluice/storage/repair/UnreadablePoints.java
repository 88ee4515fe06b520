package io.sluice.storage.repair;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.tsfile.read.ReadCacheOptions;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Points of one series that a corrupt file no longer provides. */
public record UnreadablePoints(SeriesKey series, TimeRange times, OptionalLong points) {
  /**
   * Examines a file of a region that is not open. If the file's index is unreadable, the result has
   * every series that the file may hold, with the times of the whole file and without a number.
   */
  public static List<UnreadablePoints> in(SealedFile file, RegionImage image) throws IOException {
    List<UnreadablePoints> found = new ArrayList<>();
    try (var reader = new SealedFileReader(ReadCacheOptions.DEFAULT)) {
      new TreeMap<>(FileDamage.of(file, image, reader).holes())
          .forEach(
              (series, holes) ->
                  holes.forEach(
                      hole ->
                          found.add(new UnreadablePoints(series, hole.times(), hole.points()))));
    }
    return found;
  }
}
