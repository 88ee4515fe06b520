package io.sluice.storage.read;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.series.FileKnowledge;
import io.sluice.storage.read.series.KeyedPoints;
import io.sluice.storage.read.series.ScanOrder;
import io.sluice.storage.read.series.ScanSources;
import io.sluice.storage.region.RegionView;
import io.sluice.storage.region.SealedFile;
import io.sluice.storage.rollup.Rollups;
import io.sluice.storage.tsfile.read.ChunkSpan;
import io.sluice.storage.tsfile.read.FileKey;
import io.sluice.storage.tsfile.read.SealedFileReader;
import java.util.Optional;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Reads regions through shared caches of their sealed files. A scan of few series holds one decoded
 * page per series and overlapping source, one of many series nothing but the rows it returns.
 * Thread-safe; what it returns is not.
 */
public final class MergingRegionReader implements RegionReader {
  private static final int FLUSHED_HEAP_PART = 8;

  private final SealedFileReader files;
  private final FileKnowledge knowledge;
  private final ReadOptions options;
  private final ViewScans scans =
      new ViewScans(Runtime.getRuntime().maxMemory() / FLUSHED_HEAP_PART);

  /**
   * @param files stays the caller's to close
   */
  public MergingRegionReader(SealedFileReader files, ReadOptions options) {
    this(files, new Rollups(TimePrecision.MILLISECOND), options);
  }

  /** Creates the reader of a node, which sees its rollups change. */
  public MergingRegionReader(SealedFileReader files, Rollups rollups, ReadOptions options) {
    this.knowledge = new FileKnowledge(rollups);
    this.files = files;
    this.options = options;
  }

  @Override
  public RowBlocks scan(RegionView view, ScanRequest request) throws StatusException {
    Reservation memory = Reservation.open();
    try {
      return scans.open(view, open(view, request, memory), request.limitRows(), memory);
    } catch (RuntimeException | Error e) {
      view.close();
      throw e;
    }
  }

  private NextRows open(RegionView view, ScanRequest request, Reservation memory) {
    ScanOrder order = ScanOrder.of(request.descending());
    var sources = new ScanSources(view, files, knowledge, request.times(), order, memory);
    if (request.columns().size() == 1 && request.limitRows() == 1) {
      return rowsMax -> firstRow(sources, request, order, memory);
    }
    return request.columns().size() > options.openColumnsMax()
        ? new WideRows(sources, request, options, memory)
        : new NarrowRows(sources, request, options, memory);
  }

  private static TsBlock firstRow(
      ScanSources sources, ScanRequest request, ScanOrder order, Reservation memory)
      throws StatusException {
    KeyedPoints point =
        sources.firstPoints().find(request.columns().get(0), request.types().get(0));
    if (point == null) {
      return null;
    }
    var row = new BlockColumns(order, request.types(), 1);
    row.addRows(new long[] {point.firstKey()}, 1);
    row.set(0, 0, point.values(), point.from(), 1);
    memory.resize(row.heapBytes());
    return row.build();
  }

  @Override
  public TsBlock summarize(RegionView view, SummaryScan request) throws StatusException {
    ScanOrder order = ScanOrder.of(request.firstIn() == ScanOrder.DESCENDING);
    try (Reservation memory = Reservation.open()) {
      // The summaries of each series exist beside the rows that are made of them.
      memory.add(2 * request.answerBytes());
      return new SummaryRows(
              request,
              new ScanSources(view, files, knowledge, request.scan().times(), order, memory))
          .read();
    }
  }

  @Override
  public Optional<TSDataType> storedType(SealedFile file, SeriesKey series) throws StatusException {
    FileKey key = new FileKey(file.path(), file.lengthBytes(), file.crc32c());
    return files.mayHold(series.device()).test(key)
        ? files.chunks(key, series).stream().map(ChunkSpan::type).findFirst()
        : Optional.empty();
  }
}
