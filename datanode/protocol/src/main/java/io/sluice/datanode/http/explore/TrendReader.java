package io.sluice.datanode.http.explore;

import static java.util.stream.Collectors.groupingBy;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.http.ColumnText;
import io.sluice.datanode.http.SeriesQueries;
import io.sluice.datanode.result.ResultColumn;
import io.sluice.sql.expression.Expression;
import io.sluice.sql.statement.GroupBy;
import io.sluice.sql.statement.Hold;
import io.sluice.sql.statement.Slice;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.BinaryColumn;
import org.apache.tsfile.utils.Binary;

/** Reads the spans of some series at the resolution of a chart. */
record TrendReader(SeriesQueries queries, Resolution resolution) {
  /** States have no statistics, so a request reads each of their points, up to this many. */
  private static final long STATE_POINTS_MAX = 10_000_000;

  private static final int STATE_BYTES_MAX = 200;

  /** Over a longer time, even a few points cost the index of every file. */
  private static final Duration EXACT_LENGTH_MAX = Duration.ofDays(32);

  private static final List<String> FUNCTIONS =
      List.of(
          "min_time", "max_time", "time_duration", "count", "last_value", "min_value", "max_value");

  void read(List<Trend> trends) throws StatusException {
    findEarlierPoints(trends);
    Map<Hold, List<Trend>> numbers =
        trends.stream().filter(one -> !one.hasStates()).collect(groupingBy(one -> one.hold));
    for (Map.Entry<Hold, List<Trend>> group : numbers.entrySet()) {
      readWindows(group.getValue(), group.getKey(), resolution.times());
    }
    long statePointsMax =
        STATE_POINTS_MAX / Math.max(1, trends.stream().filter(Trend::hasStates).count());
    for (Trend trend : trends) {
      if (trend.hasStates()) {
        readStates(trend, statePointsMax);
      } else {
        refineNumbers(trend);
      }
    }
  }

  private void findEarlierPoints(List<Trend> trends) throws StatusException {
    TimeRange earlier = TimeRange.before(resolution.times().first());
    for (Trend trend : trends) {
      queries.latest(
          List.of(trend.series()),
          earlier,
          (columns, block) -> trend.beganEarlier |= block.getPositionCount() > 0);
    }
  }

  private void refineNumbers(Trend trend) throws StatusException {
    TimeRange extent = trend.extent();
    if (!extent.empty()
        && trend.points() > 0
        && trend.points() <= 2L * resolution.windowsMax()
        && extent.last() - extent.first()
            <= queries.session().precision().ticks(EXACT_LENGTH_MAX)) {
      // Gaps have rows too.
      long rowsMax = 3L * resolution.windowsMax();
      List<Span> windows = trend.replace(new ArrayList<>());
      if (readRows(trend, trend.hold, extent, new Slice(rowsMax + 1, 0)) > rowsMax) {
        trend.replace(windows);
      }
    }
    TimeRange beyond = trend.reporting.beyondHorizon(resolution.times());
    if (!beyond.empty()) {
      readWindows(List.of(trend), null, beyond);
    }
  }

  private void readStates(Trend trend, long pointsMax) throws StatusException {
    var slice = new Slice(pointsMax + 1, 0);
    TimeRange known =
        resolution.times().intersect(new TimeRange(Long.MIN_VALUE, trend.knownUntil()));
    if (readRows(trend, trend.hold, known, slice) > pointsMax
        || readRows(trend, null, trend.reporting.beyondHorizon(resolution.times()), slice)
            > pointsMax) {
      trend.refuse(
          "The range has more than %d of its states. Choose a shorter range, or fewer such series."
              .formatted(pointsMax));
    }
  }

  /** Adds a span for each row that has a value, and returns the number of rows. */
  private long readRows(Trend trend, Hold hold, TimeRange times, Slice slice)
      throws StatusException {
    if (times.empty()) {
      return 0;
    }
    var steps = new Steps(trend, hold != null);
    queries.readings(
        List.of(trend.series()),
        hold,
        times,
        slice,
        (columns, block) -> {
          ResultColumn described = columns.get(0);
          for (int row = 0; row < block.getPositionCount(); row++) {
            steps.add(block.getTimeByIndex(row), shortText(described, block, row));
          }
        });
    steps.endAt(times.last());
    return steps.rows;
  }

  /** Turns rows into spans. A held value lasts until the next row. */
  private static final class Steps {
    private final Trend trend;
    private final boolean held;
    private long rows;
    private long since;

    /** Null while the value is unknown. */
    private String value;

    Steps(Trend trend, boolean held) {
      this.trend = trend;
      this.held = held;
    }

    void add(long time, String next) throws StatusException {
      rows++;
      if (!held || !Objects.equals(next, value)) {
        endAt(time - 1);
        since = time;
        value = next;
      }
    }

    void endAt(long last) throws StatusException {
      if (value != null) {
        trend.add(
            held
                ? Span.constant(since, last, value)
                : Span.constant(since, since, value).unconfirmed());
      }
    }
  }

  private static String shortText(ResultColumn described, TsBlock block, int row) {
    Column column = block.getColumn(described.block());
    if (column.isNull(row)) {
      return null;
    }
    if (described.type().isBinary() && column.getBinary(row).getLength() > STATE_BYTES_MAX) {
      byte[] start = Arrays.copyOf(column.getBinary(row).getValues(), STATE_BYTES_MAX);
      var cut = new BinaryColumn(1, Optional.empty(), new Binary[] {new Binary(start)});
      return ColumnText.of(described.type(), cut, 0) + "…";
    }
    return ColumnText.of(described.type(), column, row);
  }

  /** Adds a span for each window in which a series is known, or without HOLD has points. */
  private void readWindows(List<Trend> trends, Hold hold, TimeRange times) throws StatusException {
    List<Expression> calls = new ArrayList<>();
    for (Trend trend : trends) {
      FUNCTIONS.forEach(function -> calls.add(call(function, trend, hold != null)));
    }
    for (GroupBy.Windows windows : resolution.windows(times)) {
      queries.windows(
          calls,
          hold,
          windows,
          (columns, block) -> {
            for (int i = 0; i < trends.size(); i++) {
              List<ResultColumn> own =
                  columns.subList(i * FUNCTIONS.size(), (i + 1) * FUNCTIONS.size());
              for (int row = 0; row < block.getPositionCount(); row++) {
                addWindow(trends.get(i), hold != null, new Window(own, block, row));
              }
            }
          });
    }
  }

  /** The mean of a boolean shows its extremes, and unlike a held cast it can use rollups. */
  private static Expression call(String function, Trend trend, boolean held) {
    boolean mean = trend.type() == TSDataType.BOOLEAN && function.matches("m.._value");
    Expression value =
        mean && !held
            ? SeriesQueries.numberOf(trend.series())
            : SeriesQueries.pathOf(trend.series());
    return new Expression.Call(mean ? "avg" : function, List.of(value), List.of());
  }

  /** The results of {@link #FUNCTIONS} for one series and window. */
  private record Window(List<ResultColumn> columns, TsBlock block, int row) {
    long number(String function) {
      return block.getColumn(columns.get(FUNCTIONS.indexOf(function)).block()).getLong(row);
    }

    String text(String function) {
      return shortText(columns.get(FUNCTIONS.indexOf(function)), block, row);
    }
  }

  private static void addWindow(Trend trend, boolean held, Window window) throws StatusException {
    // A held window also counts the points after the horizon.
    trend.count(held ? window.number("count") : 0);
    String end = window.text("last_value");
    if (end == null) {
      return;
    }
    String min = Objects.requireNonNullElse(window.text("min_value"), end);
    String max = Objects.requireNonNullElse(window.text("max_value"), end);
    if (trend.type() == TSDataType.BOOLEAN) {
      double share = Double.parseDouble(min);
      min = Boolean.toString(share >= 1);
      max = Boolean.toString(share > 0);
    }
    long first = window.number("min_time");
    long last = window.number("max_time");
    var span =
        new Span(first, last, min, max, end, last - first + 1 - window.number("time_duration"));
    trend.add(held ? span : span.unconfirmed());
  }
}
