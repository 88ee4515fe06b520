package io.sluice.datanode.pipe.outgoing;

import io.sluice.common.sync.PathPrefix;
import io.sluice.common.sync.frame.RowContent;
import io.sluice.common.sync.rows.RowBatch;
import io.sluice.common.sync.rows.SeriesPoints;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.pipe.plan.Omissions;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.region.MemoryRows;
import io.sluice.storage.region.replica.LocalRegion;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.sync.sender.port.ChangesetFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Makes changesets of rows: those in a region's memory (ADR 58), and the slices of gaps.
 * Thread-safe.
 */
final class RowChangesets {
  /** A slice of long texts is made this many times smaller, so that it need not become a file. */
  private static final int HEAVY_SLICE_DIVISOR = 8;

  private final LocalRegion region;
  private final SealedFileWriter writer;

  RowChangesets(LocalRegion region, SealedFileWriter writer) {
    this.region = region;
    this.writer = writer;
  }

  MemoryRows.Holder holder(long pipeNumber) {
    return new MemoryRows.Holder(pipeNumber, region.state().term());
  }

  /** Returns the rows that a pipe can stream next, and holds their range. */
  Optional<MemoryRows.Slice> offer(long pipeNumber, MemoryRows.Request request) {
    Optional<MemoryRows.Slice> next = region.memoryRows().next(holder(pipeNumber), request);
    if (next.filter(slice -> new RowBatch(slice.points()).weight() > RowContent.JOINED_WEIGHT_MAX)
        .isEmpty()) {
      return next;
    }
    return region
        .memoryRows()
        .next(
            holder(pipeNumber),
            new MemoryRows.Request(
                request.after(),
                request.upTo(),
                request.receivedTo(),
                Math.max(1, request.points() / HEAVY_SLICE_DIVISOR),
                request.sent()));
  }

  /** Returns the offered rows without the omitted points. */
  static List<SeriesPoints> columns(MemoryRows.Slice slice, Omissions omissions) {
    List<SeriesPoints> columns = new ArrayList<>(slice.points().size());
    for (SeriesPoints column : slice.points()) {
      List<TimeRange> omitted =
          omissions.of(SeriesInfo.of(column.series()), slice.end(), slice.route());
      if (omitted.isEmpty()) {
        columns.add(column);
      } else {
        DeletedRanges.of(omitted)
            .leaveOut(PointBatch.of(column))
            .as(column.series())
            .ifPresent(columns::add);
      }
    }
    return columns;
  }

  /** Returns the batches for frames, or nothing if the rows are too large for them. */
  static Optional<List<RowBatch>> batches(List<SeriesPoints> columns, PathPrefix prefix) {
    return columns.isEmpty()
        ? Optional.of(List.of())
        : RowContent.batches(withPrefix(columns, prefix));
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
  ChangesetFile file(List<SeriesPoints> columns, Path target) throws IOException {
    Map<String, SealedFileWriter.DevicePoints> devices = new TreeMap<>();
    for (SeriesPoints column :
        columns.stream().sorted(Comparator.comparing(one -> one.series().measurement())).toList()) {
      SeriesInfo series = SeriesInfo.of(column.series());
      devices
          .computeIfAbsent(
              series.device(),
              path -> new SealedFileWriter.DevicePoints(path, series.aligned(), new ArrayList<>()))
          .columns()
          .add(new SealedFileWriter.Column(series.spec(), PointBatch.of(column)));
    }
    SealedFileWriter.Facts facts = writer.write(target, devices.values().iterator());
    return new OutgoingFile(target, facts.lengthBytes(), facts.crc32c());
  }
}
