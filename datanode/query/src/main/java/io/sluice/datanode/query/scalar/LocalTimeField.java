package io.sluice.datanode.query.scalar;

import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimeBase;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.aggregate.Arguments;
import io.sluice.datanode.query.aggregate.Attributes;
import io.sluice.datanode.query.expression.ColumnExpression;
import io.sluice.datanode.query.expression.Constant;
import io.sluice.datanode.query.expression.Nulls;
import io.sluice.sql.statement.CalendarWindows;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.temporal.ChronoField;
import java.util.List;
import org.apache.tsfile.block.column.Column;
import org.apache.tsfile.enums.TSDataType;
import org.apache.tsfile.read.common.block.TsBlock;
import org.apache.tsfile.read.common.block.column.IntColumn;

/** {@code hour_of_day} and {@code day_of_week}: a field of a timestamp in a time zone. */
public final class LocalTimeField implements ColumnExpression {
  private final ColumnExpression time;
  private final ChronoField field;
  private final CalendarWindows hours;

  /** The hour of the previous row, and its result. */
  private TimeRange hour = TimeRange.NONE;

  private int result;

  private LocalTimeField(ColumnExpression time, ChronoField field, CalendarWindows hours) {
    this.time = time;
    this.field = field;
    this.hours = hours;
  }

  /** Binds either function. */
  public static ColumnExpression of(List<ColumnExpression> arguments, Attributes attributes)
      throws StatusException {
    Arguments.require(1, arguments, attributes);
    TSDataType type = arguments.get(0).type();
    if (type == TSDataType.UNKNOWN) {
      return Constant.missing();
    } else if (type != TSDataType.TIMESTAMP && type != TSDataType.INT64) {
      throw attributes.refusal("takes time or a TIMESTAMP, not " + type);
    }
    return new LocalTimeField(
        arguments.get(0),
        attributes.function().equalsIgnoreCase("hour_of_day")
            ? ChronoField.HOUR_OF_DAY
            : ChronoField.DAY_OF_WEEK,
        hours(attributes));
  }

  /** Returns the windows within which the result of a call does not change. */
  public static CalendarWindows hours(Attributes attributes) throws StatusException {
    attributes.requireOnly(List.of("zone"));
    String zone = attributes.get("zone");
    TimeBase session = attributes.timeBase();
    try {
      return new CalendarWindows(
          CalendarWindows.Unit.HOUR,
          zone == null ? session : new TimeBase(ZoneId.of(zone), session.precision()));
    } catch (DateTimeException e) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR,
          attributes.function() + " takes a time zone such as 'Europe/Berlin', not " + zone,
          e);
    }
  }

  @Override
  public TSDataType type() {
    return TSDataType.INT32;
  }

  @Override
  public Column evaluate(TsBlock rows) throws StatusException {
    Column times = time.evaluate(rows);
    int[] results = new int[rows.getPositionCount()];
    boolean[] missing = Nulls.ofAny(results.length, times);
    for (int row = 0; row < results.length; row++) {
      results[row] = missing[row] ? 0 : at(times.getLong(row));
    }
    return new IntColumn(results.length, Nulls.orNone(missing), results);
  }

  private int at(long timestamp) {
    if (!hour.contains(timestamp)) {
      hour = new TimeRange(hours.start(timestamp), hours.nextStart(timestamp) - 1);
      result = hours.base().dateTime(timestamp).get(field);
    }
    return result;
  }
}
