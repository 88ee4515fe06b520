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
import io.sluice.storage.tsfile.write.SharedTimes;
import io.sluice.storage.tsfile.write.TextLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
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
public final class DeviceMerge {
  /** Limit of points in one stretch over all columns, since they are in memory together. */
  private static final int STRETCH_POINTS_MAX = 1 << 20;

  private static final int COLUMN_POINTS_MIN = 256;

  /** The points are merged again for each target that may share timestamps. */
  private static final int SHARING_TARGETS_MAX = 4;

  private final String device;
  private final IDeviceID id;
  private final IDeviceID targetId;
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
  private record Column(SeriesSpec spec, SeriesMerge merge, BitSet targets) {}

  DeviceMerge(
      IDeviceID id,
      IDeviceID targetId,
      List<Source> sources,
      List<NewTsFile> targets,
      Function<SeriesKey, Optional<SeriesInfo>> schema,
      SealOptions options,
      Check check) {
    this.id = id;
    this.targetId = targetId;
    this.device = DeviceIds.pathOf(id);
    this.sources = sources;
    this.targets = targets;
    this.schema = schema;
    this.options = options;
    this.check = check;
    this.groupOpen = new boolean[targets.size()];
  }

  /**
   * Encodes a device of one file again, under the name {@code targetId}, without the hidden points.
   */
  public static void rewrite(
      OpenTsFile in,
      IDeviceID id,
      NewTsFile out,
      IDeviceID targetId,
      Function<SeriesKey, List<TimeRange>> hidden,
      SealOptions options)
      throws IOException {
    var source = new Source(in, hidden, 0, series -> false);
    new DeviceMerge(
            id,
            targetId,
            List.of(source),
            List.of(out),
            series -> Optional.empty(),
            options,
            () -> {})
        .run();
  }

  void run() throws IOException {
    Map<String, List<SeriesCursor>> cursors = new TreeMap<>();
    Map<String, SeriesSpec> specs = new TreeMap<>();
    Boolean aligned = null;
    for (int rank = sources.size() - 1; rank >= 0; rank--) {
      Source source = sources.get(rank);
      DeviceIndex index = DeviceIndex.read(source.file(), id);
      boolean alignedInFile = index.aligned(source.file());
      RowTimes rows = index.sharesTimes() ? new RowTimes(source.file(), index) : null;
      for (DeviceIndex.Series series : index.series()) {
        SeriesKey key = new SeriesKey(device, series.measurement());
        DeletedRanges hidden = DeletedRanges.of(source.hidden().apply(key));
        List<IChunkMetadata> visible =
            series.chunks().stream().filter(chunk -> !hidden.cover(timesOf(chunk))).toList();
        if (visible.isEmpty() || aligned != null && aligned != alignedInFile) {
          continue;
        }
        aligned = alignedInFile;
        String name = series.measurement();
        SeriesSpec own = index.spec(source.file(), series);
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
    List<SeriesInputs> columns = new ArrayList<>();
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
    RowTimes rows = index.sharesTimes() ? new RowTimes(file, index) : null;
    Map<String, SeriesInputs> columns = new TreeMap<>();
    boolean aligned = index.aligned(file);
    for (DeviceIndex.Series series : index.series()) {
      if (series.chunks().isEmpty()) {
        continue;
      }
      SeriesKey key = new SeriesKey(device, series.measurement());
      Optional<SeriesInfo> wanted = schema.apply(key);
      SeriesSpec spec = wanted.isPresent() ? wanted.get().spec() : index.spec(file, series);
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

  private void write(List<SeriesInputs> all, boolean aligned) throws IOException {
    BitSet unwritten = new BitSet();
    sources.forEach(source -> unwritten.set(source.target()));
    if (aligned) {
      var limit = TextLimit.ofAligned(all.stream().map(series -> series.spec().type()).toList());
      mergeAligned(all.stream().map(series -> open(series, unwritten, limit)).toList());
    } else {
      if (unwritten.cardinality() <= SHARING_TARGETS_MAX) {
        for (int target : unwritten.stream().toArray()) {
          unwritten.set(target, !writeWithSharedTimes(all, target));
        }
      }
      for (SeriesInputs series : all) {
        mergePlain(open(series, unwritten, TextLimit.of(series.spec().type())));
      }
    }
    for (int target : IntStream.range(0, groupOpen.length).filter(i -> groupOpen[i]).toArray()) {
      targets
          .get(target)
          .endDevice(
              targetId,
              aligned,
              all.stream()
                  .filter(series -> series.pointsFor(target) > 0)
                  .map(SeriesInputs::spec)
                  .toList());
    }
  }

  /** Returns false, and writes nothing, unless shared timestamps save space in this target. */
  private boolean writeWithSharedTimes(List<SeriesInputs> all, int target) throws IOException {
    NewTsFile file = targets.get(target);
    if (all.stream().noneMatch(series -> file.compacts(series.pointsFor(target)))) {
      return false;
    }
    Map<TSDataType, MergedPoints> buffers = new EnumMap<>(TSDataType.class);
    var shared =
        new SharedTimes(
            all.stream()
                .filter(series -> series.pointsFor(target) > 0)
                .map(
                    series ->
                        series.sourceFor(
                            target,
                            buffers.computeIfAbsent(
                                series.spec().type(),
                                type -> new MergedPoints(type, TextLimit.of(type))),
                            options,
                            check))
                .toList(),
            options);
    if (!shared.savesSpace()) {
      return false;
    }
    openGroup(target);
    shared.write(file);
    return true;
  }

  private static Column open(SeriesInputs series, BitSet targets, TextLimit limit) {
    BitSet own = series.targets();
    own.and(targets);
    return new Column(series.spec(), series.open(limit), own);
  }

  private SeriesInputs column(SeriesSpec newest, List<SeriesCursor> cursors) {
    int[] targetOfRank = sources.stream().mapToInt(Source::target).toArray();
    // The encoding of a chunk may differ from that of its series.
    SeriesSpec spec =
        schema
            .apply(new SeriesKey(device, newest.measurement()))
            .map(SeriesInfo::spec)
            .filter(wanted -> wanted.type() == newest.type())
            .orElse(newest);
    return new SeriesInputs(spec, cursors, targetOfRank);
  }

  private void mergePlain(Column column) throws IOException {
    PlainChunks chunks = new PlainChunks(options);
    SeriesMerge merge = column.merge();
    while (!column.targets().isEmpty()
        && merge.fill(options.chunkPointsMax(), options.chunkBytesMax())) {
      check.run();
      MergedPoints points = merge.points();
      for (int target : column.targets().stream().toArray()) {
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
      if (column.targets().get(target)) {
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
      targets.get(target).writer().startChunkGroup(targetId);
      groupOpen[target] = true;
    }
  }

  private static TimeRange timesOf(IChunkMetadata chunk) {
    return new TimeRange(chunk.getStartTime(), chunk.getEndTime());
  }
}
