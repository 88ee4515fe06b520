package io.sluice.storage.tsfile.cut;

import io.sluice.common.time.TimeRange;
import io.sluice.storage.point.DeletedRanges;
import io.sluice.storage.point.PointBatch;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.merge.DeviceMerge;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.ChunkPoints;
import io.sluice.storage.tsfile.read.DeviceIndex;
import io.sluice.storage.tsfile.read.OpenTsFile;
import io.sluice.storage.tsfile.write.AlignedChunks;
import io.sluice.storage.tsfile.write.NewTsFile;
import io.sluice.storage.tsfile.write.PlainChunks;
import io.sluice.storage.tsfile.write.SealOptions;
import io.sluice.storage.tsfile.write.SealedFileWriter;
import io.sluice.storage.tsfile.write.TsFileDialect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.file.header.ChunkHeader;
import org.apache.tsfile.file.metadata.IChunkMetadata;
import org.apache.tsfile.file.metadata.IDeviceID;

/** Cuts one device of a file into another. Used once. */
final class DeviceCut {
  private final OpenTsFile in;
  private final NewTsFile out;
  private final IDeviceID id;
  private final Function<String, DeletedRanges> hiddenOf;
  private final PlainChunks plainChunks;
  private final AlignedChunks alignedChunks;
  private final SealOptions options;
  private boolean groupOpen;

  DeviceCut(
      OpenTsFile in,
      NewTsFile out,
      IDeviceID id,
      Function<String, DeletedRanges> hiddenOf,
      SealOptions options) {
    this.in = in;
    this.out = out;
    this.id = id;
    this.options = options;
    this.hiddenOf = hiddenOf;
    this.plainChunks = new PlainChunks(options);
    this.alignedChunks = new AlignedChunks(options);
  }

  /** Writes the source's device with this index under the ID that the constructor was given. */
  void run(DeviceIndex index) throws IOException {
    boolean aligned = index.aligned(in);
    boolean compact = index.definition(in).isPresent();
    // A round of shared timestamps can be too large to decode as a whole.
    if (compact
        && (out.dialect() != TsFileDialect.COMPACT
            || (index.sharesTimes() && !aligned && losesPoints(index)))) {
      DeviceMerge.rewrite(
          in, index.device(), out, id, key -> hiddenOf.apply(key.measurement()).ranges(), options);
      return;
    }
    if (index.sharesTimes()) {
      cutAligned(index);
    } else {
      for (DeviceIndex.Series series : index.series()) {
        cutPlain(index, series);
      }
    }
    if (groupOpen) {
      if (compact) {
        out.markCompact();
      }
      out.endDevice(
          id, aligned, out.dialect() == TsFileDialect.COMPACT ? specsOfKept(index) : List.of());
    }
  }

  private boolean losesPoints(DeviceIndex index) {
    return index.series().stream()
        .anyMatch(
            series ->
                series.chunks().stream()
                    .map(DeviceCut::timesOf)
                    .anyMatch(hiddenOf.apply(series.measurement())::touch));
  }

  /** The copy must not name a series that a pipe does not select. */
  private List<SeriesSpec> specsOfKept(DeviceIndex index) throws IOException {
    List<SeriesSpec> specs = new ArrayList<>();
    for (DeviceIndex.Series series : index.series()) {
      if (!series.chunks().stream()
          .map(DeviceCut::timesOf)
          .allMatch(hiddenOf.apply(series.measurement())::cover)) {
        specs.add(index.spec(in, series));
      }
    }
    return specs;
  }

  /**
   * Begins a chunk group at its first chunk, since an empty group would leave a header without
   * content.
   */
  private void openGroup() throws IOException {
    if (!groupOpen) {
      out.writer().startChunkGroup(id);
      groupOpen = true;
    }
  }

  private void cutPlain(DeviceIndex index, DeviceIndex.Series series) throws IOException {
    DeletedRanges hidden = hiddenOf.apply(series.measurement());
    for (IChunkMetadata chunk : series.chunks()) {
      TimeRange times = timesOf(chunk);
      if (hidden.cover(times)) {
        continue;
      }
      if (!hidden.touch(times) && canCopy(chunk)) {
        openGroup();
        copy(chunk);
        count(chunk);
        continue;
      }
      ChunkLayout layout = ChunkLayout.read(in, ChunkFacts.of(chunk));
      PointBatch left = ChunkPoints.read(in, layout, null, hidden);
      if (left.count() > 0) {
        openGroup();
        plainChunks.write(out, index.spec(in, series), left);
      }
    }
  }

  private void cutAligned(DeviceIndex index) throws IOException {
    List<Column> columns = new ArrayList<>();
    for (DeviceIndex.Series series : index.series()) {
      Map<Integer, IChunkMetadata> byRound = new HashMap<>();
      for (IChunkMetadata chunk : series.chunks()) {
        byRound.put(index.roundOf(in, chunk), chunk);
      }
      if (!byRound.isEmpty()) {
        SeriesSpec spec = index.spec(in, series);
        columns.add(new Column(spec, hiddenOf.apply(series.measurement()), byRound));
      }
    }
    List<Column> left = columns.stream().filter(Column::keepsAny).toList();
    for (int round = 0; round < index.times().size(); round++) {
      int number = round;
      if (left.stream().noneMatch(column -> column.keeps(number))) {
        continue;
      }
      // Leaving out a column may leave rows without any value, so all rows have to be checked.
      if (columns.stream().anyMatch(column -> column.touched(number)) || !canCopy(left, round)) {
        rewriteRound(index.times().get(round), round, left);
      } else {
        copyRound(index.times().get(round), round, left);
      }
    }
  }

  private record Column(
      SeriesSpec spec, DeletedRanges hidden, Map<Integer, IChunkMetadata> chunkByRound) {
    boolean keepsAny() {
      return chunkByRound.keySet().stream().anyMatch(this::keeps);
    }

    boolean keeps(int round) {
      IChunkMetadata chunk = chunkByRound.get(round);
      return chunk != null && !hidden.cover(timesOf(chunk));
    }

    boolean touched(int round) {
      IChunkMetadata chunk = chunkByRound.get(round);
      return chunk != null && hidden.touch(timesOf(chunk));
    }
  }

  private void copyRound(IChunkMetadata times, int round, List<Column> columns) throws IOException {
    openGroup();
    copy(times);
    for (Column column : columns) {
      IChunkMetadata chunk = column.chunkByRound().get(round);
      if (chunk != null) {
        copy(chunk);
        count(chunk);
      } else {
        out.writeEmptyColumn(column.spec());
      }
    }
  }

  private void rewriteRound(IChunkMetadata times, int round, List<Column> columns)
      throws IOException {
    List<long[]> rows = ChunkPoints.rows(in, ChunkLayout.read(in, ChunkFacts.of(times)));
    List<SealedFileWriter.Column> rewritten = new ArrayList<>();
    boolean any = false;
    for (Column column : columns) {
      PointBatch left = none(column.spec().type());
      if (column.keeps(round)) {
        IChunkMetadata chunk = column.chunkByRound().get(round);
        ChunkLayout layout = ChunkLayout.read(in, ChunkFacts.of(chunk));
        left = ChunkPoints.read(in, layout, rows, column.hidden());
      }
      any |= left.count() > 0;
      rewritten.add(new SealedFileWriter.Column(column.spec(), left));
    }
    if (any) {
      openGroup();
      alignedChunks.write(out, rewritten);
    }
  }

  private static PointBatch none(TSDataType type) {
    return new PointBatch(type, new long[0], PointBatch.newValues(type, 0), 0);
  }

  private boolean canCopy(List<Column> columns, int round) throws IOException {
    for (Column column : columns) {
      if (column.keeps(round) && !canCopy(column.chunkByRound().get(round))) {
        return false;
      }
    }
    return true;
  }

  private boolean canCopy(IChunkMetadata chunk) throws IOException {
    if (out.dialect().isSluice()) {
      return true;
    }
    ChunkHeader header = ChunkLayout.readHeader(in, chunk.getOffsetOfChunkHeader()).header();
    return out.dialect().accepts(header.getDataType(), header.getEncodingType());
  }

  private void copy(IChunkMetadata chunk) throws IOException {
    ChunkLayout layout = ChunkLayout.readHeader(in, chunk.getOffsetOfChunkHeader());
    out.copyChunk(
        layout.header(),
        chunk.getStatistics(),
        (offset, target) -> in.read(layout.bodyOffset() + offset, target));
  }

  private void count(IChunkMetadata chunk) {
    out.count(chunk.getStartTime(), chunk.getEndTime(), chunk.getStatistics().getCount());
  }

  private static TimeRange timesOf(IChunkMetadata chunk) {
    return new TimeRange(chunk.getStartTime(), chunk.getEndTime());
  }
}
