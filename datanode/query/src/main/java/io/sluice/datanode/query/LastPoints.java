package io.sluice.datanode.query;

import io.sluice.common.memory.Reservation;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.expression.Builders;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.operator.FilteredRows;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.request.SummaryRequest;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.read.BlockSizes;
import io.sluice.storage.read.ReadOptions;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import io.sluice.storage.read.SummaryScan;
import io.sluice.storage.read.series.Panes;
import io.sluice.storage.read.series.Statistic;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BinaryColumn;
import org.apache.tsfile.read.common.block.column.TimeColumn;
import org.apache.tsfile.utils.Binary;

/**
 * SELECT LAST: a row for each series with its last point; one without a point has no row. Regions
 * answer for many series at once, except for texts. Not thread-safe.
 */
final class LastPoints implements RowBlocks {
  /** The column of the series' paths. */
  static final int SERIES = 0;

  static final List<String> COLUMNS = List.of("Timeseries", "Value", "DataType");

  private static final int BLOCK_SERIES = 1_000;

  /** The heap for a row with its path and a number. */
  private static final int ROW_BYTES = 300;

  /** The text of a blob has twice its bytes, and is copied when it is encoded. */
  private static final int TEXT_COPIES = 4;

  private static final List<Statistic> WANTED = List.of(Statistic.LAST_MS, Statistic.LAST);
  private static final Map<TSDataType, Binary> TYPE_NAMES =
      Stream.of(TSDataType.values())
          .collect(Collectors.toMap(type -> type, type -> binary(type.name())));

  private final ClusterRegions regions;
  private final List<SelectedSeries.Found> series;
  private final TimeRange times;

  /** The condition on a point's time; null for none. */
  private final ColumnExpression condition;

  private final Reservation memory = Reservation.open();
  private int next;

  private record Point(long time, Binary text) {}

  /**
   * The places of some series that one request can read, because they have the same region and TTL.
   */
  private record Request(RegionAccess region, long ttlMs, List<Integer> places) {}

  private LastPoints(
      ClusterRegions regions,
      List<SelectedSeries.Found> series,
      TimeRange times,
      ColumnExpression condition) {
    this.regions = regions;
    this.series = series;
    this.times = times;
    this.condition = condition;
  }

  /**
   * Rows in the order of {@code series}.
   *
   * @param condition on the time of a point; null for none
   */
  static StatementResult.Rows of(
      ClusterRegions regions,
      List<SelectedSeries.Found> series,
      TimeRange times,
      ColumnExpression condition) {
    StatementResult.Rows empty =
        new ResultTable().text(COLUMNS.toArray(String[]::new)).withTime().result();
    return new StatementResult.Rows(
        empty.columns(), true, new LastPoints(regions, series, times, condition));
  }

  @Override
  public TsBlock next() throws StatusException {
    TsBlock block = null;
    while (block == null && next < series.size() && !times.empty()) {
      int end = Math.min(series.size(), next + BLOCK_SERIES);
      block = memory.replace(() -> points(series.subList(next, end)));
    }
    return block;
  }

  /** Reads the next series, or fewer if their texts fill a block, and advances past them. */
  private TsBlock points(List<SelectedSeries.Found> some) throws StatusException {
    Reservation.current().add((long) ROW_BYTES * some.size());
    Point[] points = new Point[some.size()];
    List<Request> requests = new ArrayList<>();
    List<Integer> scanned = new ArrayList<>();
    for (int place = 0; place < points.length; place++) {
      SelectedSeries.Found one = some.get(place);
      if (condition == null && Statistic.LAST.known(typeOf(one))) {
        requestFor(one, requests).places().add(place);
      } else {
        scanned.add(place);
      }
    }
    regions.each(requests, request -> ask(request, some, points)).forEach(scanned::addAll);
    int end = scan(scanned, some, points);
    next += end;
    return block(some, Arrays.copyOf(points, end));
  }

  /** Stores the points of some places, and returns the first that the block has no room for. */
  private int scan(List<Integer> places, List<SelectedSeries.Found> some, Point[] points)
      throws StatusException {
    Collections.sort(places);
    var bytes = new AtomicLong();
    List<Integer> skipped =
        regions.each(
            places,
            place -> {
              if (bytes.get() > ReadOptions.DEFAULT.blockBytesMax()
                  && !place.equals(places.get(0))) {
                return place;
              }
              points[place] = read(some.get(place));
              bytes.addAndGet(points[place] == null ? 0 : points[place].text().getLength());
              return points.length;
            });
    return skipped.stream().min(Integer::compare).orElse(points.length);
  }

  /** Series of one database are adjacent, so the search begins at the end. */
  private static Request requestFor(SelectedSeries.Found one, List<Request> requests) {
    long ttlMs = one.region().ttlMs(one.series().device());
    for (int i = requests.size() - 1; i >= 0; i--) {
      Request request = requests.get(i);
      if (request.region() == one.region() && request.ttlMs() == ttlMs) {
        return request;
      }
    }
    var request = new Request(one.region(), ttlMs, new ArrayList<>());
    requests.add(request);
    return request;
  }

  /**
   * Stores the points of a request. Returns its places if the region's node is too old to answer.
   */
  private List<Integer> ask(Request request, List<SelectedSeries.Found> some, Point[] points)
      throws StatusException {
    List<SeriesKey> keys = new ArrayList<>(request.places().size());
    List<TSDataType> types = new ArrayList<>(request.places().size());
    for (int place : request.places()) {
      keys.add(some.get(place).series().key());
      types.add(typeOf(some.get(place)));
    }
    TsBlock row;
    try {
      row =
          request
              .region()
              .ask(
                  new SummaryRequest(
                      new SummaryScan(
                          new ScanRequest(keys, types, times, false, 1), Panes.ONE, WANTED)));
    } catch (StatusException e) {
      if (e.code() != StatusCode.UNSUPPORTED) {
        throw e;
      }
      return request.places();
    }
    for (int i = 0; row != null && i < keys.size(); i++) {
      Column time = row.getColumn(2 * i);
      if (!time.isNull(0)) {
        points[request.places().get(i)] =
            new Point(time.getLong(0), binary(text(types.get(i), row.getColumn(2 * i + 1))));
      }
    }
    return List.of();
  }

  private static TsBlock block(List<SelectedSeries.Found> some, Point[] points) {
    long[] times = new long[points.length];
    Binary[][] texts = new Binary[COLUMNS.size()][points.length];
    int rows = 0;
    for (int place = 0; place < points.length; place++) {
      if (points[place] != null) {
        SeriesInfo one = some.get(place).series();
        times[rows] = points[place].time();
        texts[0][rows] = binary(one.key().path());
        texts[1][rows] = points[place].text();
        texts[2][rows++] = TYPE_NAMES.get(one.spec().type());
      }
    }
    Column[] columns = new Column[texts.length];
    for (int i = 0; i < columns.length; i++) {
      columns[i] = new BinaryColumn(rows, Optional.empty(), texts[i]);
    }
    return rows == 0 ? null : new TsBlock(rows, new TimeColumn(rows, times), columns);
  }

  private static Binary binary(String text) {
    return new Binary(text, StandardCharsets.UTF_8);
  }

  /** Null when there is none. */
  private Point read(SelectedSeries.Found one) throws StatusException {
    List<TSDataType> types = List.of(typeOf(one));
    int points = condition == null ? 1 : 0;
    ScanRequest request = new ScanRequest(List.of(one.series().key()), types, times, true, points);
    try (RowBlocks rows = filtered(one.region().scan(request))) {
      TsBlock block = rows.next();
      if (block == null) {
        return null;
      }
      try (Reservation converting = Reservation.open()) {
        converting.add(TEXT_COPIES * BlockSizes.ofText(block.getColumn(0), 0));
        return new Point(
            block.getTimeByIndex(0), Builders.text(text(typeOf(one), block.getColumn(0))));
      }
    }
  }

  private RowBlocks filtered(RowBlocks blocks) {
    return condition == null ? blocks : new FilteredRows(blocks, condition);
  }

  private static TSDataType typeOf(SelectedSeries.Found one) {
    return one.series().spec().type();
  }

  private static String text(TSDataType type, Column column) {
    return switch (type) {
      case BOOLEAN -> Boolean.toString(column.getBoolean(0));
      case INT32 -> Integer.toString(column.getInt(0));
      case DATE -> TSDataType.getDateStringValue(column.getInt(0));
      case INT64, TIMESTAMP -> Long.toString(column.getLong(0));
      case FLOAT -> Float.toString(column.getFloat(0));
      case DOUBLE -> Double.toString(column.getDouble(0));
      case BLOB -> "0x" + HexFormat.of().formatHex(column.getBinary(0).getValues());
      default -> column.getBinary(0).getStringValue(StandardCharsets.UTF_8);
    };
  }

  @Override
  public void close() {
    memory.close();
  }
}
