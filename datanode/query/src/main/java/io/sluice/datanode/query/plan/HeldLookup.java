package io.sluice.datanode.query.plan;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.PointLookup;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.held.HeldValue;
import io.sluice.storage.read.RowBlocks;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.read.common.block.TsBlock;

/**
 * Finds a known value of an expression of held series. The time of the result is some timestamp at
 * which the value held, and for a forward search the first one.
 *
 * @param known the instant at which most backward searches end
 */
record HeldLookup(HeldScan scan, ColumnExpression value, Optional<Known> known)
    implements PointLookup {
  /** Each step of a backward search reads this many times as much as the previous one. */
  private static final int SEARCH_GROWTH = 16;

  /**
   * What the states of a query say about one timestamp.
   *
   * @param point the timestamp of the latest point of any input
   */
  record Known(long time, Optional<Row> row, OptionalLong point) {}

  static HeldLookup of(HeldScan scan, ColumnExpression value) {
    return new HeldLookup(scan, value, Optional.empty());
  }

  /** Returns a lookup that takes the value just before a time from the states before that time. */
  static HeldLookup around(HeldScan scan, ColumnExpression value, long time, List<HeldValue> states)
      throws StatusException {
    HeldLookup plain = of(scan, value);
    if (time == Long.MIN_VALUE) {
      return plain;
    }
    Optional<Row> row = plain.findIn(scan.instant(time - 1, states), true, Filter.ANY);
    return new HeldLookup(scan, value, Optional.of(new Known(time - 1, row, latestPoint(states))));
  }

  @Override
  public Optional<Row> findRow(TimeRange times, boolean latest, Filter filter)
      throws StatusException {
    if (times.empty()) {
      return Optional.empty();
    } else if (!latest) {
      return findIn(scan.open(times), false, filter);
    }
    Optional<Known> end = known.filter(one -> one.time() == times.last());
    Optional<Row> row = end.flatMap(Known::row).filter(one -> filter.accepts(one.value(), 0));
    OptionalLong point = end.map(Known::point).orElse(OptionalLong.of(times.last()));
    TimeRange left = times;
    for (long span = 1; row.isEmpty() && point.isPresent() && !left.empty(); ) {
      long start =
          Math.max(left.first(), Math.max(Long.MIN_VALUE + span, point.getAsLong()) - span);
      List<HeldValue> earlier = scan.statesBefore(start);
      point = latestPoint(earlier);
      row =
          findIn(
              scan.open(new TimeRange(start, left.last()), earlier, any -> Long.MAX_VALUE),
              true,
              filter);
      left = left.intersect(TimeRange.before(start));
      span = Math.min(span, Long.MAX_VALUE / SEARCH_GROWTH) * SEARCH_GROWTH;
    }
    return row;
  }

  private static OptionalLong latestPoint(List<HeldValue> states) {
    return states.stream().flatMapToLong(state -> state.time().stream()).max();
  }

  private Optional<Row> findIn(RowBlocks rows, boolean latest, Filter filter)
      throws StatusException {
    Optional<Row> found = Optional.empty();
    try (rows) {
      for (TsBlock block = rows.next(); block != null; block = rows.next()) {
        Column values = value.evaluate(block);
        int count = block.getPositionCount();
        for (int i = 0; i < count; i++) {
          int row = latest ? count - 1 - i : i;
          if (!values.isNull(row) && filter.accepts(values, row)) {
            found = Optional.of(new Row(block.getTimeByIndex(row), values.getRegionCopy(row, 1)));
            break;
          }
        }
        if (found.isPresent() && !latest) {
          break;
        }
      }
    }
    return found;
  }
}
