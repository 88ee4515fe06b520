package io.sluice.storage.tsfile.cut;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.merge.TsFileConverter;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.NewTsFile;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileDialect;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.tsfile.file.metadata.IChunkMetadata;
import org.apache.tsfile.file.metadata.IDeviceID;

/**
 * Cuts TsFiles chunk by chunk. Holds one chunk of a plain device, or one round of an aligned one,
 * in memory at a time. Thread-safe: it has no state.
 */
public final class ChunkCutter implements TsFileCutter {
  private final SealOptions options;

  /**
   * @param options how rewritten chunks are divided
   */
  public ChunkCutter(SealOptions options) {
    this.options = options;
  }

  @Override
  public Optional<SealedFileWriter.Facts> cut(
      Path source,
      Path target,
      Predicate<String> keepDevice,
      long firstTime,
      Function<SeriesKey, List<TimeRange>> hidden)
      throws IOException {
    try (OpenTsFile in = OpenTsFile.open(source);
        NewTsFile out = new NewTsFile(target, dialectOfCopy(in, TsFileDialect.COMPACT))) {
      for (IDeviceID id : in.devices()) {
        if (keepDevice.test(DeviceIds.pathOf(id))) {
          copyDevice(in, id, out, id, firstTime, hidden);
        }
      }
      return out.points() == 0 ? Optional.empty() : Optional.of(out.commit());
    }
  }

  @Override
  public Optional<SealedFileWriter.Facts> temporaryCopy(
      Path source,
      Path target,
      TsFileDialect dialect,
      UnaryOperator<String> rename,
      long firstTime,
      Function<SeriesKey, List<TimeRange>> hidden)
      throws IOException {
    try (OpenTsFile in = OpenTsFile.open(source)) {
      return copy(in, target, dialect, rename.andThen(Optional::of), firstTime, hidden);
    }
  }

  /**
   * Like {@link #temporaryCopy}, for a file that is open.
   *
   * @param rename returns nothing for a device that is omitted, whose chunks are then not read
   */
  public Optional<SealedFileWriter.Facts> copy(
      OpenTsFile in,
      Path target,
      TsFileDialect dialect,
      Function<String, Optional<String>> rename,
      long firstTime,
      Function<SeriesKey, List<TimeRange>> hidden)
      throws IOException {
    try (NewTsFile out = new NewTsFile(target, dialectOfCopy(in, dialect))) {
      // The index needs ascending IDs, and renaming can change their order.
      Map<IDeviceID, IDeviceID> sourceIds = new TreeMap<>();
      for (IDeviceID id : in.devices()) {
        rename
            .apply(DeviceIds.pathOf(id))
            .ifPresent(path -> sourceIds.put(DeviceIds.of(dialect.device(path)), id));
      }
      for (Map.Entry<IDeviceID, IDeviceID> device : sourceIds.entrySet()) {
        copyDevice(in, device.getValue(), out, device.getKey(), firstTime, hidden);
      }
      return out.points() == 0 ? Optional.empty() : Optional.of(out.commitWithoutSync());
    }
  }

  @Override
  public Optional<SealedFileWriter.Facts> compactCopy(
      Path source, Path target, Function<SeriesKey, List<TimeRange>> hidden) throws IOException {
    try (NewTsFile out = new NewTsFile(target, TsFileDialect.COMPACT)) {
      TsFileConverter.encodeAgain(source, out, hidden, options);
      return out.points() == 0 ? Optional.empty() : Optional.of(out.commitWithoutSync());
    }
  }

  /** A copy is compact only if its source is, so every node that can use the source can use it. */
  private static TsFileDialect dialectOfCopy(OpenTsFile source, TsFileDialect wanted)
      throws IOException {
    return wanted == TsFileDialect.COMPACT && source.definitions().isEmpty()
        ? TsFileDialect.SLUICE
        : wanted;
  }

  private void copyDevice(
      OpenTsFile in,
      IDeviceID sourceId,
      NewTsFile out,
      IDeviceID targetId,
      long firstTime,
      Function<SeriesKey, List<TimeRange>> hidden)
      throws IOException {
    String device = DeviceIds.pathOf(sourceId);
    TimeRange kept = new TimeRange(firstTime, Long.MAX_VALUE);
    Function<String, DeletedRanges> hiddenOf =
        measurement ->
            DeletedRanges.of(hidden.apply(new SeriesKey(device, measurement))).butOnly(kept);
    new DeviceCut(in, out, targetId, hiddenOf, options).run(DeviceIndex.read(in, sourceId));
    out.spillIndex();
  }

  @Override
  public Contents contents(Path file) throws IOException {
    List<SeriesInfo> found = new ArrayList<>();
    Map<String, TimeRange> times = new HashMap<>();
    // A file can have most of a node's series, which usually have few distinct definitions.
    Map<SeriesSpec, SeriesSpec> specs = new HashMap<>();
    long points = 0;
    try (OpenTsFile in = OpenTsFile.open(file)) {
      for (IDeviceID id : in.devices()) {
        DeviceIndex index = DeviceIndex.read(in, id);
        String device = DeviceIds.pathOf(id);
        for (DeviceIndex.Series series : index.series()) {
          // A column without remaining points exists by name only.
          if (!series.chunks().isEmpty()) {
            SeriesSpec spec = specs.computeIfAbsent(index.spec(in, series), same -> same);
            found.add(new SeriesInfo(device, index.aligned(in), spec));
            times.merge(device, timesOf(series), TimeRange::span);
            points +=
                series.chunks().stream().mapToLong(chunk -> chunk.getStatistics().getCount()).sum();
          }
        }
      }
    }
    found.sort(Comparator.comparing(SeriesInfo::key));
    return new Contents(found, times, points);
  }

  /** Chunks come by ascending time. */
  private static TimeRange timesOf(DeviceIndex.Series series) {
    List<IChunkMetadata> chunks = series.chunks();
    return new TimeRange(chunks.get(0).getStartTime(), chunks.get(chunks.size() - 1).getEndTime());
  }
}
