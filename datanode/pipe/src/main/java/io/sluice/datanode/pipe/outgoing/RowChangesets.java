package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.frame.RowContent;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.QuarantinedSeries;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.image.RegionImage;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.sync.sender.port.ChangesetFile;
import io.sluice.sync.sender.port.ReadyRange;
import io.sluice.sync.sender.port.ReadyRows;
import io.sluice.sync.sender.port.RowBounds;
import io.sluice.sync.sender.port.Wanted;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Makes changesets of the rows in a region's memory (ADR 58). They omit the same points as the
 * changeset of a file. Thread-safe.
 */
final class RowChangesets {
  /** A slice of long texts is made this many times smaller, so that it need not become a file. */
  private static final int HEAVY_SLICE_DIVISOR = 8;

  private final LocalRegion region;
  private final SelectionLog selections;
  private final PipeBaselines baselines;
  private final ReleasedChangeset files;
  private final LongFunction<Path> temporaryFiles;

  /**
   * Creates the changesets of one region.
   *
   * @param temporaryFiles names a new file for the range with the given end
   */
  RowChangesets(
      LocalRegion region,
      SelectionLog selections,
      PipeBaselines baselines,
      ReleasedChangeset files,
      LongFunction<Path> temporaryFiles) {
    this.region = region;
    this.selections = selections;
    this.baselines = baselines;
    this.files = files;
    this.temporaryFiles = temporaryFiles;
  }

  MemoryRows.Holder holder(long pipeNumber) {
    return new MemoryRows.Holder(pipeNumber, region.state().term());
  }

  /** Returns the range after the index if it can be sent from memory. */
  Optional<ReadyRange> next(long index, Wanted wanted, RowBounds bounds) throws IOException {
    Optional<MemoryRows.Slice> next = slice(index, wanted, bounds, bounds.points());
    if (next.filter(RowChangesets::heavy).isPresent()) {
      next = slice(index, wanted, bounds, bounds.points() / HEAVY_SLICE_DIVISOR);
    }
    if (next.isEmpty()) {
      return Optional.empty();
    }
    if (next.get().farBehind()) {
      region.sealSoon();
    }
    return Optional.of(changeset(index, next.get(), wanted, bounds));
  }

  private Optional<MemoryRows.Slice> slice(
      long index, Wanted wanted, RowBounds bounds, int points) {
    var request =
        new MemoryRows.Request(
            index,
            bounds.endAfter(index),
            bounds.last(),
            points,
            route -> !route.passes(wanted.receiver()));
    return region.memoryRows().next(holder(wanted.pipeNumber()), request);
  }

  private static boolean heavy(MemoryRows.Slice slice) {
    return new RowBatch(slice.points()).weight() > RowContent.JOINED_WEIGHT_MAX;
  }

  private ReadyRange changeset(long start, MemoryRows.Slice slice, Wanted wanted, RowBounds bounds)
      throws IOException {
    RegionImage image = region.image();
    long end = slice.end();
    SelectionHistory history = selections.history(wanted);
    List<QuarantinedSeries> held = List.copyOf(image.quarantine().of(wanted.pipeNumber()));
    long firstMs = baselines.skippedBeforeMs(wanted.pipeNumber(), region, end);
    PointFilter filter =
        history
            .filterAt(end)
            .within(new TimeRange(firstMs, Long.MAX_VALUE))
            .withoutQuarantined(held, end);
    // The index of the entry that quarantined a series is not recorded, but it was applied.
    long cutBy = held.isEmpty() ? history.alteredAt() : image.index();
    DeletedRanges unselected = DeletedRanges.NONE.butOnly(filter.times());
    List<SeriesPoints> columns = new ArrayList<>(slice.points().size());
    for (SeriesPoints column : slice.points()) {
      var key = new SeriesKey(column.series().device(), column.series().measurement());
      if (filter.times().empty() || !filter.includes(key)) {
        continue;
      }
      PointBatch points = unselected.leaveOut(batchOf(column));
      if (slice.closed()) {
        for (RegionView.Hidden deletion : omittingDeletions(image, column, key, slice, wanted)) {
          cutBy = Math.max(cutBy, deletion.atIndex());
          points = DeletedRanges.of(List.of(deletion.range())).leaveOut(points);
        }
      }
      if (points.count() > 0) {
        columns.add(
            new SeriesPoints(column.series(), points.times(), points.values(), points.count()));
      }
    }
    Optional<List<RowBatch>> batches =
        batches(columns, wanted.scope().prefix(), start < bounds.fileEnd());
    Optional<ChangesetFile> file =
        batches.isEmpty() ? Optional.of(file(columns, end)) : Optional.empty();
    return new ReadyRange(
        start,
        end,
        cutBy,
        slice.route(),
        file,
        batches.map(rows -> new ReadyRows(rows, slice.more())));
  }

  /** Returns nothing if the rows must go as a file. */
  private static Optional<List<RowBatch>> batches(
      List<SeriesPoints> columns, PathPrefix prefix, boolean asFile) {
    if (columns.isEmpty()) {
      return Optional.of(List.of());
    }
    return asFile ? Optional.empty() : RowContent.batches(withPrefix(columns, prefix));
  }

  /**
   * Returns the later deletions whose points are not sent. A pipe without SyncDelOp sends points as
   * they were written, unless their series exists again with another type.
   */
  private static List<RegionView.Hidden> omittingDeletions(
      RegionImage image,
      SeriesPoints column,
      SeriesKey key,
      MemoryRows.Slice slice,
      Wanted wanted) {
    boolean retyped =
        image.series(key).filter(now -> now.spec().type() != column.series().type()).isPresent();
    List<RegionView.Hidden> deletions = image.hidden().get(key);
    if (deletions == null || !(wanted.deletions() || retyped)) {
      return List.of();
    }
    return deletions.stream().filter(one -> one.hides(slice.end(), slice.route())).toList();
  }

  private static PointBatch batchOf(SeriesPoints column) {
    return new PointBatch(column.series().type(), column.times(), column.values(), column.count());
  }

  private static List<SeriesPoints> withPrefix(List<SeriesPoints> columns, PathPrefix prefix) {
    if (prefix.isNone()) {
      return columns;
    }
    Map<String, String> devices = new HashMap<>();
    List<SeriesPoints> mapped = new ArrayList<>(columns.size());
    for (SeriesPoints column : columns) {
      String device = devices.computeIfAbsent(column.series().device(), prefix::map);
      mapped.add(
          new SeriesPoints(
              column.series().withDevice(device), column.times(), column.values(), column.count()));
    }
    return mapped;
  }

  /** Writes rows that are too large for frames to a file that has exactly these rows. */
  private ChangesetFile file(List<SeriesPoints> columns, long end) throws IOException {
    Map<String, SealedFileWriter.DevicePoints> devices = new TreeMap<>();
    for (SeriesPoints column :
        columns.stream().sorted(Comparator.comparing(one -> one.series().measurement())).toList()) {
      SeriesInfo series = SeriesInfo.of(column.series());
      devices
          .computeIfAbsent(
              series.device(),
              path -> new SealedFileWriter.DevicePoints(path, series.aligned(), new ArrayList<>()))
          .columns()
          .add(new SealedFileWriter.Column(series.spec(), batchOf(column)));
    }
    Path target = temporaryFiles.apply(end);
    SealedFileWriter.Facts facts = files.writer().write(target, devices.values().iterator());
    return new OutgoingFile(target, facts.lengthBytes(), facts.crc32c());
  }
}
