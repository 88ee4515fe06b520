package io.sluice.datanode.pipe.incoming;

import io.sluice.common.sync.SeriesConflict;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeScale;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.FinerTimes;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.tsfile.merge.TsFileConverter;
import io.sluice.storage.tsfile.read.CorruptFileException;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.ReceivedIndex;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.sync.receiver.port.ChangesetPart;
import io.sluice.sync.receiver.port.ChangesetSplitter;
import io.sluice.sync.receiver.port.CorruptChangesetException;
import io.sluice.sync.receiver.port.DeviceSeries;
import io.sluice.sync.receiver.port.TargetUnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Converts the timestamps of a coarser sender's changesets, and then splits them (ADR 86). A series
 * with a point that cannot be converted is reported as a conflict. Thread-safe.
 *
 * @param folder for converted files, emptied at start
 */
record ConvertingSplitter(TsFileSplitter splitter, Path folder, Supplier<TimeScale> scale)
    implements ChangesetSplitter {
  @Override
  public List<ChangesetPart> split(
      Path file, long lengthBytes, int crc32c, String database, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException, IOException {
    if (scale.get().isIdentity()) {
      return splitter.split(file, lengthBytes, crc32c, database, wanted);
    }
    Path converted = folder.resolve("converted-" + UUID.randomUUID() + ".tsfile");
    Map<SeriesKey, SeriesConflict> conflicts = new LinkedHashMap<>();
    try {
      Optional<SealedFileWriter.Facts> facts =
          convert(new FileKey(file, lengthBytes, crc32c), converted, conflicts);
      List<ChangesetPart> refused = refused(conflicts.values(), database, wanted);
      return !refused.isEmpty() || facts.isEmpty()
          ? refused
          : splitter.splitTemporary(converted, facts.get(), database, wanted);
    } finally {
      Files.deleteIfExists(converted);
    }
  }

  private Optional<SealedFileWriter.Facts> convert(
      FileKey file, Path target, Map<SeriesKey, SeriesConflict> conflicts)
      throws CorruptChangesetException, IOException {
    try {
      ReceivedIndex.check(file.path());
      return TsFileConverter.withFinerTimes(
          file, target, scale.get(), (series, point) -> note(conflicts, series, point));
    } catch (CorruptFileException e) {
      throw TsFileSplitter.corrupt(file, e);
    }
  }

  @Override
  public List<ChangesetPart> splitRows(
      List<SeriesPoints> columns, String database, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException {
    TimeScale conversion = scale.get();
    Map<SeriesKey, SeriesConflict> conflicts = new LinkedHashMap<>();
    List<SeriesPoints> converted = new ArrayList<>();
    for (SeriesPoints column : columns) {
      FinerTimes.of(
              PointBatch.of(column),
              conversion,
              point -> note(conflicts, SeriesInfo.of(column.series()).key(), point))
          .as(column.series())
          .ifPresent(converted::add);
    }
    List<ChangesetPart> refused = refused(conflicts.values(), database, wanted);
    return refused.isEmpty() ? splitter.splitRows(converted, database, wanted) : refused;
  }

  private void note(
      Map<SeriesKey, SeriesConflict> conflicts, SeriesKey series, ExactConversion.Misfit point) {
    conflicts.computeIfAbsent(
        series,
        key ->
            new SeriesConflict(
                key.device(), key.measurement(), FinerTimes.reason(point, scale.get())));
  }

  private List<ChangesetPart> refused(
      Collection<SeriesConflict> conflicts, String database, Predicate<UUID> wanted)
      throws TargetUnavailableException {
    Map<UUID, ConflictingPart> parts = new LinkedHashMap<>();
    for (SeriesConflict conflict : conflicts) {
      parts
          .computeIfAbsent(
              splitter.targetOf(conflict.device(), database),
              target -> new ConflictingPart(target, new ArrayList<>()))
          .conflicts()
          .add(conflict);
    }
    parts.keySet().removeIf(wanted.negate());
    return List.copyOf(parts.values());
  }

  @Override
  public List<ChangesetPart> splitDeletion(
      Path file, int crc32c, String database, long startTime, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException, IOException {
    return splitter.splitDeletion(file, crc32c, database, startTime, wanted, scale.get()::toFine);
  }

  @Override
  public List<ChangesetPart> splitTypeChange(
      Path file, int crc32c, String database, Predicate<UUID> wanted)
      throws CorruptChangesetException, TargetUnavailableException, IOException {
    return splitter.splitTypeChange(file, crc32c, database, wanted);
  }

  @Override
  public List<DeviceSeries> seriesOf(Path file) throws IOException {
    return splitter.seriesOf(file);
  }
}
