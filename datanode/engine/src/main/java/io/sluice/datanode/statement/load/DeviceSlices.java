package io.sluice.datanode.statement.load;

import io.sluice.common.status.StatusException;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.tsfile.cut.ImportedFile.Column;
import io.sluice.storage.tsfile.cut.ImportedFile.Slice;
import io.sluice.storage.tsfile.read.ChunkFacts;
import io.sluice.storage.tsfile.read.ChunkLayout;
import io.sluice.storage.tsfile.read.CorruptFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Divides the pages of a device into slices that become the chunks of a region's file.
 *
 * <p>A region decodes the same rows of all columns of an aligned device together when it cuts or
 * compacts a file. IoTDB's chunks can be far too large for that, so they are divided at page
 * boundaries, and the columns of a very wide device are divided into groups.
 */
final class DeviceSlices {
  /** A slice of an aligned device ends at this many rows times columns. */
  private static final int SLICE_POINTS = 1 << 20;

  /** The limit for the rows of one page times the columns of a group. */
  private static final int PAGE_POINTS_MAX = 4 << 20;

  private final ForeignDevice device;
  private final Visitor visitor;

  /** Receives the slices in the order in which their points replace each other. */
  @FunctionalInterface
  interface Visitor {
    /**
     * Receives one slice.
     *
     * @param largest the column that needs the most heap while it is decoded
     */
    void visit(Slice slice, PageRun largest) throws StatusException, IOException;
  }

  private DeviceSlices(ForeignDevice device, Visitor visitor) {
    this.device = device;
    this.visitor = visitor;
  }

  /** Visits all pages of a device that are not entirely deleted. */
  static void forEach(ForeignDevice device, Visitor visitor) throws StatusException, IOException {
    if (device.sharesTimes()) {
      new DeviceSlices(device, visitor).visitAligned();
    } else {
      device.forEachRun(
          run ->
              visitor.visit(
                  new Slice(run.file(), device.path(), null, List.of(columnOf(run))), run));
    }
  }

  private static Column columnOf(PageRun run) {
    return new Column(run.series().spec(), run.values(), run.deleted());
  }

  private void visitAligned() throws StatusException, IOException {
    SortedMap<String, SeriesSpec> specs = new TreeMap<>();
    SortedMap<ChunkFacts, Map<String, ForeignDevice.Chunk>> rounds =
        new TreeMap<>(Comparator.comparingLong(ChunkFacts::offset));
    int pageRowsMax = 1;
    for (ForeignDevice.Chunk chunk : device.chunks()) {
      PageRun run = device.read(chunk);
      if (run.isVoid()) {
        continue;
      }
      specs.putIfAbsent(chunk.measurement(), run.series().spec());
      var round = rounds.computeIfAbsent(device.timesOf(chunk), times -> new HashMap<>());
      if (round.put(chunk.measurement(), chunk) != null) {
        throw new CorruptFileException(
            run.file().path(), "two chunks of " + run.series().key().path() + " share their times");
      }
      for (ChunkLayout.Page page : run.times().pages()) {
        pageRowsMax = Math.max(pageRowsMax, page.points());
      }
    }
    List<SeriesSpec> columns = List.copyOf(specs.values());
    int width = Math.max(1, PAGE_POINTS_MAX / pageRowsMax);
    for (int from = 0; from < columns.size(); from += width) {
      for (Map<String, ForeignDevice.Chunk> round : rounds.values()) {
        visitRound(round, columns.subList(from, Math.min(columns.size(), from + width)));
      }
    }
  }

  private void visitRound(Map<String, ForeignDevice.Chunk> round, List<SeriesSpec> columns)
      throws StatusException, IOException {
    Map<String, PageRun> runs = new HashMap<>();
    for (SeriesSpec column : columns) {
      ForeignDevice.Chunk chunk = round.get(column.measurement());
      if (chunk != null) {
        runs.put(column.measurement(), device.read(chunk));
      }
    }
    if (runs.isEmpty()) {
      return;
    }
    ChunkLayout times = runs.values().iterator().next().times();
    int from = 0;
    while (from < times.pages().size()) {
      int to = endOfSlice(times, runs.values(), from);
      visitSlice(times, runs, columns, from, to);
      from = to;
    }
  }

  private static int endOfSlice(ChunkLayout times, Collection<PageRun> runs, int from) {
    long points = 0;
    long heapBytes = 0;
    for (int page = from; page < times.pages().size(); page++) {
      int number = page;
      points += (long) times.pages().get(page).points() * runs.size();
      heapBytes += runs.stream().mapToLong(run -> run.heapBytes(number)).max().orElseThrow();
      if (page > from && (points > SLICE_POINTS || heapBytes > PageRun.TARGET_HEAP_BYTES)) {
        return page;
      }
    }
    return times.pages().size();
  }

  private void visitSlice(
      ChunkLayout times, Map<String, PageRun> runs, List<SeriesSpec> specs, int from, int to)
      throws StatusException, IOException {
    List<Column> columns = new ArrayList<>();
    PageRun largest = null;
    for (SeriesSpec spec : specs) {
      PageRun whole = runs.get(spec.measurement());
      PageRun run = whole == null ? null : whole.slice(from, to);
      if (run == null || run.isVoid()) {
        columns.add(new Column(spec, null, null));
        continue;
      }
      columns.add(columnOf(run));
      largest = largest == null || run.heapBytes() > largest.heapBytes() ? run : largest;
    }
    if (largest != null) {
      visitor.visit(
          new Slice(device.file(), device.path(), times.slice(from, to), columns), largest);
    }
  }
}
