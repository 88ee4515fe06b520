package io.sluice.storage.tsfile.merge;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.DeviceIds;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.AlignedChunks;
import io.sluice.storage.tsfile.write.NewTsFile;
import io.sluice.storage.tsfile.write.PlainChunks;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.metadata.IChunkMetadata;
import org.apache.tsfile.file.metadata.IDeviceID;

/**
 * Merges one device of several files into others. A plain device goes series by series; an aligned
 * one in stretches of time over all its columns, since its rounds hold every column. Used once.
 *
 * <p>A series gets the widest of its types. Otherwise it changes its type, and a device its
 * alignment, only by being deleted and created again. What the newest file with visible points does
 * not agree with was deleted before it, and is left out; the deletion itself may be unknown by now,
 * if a later one hides the same and more.
 */
final class DeviceMerge {
  /** Limit of points in one stretch over all columns, since they are in memory together. */
  private static final int STRETCH_POINTS_MAX = 1 << 20;

  private static final int COLUMN_POINTS_MIN = 256;

  private final String device;
  private final IDeviceID id;
  private final List<Source> sources;
  private final List<NewTsFile> targets;
  private final Function<SeriesKey, Optional<SeriesInfo>> schema;
  private final SealOptions options;
  private final Check check;
  private final boolean[] groupOpen;

  /**
   * A file that holds the device.
   *
   * @param target number of the output file for this file's points
   */
  record Source(
      OpenTsFile file,
      Function<SeriesKey, List<TimeRange>> hidden,
      int target,
      Predicate<SeriesKey> remnants) {}

  /** Throws when the merge is cancelled. */
  interface Check {
    void run() throws IOException;
  }

  /** One series with its remaining points. */
  private record Column(SeriesSpec spec, SeriesMerge merge, boolean[] inTarget) {}

  DeviceMerge(
      IDeviceID id,
      List<Source> sources,
      List<NewTsFile> targets,
      Function<SeriesKey, Optional<SeriesInfo>> schema,
      SealOptions options,
      Check check) {
    this.id = id;
    this.device = DeviceIds.pathOf(id);
    this.sources = sources;
    this.targets = targets;
    this.schema = schema;
    this.options = options;
    this.check = check;
    this.groupOpen = new boolean[targets.size()];
  }

  void run() throws IOException {
    Map<String, List<SeriesCursor>> cursors = new TreeMap<>();
    Map<String, SeriesSpec> specs = new TreeMap<>();
    Boolean aligned = null;
    for (int rank = sources.size() - 1; rank >= 0; rank--) {
      Source source = sources.get(rank);
      DeviceIndex index = DeviceIndex.read(source.file(), id);
      RowTimes rows = index.aligned() ? new RowTimes(source.file(), index) : null;
      for (DeviceIndex.Series series : index.series()) {
        SeriesKey key = new SeriesKey(device, series.measurement());
        DeletedRanges hidden = DeletedRanges.of(source.hidden().apply(key));
        List<IChunkMetadata> visible =
            series.chunks().stream().filter(chunk -> !hidden.cover(timesOf(chunk))).toList();
        if (visible.isEmpty() || aligned != null && aligned != index.aligned()) {
          continue;
        }
        aligned = index.aligned();
        String name = series.measurement();
        SeriesSpec own = series.spec(source.file());
        TSDataType type = specs.computeIfAbsent(name, first -> own).type();
        if (own.type() != type && source.remnants().test(key)) {
          continue;
        }
        if (own.type() != type && !ExactConversion.widens(own.type(), type)) {
          if (!ExactConversion.widens(type, own.type())) {
            continue;
          }
          // The replacement of a corrupt file has the type that the series had at the repair.
          specs.put(name, own);
        }
        UnaryOperator<PointBatch> widening =
            page -> ExactConversion.widen(page, specs.get(name).type());
        cursors
            .computeIfAbsent(name, first -> new ArrayList<>())
            .add(new SeriesCursor(rank, source.file(), rows, visible, hidden, widening));
      }
    }
    List<Column> columns = new ArrayList<>();
    for (Map.Entry<String, List<SeriesCursor>> series : cursors.entrySet()) {
      columns.add(column(specs.get(series.getKey()), series.getValue()));
    }
    write(columns, Boolean.TRUE.equals(aligned));
  }

  /**
   * Writes the device of the only source with the types and the alignment of the schema.
   *
   * @param conversion gives the points of a series that type, and keeps their order
   */
  void convert(BiFunction<SeriesInfo, PointBatch, PointBatch> conversion) throws IOException {
    OpenTsFile file = sources.get(0).file();
    DeviceIndex index = DeviceIndex.read(file, id);
    RowTimes rows = index.aligned() ? new RowTimes(file, index) : null;
    Map<String, Column> columns = new TreeMap<>();
    boolean aligned = index.aligned();
    for (DeviceIndex.Series series : index.series()) {
      if (series.chunks().isEmpty()) {
        continue;
      }
      SeriesKey key = new SeriesKey(device, series.measurement());
      Optional<SeriesInfo> wanted = schema.apply(key);
      SeriesSpec spec = wanted.isPresent() ? wanted.get().spec() : series.spec(file);
      aligned = wanted.map(SeriesInfo::aligned).orElse(aligned);
      var info = new SeriesInfo(device, aligned, spec);
      var cursor =
          new SeriesCursor(
              0,
              file,
              rows,
              series.chunks(),
              DeletedRanges.NONE,
              page -> conversion.apply(info, page));
      columns.put(series.measurement(), column(spec, List.of(cursor)));
    }
    write(List.copyOf(columns.values()), aligned && !columns.isEmpty());
  }

  private void write(List<Column> columns, boolean aligned) throws IOException {
    if (aligned) {
      mergeAligned(columns);
    } else {
      for (Column column : columns) {
        mergePlain(column);
      }
    }
    for (int target = 0; target < groupOpen.length; target++) {
      if (groupOpen[target]) {
        targets.get(target).writer().endChunkGroup();
      }
    }
  }

  private Column column(SeriesSpec newest, List<SeriesCursor> cursors) {
    int[] targetOfRank = sources.stream().mapToInt(Source::target).toArray();
    boolean[] inTarget = new boolean[targets.size()];
    for (SeriesCursor cursor : cursors) {
      inTarget[targetOfRank[cursor.rank()]] = true;
    }
    // The encoding of a chunk may differ from that of its series.
    SeriesSpec spec =
        schema
            .apply(new SeriesKey(device, newest.measurement()))
            .map(SeriesInfo::spec)
            .filter(wanted -> wanted.type() == newest.type())
            .orElse(newest);
    return new Column(spec, new SeriesMerge(spec.type(), cursors, targetOfRank), inTarget);
  }

  private void mergePlain(Column column) throws IOException {
    PlainChunks chunks = new PlainChunks(options);
    SeriesMerge merge = column.merge();
    while (merge.fill(options.chunkPointsMax(), options.chunkBytesMax())) {
      check.run();
      MergedPoints points = merge.points();
      for (int target = 0; target < targets.size(); target++) {
        PointBatch batch = points.of(target, points.count());
        if (batch.count() > 0) {
          openGroup(target);
          chunks.write(targets.get(target), column.spec(), batch);
        }
      }
      points.drop(points.count());
    }
  }

  private void mergeAligned(List<Column> columns) throws IOException {
    AlignedChunks chunks = new AlignedChunks(options);
    int pointsMax =
        Math.max(
            COLUMN_POINTS_MIN,
            Math.min(options.chunkPointsMax(), STRETCH_POINTS_MAX / columns.size()));
    while (true) {
      boolean any = false;
      long upTo = Long.MAX_VALUE;
      for (Column column : columns) {
        any |= column.merge().fill(pointsMax, options.chunkBytesMax());
        if (column.merge().more()) {
          upTo = Math.min(upTo, column.merge().points().lastTime());
        }
      }
      if (!any) {
        return;
      }
      check.run();
      for (int target = 0; target < targets.size(); target++) {
        writeStretch(chunks, columns, target, upTo);
      }
      for (Column column : columns) {
        MergedPoints points = column.merge().points();
        points.drop(points.positionAfter(upTo));
      }
    }
  }

  private void writeStretch(AlignedChunks chunks, List<Column> columns, int target, long upTo)
      throws IOException {
    List<SealedFileWriter.Column> stretch = new ArrayList<>();
    boolean any = false;
    for (Column column : columns) {
      if (column.inTarget()[target]) {
        MergedPoints points = column.merge().points();
        PointBatch batch = points.of(target, points.positionAfter(upTo));
        any |= batch.count() > 0;
        stretch.add(new SealedFileWriter.Column(column.spec(), batch));
      }
    }
    if (any) {
      openGroup(target);
      chunks.write(targets.get(target), stretch);
    }
  }

  /**
   * Begins a chunk group at its first chunk, since an empty group would leave a header without
   * content.
   */
  private void openGroup(int target) throws IOException {
    if (!groupOpen[target]) {
      targets.get(target).writer().startChunkGroup(id);
      groupOpen[target] = true;
    }
  }

  private static TimeRange timesOf(IChunkMetadata chunk) {
    return new TimeRange(chunk.getStartTime(), chunk.getEndTime());
  }
}
