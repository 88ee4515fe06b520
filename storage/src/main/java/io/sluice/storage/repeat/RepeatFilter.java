package io.sluice.storage.repeat;

import io.sluice.common.file.DurableFiles;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.TimeRuns;
import io.sluice.storage.read.PartsView;
import io.sluice.storage.read.RegionReader;
import io.sluice.storage.read.SeriesWalk;
import io.sluice.storage.read.ViewPart;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.memtable.TimeOrder;
import io.sluice.storage.tsfile.cut.ChunkCutter;
import io.sluice.storage.tsfile.cut.TsFileCutter;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.tsfile.enums.TSDataType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes from a repeated changeset the points that {@link RepeatRules} rejects. Used once. */
final class RepeatFilter {
  private static final Logger LOG = LoggerFactory.getLogger("sync.receiver");
  private static final TsFileCutter CUTTER = new ChunkCutter(SealOptions.DEFAULT);

  private final RegionReader reader;
  private final RegionView view;
  private final Predicate<Route> ofSender;
  private final RepeatRules rules;
  private long editedPoints;

  RepeatFilter(RegionReader reader, RegionView view, RepeatRules rules) {
    this.reader = reader;
    this.view = view;
    this.ofSender = rules::isOwn;
    this.rules = rules;
  }

  /** Returns the number of points that were omitted because they have been edited here. */
  long editedPoints() {
    return editedPoints;
  }

  /** Returns the rows that remain, if any. */
  Optional<LogEntry.LoadPoints> filter(LogEntry.LoadRows load) throws StatusException {
    List<SeriesPoints> columns = new ArrayList<>();
    for (SeriesPoints column : load.columns()) {
      SeriesInfo series = SeriesInfo.of(column.series());
      PointBatch points = TimeOrder.sorted(PointBatch.of(column));
      List<TimeRange> omitted = omitted(PartsView.of(series, points), series, points.range());
      DeletedRanges.of(omitted).leaveOut(points).as(column.series()).ifPresent(columns::add);
    }
    return columns.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new LogEntry.LoadRows(load.source(), load.via(), load.expect(), load.set(), columns));
  }

  /** Replaces the staged file by one with the points that remain, if there are any. */
  Optional<LogEntry.LoadPoints> filter(LogEntry.LoadFile load, Path staging)
      throws IOException, StatusException {
    // Renaming keeps a second attempt from removing a file that this one has proposed.
    Path source = Files.move(staging.resolve(load.stagedName()), staging.resolve(freshName()));
    Path target = staging.resolve(freshName());
    try {
      Optional<SealedFileWriter.Facts> rest = cut(load, source, target);
      if (rest.isEmpty()) {
        return Optional.empty();
      }
      DurableFiles.syncFolder(staging);
      Set<SeriesKey> left =
          CUTTER.series(target).stream().map(SeriesInfo::key).collect(Collectors.toSet());
      return Optional.of(
          new LogEntry.LoadFile(
              load.source(),
              load.via(),
              load.expect(),
              load.set(),
              target.getFileName().toString(),
              rest.get().lengthBytes(),
              rest.get().crc32c(),
              load.series().stream().filter(series -> left.contains(series.key())).toList(),
              rest.get().times()));
    } finally {
      Files.deleteIfExists(source);
    }
  }

  private Optional<SealedFileWriter.Facts> cut(LogEntry.LoadFile load, Path source, Path target)
      throws IOException, StatusException {
    // The copy gets a new checksum, which would hide that the staged file is corrupt.
    new FileKey(source, load.lengthBytes(), load.crc32c()).check();
    RegionView sent =
        PartsView.of(
            new SealedFile(
                0, 1, source, load.lengthBytes(), load.crc32c(), load.range(), load.route()));
    Map<SeriesKey, List<TimeRange>> omitted = new HashMap<>();
    for (SeriesInfo series : load.series()) {
      omitted.put(series.key(), omitted(sent, series, load.range()));
    }
    return CUTTER.cut(
        source,
        target,
        device -> true,
        Long.MIN_VALUE,
        key -> omitted.getOrDefault(key, List.of()));
  }

  private static String freshName() {
    return "repeat-" + UUID.randomUUID() + ".tsfile";
  }

  private List<TimeRange> omitted(RegionView sent, SeriesInfo series, TimeRange times)
      throws StatusException {
    if (view.series(series.key()).isEmpty() && view.hidden(series.key()).isEmpty()) {
      return List.of();
    }
    try {
      return compare(sent, view, series, times);
    } catch (StatusException e) {
      // A corrupt file of this sender must not keep it from delivering the same points again.
      LOG.warn(
          "Cannot compare {} with the points that are sent again: {}",
          series.key().path(),
          e.getMessage());
      return compare(sent, ViewPart.ofRoutes(view, ofSender.negate()), series, times);
    }
  }

  private List<TimeRange> compare(
      RegionView sent, RegionView stored, SeriesInfo series, TimeRange times)
      throws StatusException {
    SeriesInfo here = view.series(series.key()).orElse(series);
    List<RegionView.Hidden> deletions = view.hidden(series.key());
    RepeatRules.Series rule = rules.of(series.key(), deletions);
    var omitted = new TimeRuns();
    try (var points = new SeriesWalk(reader, sent, series, times);
        var visible = new NewestValues(stored, here, times);
        var undeleted =
            deletions.isEmpty()
                ? null
                : new NewestValues(withDeletedPoints(stored, here, times), here, times)) {
      while (points.next()) {
        long time = points.time();
        RepeatRules.Values shown = visible.at(time);
        RepeatRules.Verdict verdict =
            rule.verdict(
                time,
                asStored(points.value(), series, here),
                shown,
                undeleted == null ? shown : undeleted.at(time));
        omitted.add(time, verdict != RepeatRules.Verdict.APPLY);
        editedPoints += verdict == RepeatRules.Verdict.CHANGED ? 1 : 0;
      }
    }
    return omitted.finish();
  }

  /** Skips the points of a deleted series whose type cannot be read as the present one. */
  private RegionView withDeletedPoints(RegionView stored, SeriesInfo series, TimeRange times)
      throws StatusException {
    TSDataType wanted = series.spec().type();
    Predicate<TSDataType> readable = type -> type == wanted || ExactConversion.widens(type, wanted);
    List<SealedFile> files = new ArrayList<>();
    for (SealedFile file : stored.files()) {
      if (file.times().overlaps(times)
          && reader.storedType(file, series.key()).filter(readable).isPresent()) {
        files.add(file);
      }
    }
    List<RegionView.Memory> memory =
        stored.memory().stream()
            .filter(
                rows ->
                    Optional.ofNullable(rows.points(series.key()))
                        .map(PointBatch::type)
                        .filter(readable)
                        .isPresent())
            .toList();
    return new PartsView(files, memory, key -> List.of());
  }

  /** Reads the values of one series at ascending times. */
  private final class NewestValues implements AutoCloseable {
    private final SeriesWalk any;
    private final SeriesWalk own;

    NewestValues(RegionView parts, SeriesInfo series, TimeRange times) throws StatusException {
      any = new SeriesWalk(reader, parts, series, times);
      try {
        own = new SeriesWalk(reader, ViewPart.ofRoutes(parts, ofSender), series, times);
      } catch (StatusException e) {
        any.close();
        throw e;
      }
    }

    RepeatRules.Values at(long time) throws StatusException {
      return new RepeatRules.Values(any.valueAt(time), own.valueAt(time));
    }

    @Override
    public void close() {
      any.close();
      own.close();
    }
  }

  /** Returns a value as this region would store it, or unchanged if it cannot. */
  private static Object asStored(Object value, SeriesInfo sent, SeriesInfo here) {
    TSDataType type = here.spec().type();
    return ExactConversion.convertible(sent.spec().type(), type)
        ? Objects.requireNonNullElse(ExactConversion.value(type, value), value)
        : value;
  }
}
