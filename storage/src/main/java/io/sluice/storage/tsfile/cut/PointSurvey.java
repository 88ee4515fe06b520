package io.sluice.storage.tsfile.cut;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.ChunkPoints;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.OpenTsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.tsfile.file.metadata.IChunkMetadata;
import org.apache.tsfile.file.metadata.IDeviceID;

/**
 * Finds the points of some series and times in a TsFile. It decodes only the chunks that cross an
 * end of these times.
 */
public final class PointSurvey {
  private final OpenTsFile file;
  private final TimeRange wanted;

  /**
   * By the offset of each chunk, the fraction of its points that were found. A time chunk has none.
   */
  private final NavigableMap<Long, OptionalDouble> fractions = new TreeMap<>();

  private TimeRange found = TimeRange.NONE;
  private long nextTime = Long.MAX_VALUE;

  /**
   * The points that were found.
   *
   * @param times from the first to the last of them
   * @param fraction their estimated part of the file's bytes
   * @param whole whether the file has no other points
   * @param nextTime the first timestamp of these series after the wanted times, or Long.MAX_VALUE
   */
  public record Result(TimeRange times, double fraction, boolean whole, long nextTime) {}

  private PointSurvey(OpenTsFile file, TimeRange wanted) {
    this.file = file;
    this.wanted = wanted;
  }

  public static Result of(Path path, Predicate<SeriesKey> series, TimeRange times)
      throws IOException {
    try (OpenTsFile file = OpenTsFile.open(path)) {
      var survey = new PointSurvey(file, times);
      for (IDeviceID id : file.devices()) {
        survey.add(DeviceIds.pathOf(id), DeviceIndex.read(file, id), series);
      }
      return survey.result();
    }
  }

  private void add(String device, DeviceIndex index, Predicate<SeriesKey> selection)
      throws IOException {
    index
        .times()
        .forEach(chunk -> fractions.put(chunk.getOffsetOfChunkHeader(), OptionalDouble.empty()));
    for (DeviceIndex.Series series : index.series()) {
      boolean selected = selection.test(new SeriesKey(device, series.measurement()));
      for (IChunkMetadata chunk : series.chunks()) {
        fractions.put(
            chunk.getOffsetOfChunkHeader(), OptionalDouble.of(selected ? search(index, chunk) : 0));
      }
    }
  }

  /** Returns the fraction of a chunk's points that lie in the wanted times. */
  private double search(DeviceIndex index, IChunkMetadata entry) throws IOException {
    ChunkFacts chunk = ChunkFacts.of(entry);
    long[] times =
        wanted.contains(chunk.times()) || !wanted.overlaps(chunk.times())
            ? new long[] {chunk.firstTime(), chunk.lastTime()}
            : timesOf(index, entry);
    int count = 0;
    for (long time : times) {
      if (wanted.contains(time)) {
        found = found.span(new TimeRange(time, time));
        count++;
      } else if (time > wanted.last()) {
        nextTime = Math.min(nextTime, time);
      }
    }
    return (double) count / times.length;
  }

  private long[] timesOf(DeviceIndex index, IChunkMetadata chunk) throws IOException {
    List<long[]> rows =
        index.sharesTimes()
            ? ChunkPoints.rows(file, layoutOf(index.times().get(index.roundOf(file, chunk))))
            : null;
    return ChunkPoints.read(file, layoutOf(chunk), rows, DeletedRanges.of(List.of())).times();
  }

  private ChunkLayout layoutOf(IChunkMetadata chunk) throws IOException {
    return ChunkLayout.read(file, ChunkFacts.of(chunk));
  }

  private Result result() throws IOException {
    long allBytes = 0;
    double foundBytes = 0;
    for (Map.Entry<Long, OptionalDouble> chunk : fractions.entrySet()) {
      if (chunk.getValue().isPresent()) {
        long bytes = lengthOfChunkAt(chunk.getKey());
        allBytes += bytes;
        foundBytes += chunk.getValue().getAsDouble() * (double) bytes;
      }
    }
    return new Result(
        found,
        foundBytes / (double) Math.max(1, allBytes),
        fractions.values().stream().allMatch(fraction -> fraction.orElse(1) == 1),
        nextTime);
  }

  private long lengthOfChunkAt(long offset) throws IOException {
    Long next = fractions.higherKey(offset);
    return next != null
        ? next - offset
        : ChunkLayout.readHeader(file, offset).header().getDataSize();
  }
}
