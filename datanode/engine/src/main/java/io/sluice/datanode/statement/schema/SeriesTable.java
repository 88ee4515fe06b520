package io.sluice.datanode.statement.schema;

import io.sluice.common.memory.Reservation;
import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.sql.statement.SeriesStatement.Order;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.read.RowBlocks;
import io.sluice.storage.read.ScanRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tsfile.read.common.block.TsBlock;

/** The answer of SHOW TIMESERIES. */
final class SeriesTable {
  /** Parameters in IoTDB's order. */
  private static final List<String> DEADBAND_PARAMETERS =
      List.of("compdev", "compmintime", "compmaxtime");

  /** The heap for the key and the last time of a series in a map. */
  private static final int LAST_TIME_BYTES = 88;

  private SeriesTable() {}

  static ResultTable of(ClusterRegions regions, SeriesStatement.Show show) throws StatusException {
    PathPattern pattern = PathPattern.of(show.pattern());
    List<ClusterSeriesSearch.Found> all =
        ordered(
            ClusterSeriesSearch.matching(regions, List.of(pattern), show.filter()), show.order());
    int from = (int) Math.min(show.offset(), all.size());
    int left = all.size() - from;
    int to = from + (show.limit() == 0 ? left : (int) Math.min(left, show.limit()));
    List<ClusterSeriesSearch.Found> shown = List.copyOf(all.subList(from, to));
    return new ResultTable()
        .text("Timeseries", "Alias", "Database", "DataType", "Encoding", "Compression")
        .text("Tags", "Attributes", "Deadband", "DeadbandParameters", "ViewType")
        .rowsOf(shown, SeriesTable::row);
  }

  private static List<ClusterSeriesSearch.Found> ordered(
      List<ClusterSeriesSearch.Found> found, Order order) throws StatusException {
    if (order == Order.BY_DEVICE) {
      return found;
    }
    List<ClusterSeriesSearch.Found> ordered = new ArrayList<>(found);
    if (order == Order.BY_LAST_TIME) {
      Reservation.current().add((long) LAST_TIME_BYTES * found.size());
      Map<SeriesKey, Long> times = new HashMap<>();
      for (ClusterSeriesSearch.Found one : found) {
        times.put(one.series().key(), lastTimeMs(one));
      }
      Comparator<ClusterSeriesSearch.Found> byTime =
          Comparator.comparing(
              one -> times.get(one.series().key()),
              Comparator.nullsFirst(Comparator.naturalOrder()));
      ordered.sort(byTime.reversed());
      return ordered;
    }
    Comparator<ClusterSeriesSearch.Found> byPath =
        Comparator.comparing(one -> one.series().key().path());
    ordered.sort(order == Order.BY_PATH ? byPath : byPath.reversed());
    return ordered;
  }

  /** Null for a series without a point. */
  private static Long lastTimeMs(ClusterSeriesSearch.Found one) throws StatusException {
    SeriesInfo series = one.series();
    ScanRequest last =
        new ScanRequest(
            List.of(series.key()), List.of(series.spec().type()), TimeRange.ALL, true, 1);
    try (RowBlocks blocks = one.region().scan(last)) {
      TsBlock block = blocks.next();
      return block == null ? null : block.getTimeByIndex(0);
    }
  }

  private static Object[] row(ClusterSeriesSearch.Found one) {
    SeriesInfo series = one.series();
    SeriesProperties properties = series.properties();
    boolean deadband = !properties.deadband().isEmpty();
    return new Object[] {
      series.key().path(),
      properties.alias(),
      one.database(),
      series.spec().type().name(),
      series.spec().encoding().name(),
      series.spec().compression().name(),
      json(properties.tags()),
      json(properties.attributes()),
      deadband ? "SDT" : null,
      deadband ? parameters(properties.deadband()) : null,
      "BASE" // There are no views.
    };
  }

  /**
   * {@code {"key":"value"}}, null for none. The order is that of a hash map with the same number of
   * buckets, since IoTDB prints one and programs compare the text.
   */
  private static String json(Map<String, String> pairs) {
    if (pairs.isEmpty()) {
      return null;
    }
    Map<String, String> ordered = new HashMap<>(pairs.size());
    ordered.putAll(pairs);
    return ordered.entrySet().stream()
        .map(pair -> quoted(pair.getKey()) + ":" + quoted(pair.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String quoted(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (char c : text.toCharArray()) {
      if (c == '"' || c == '\\') {
        quoted.append('\\').append(c);
      } else if (c < ' ') {
        quoted.append("\\u%04x".formatted((int) c));
      } else {
        quoted.append(c);
      }
    }
    return quoted.append('"').toString();
  }

  private static String parameters(Map<String, String> deadband) {
    Stream<String> shown =
        DEADBAND_PARAMETERS.stream()
            .map(name -> deadband.containsKey(name) ? name + "=" + deadband.get(name) : null);
    return shown.filter(Objects::nonNull).collect(Collectors.joining(", ", "{", "}"));
  }
}
