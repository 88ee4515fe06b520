package io.sluice.datanode.http.explore;

import io.sluice.common.status.StatusException;
import io.sluice.common.time.Sampling;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.http.ColumnText;
import io.sluice.datanode.http.Request;
import io.sluice.datanode.query.held.Reporting;
import io.sluice.sql.statement.Hold;
import io.sluice.storage.point.SeriesInfo;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;

/** The line of one series while it is being read. Not thread-safe. */
final class Trend {
  /** The heap for a span and its JSON, besides its values. */
  private static final int SPAN_BYTES = 100;

  final Reporting reporting;
  final Hold hold;
  private final Request request;
  private List<Span> spans = new ArrayList<>();

  /** Consecutive states are combined while they last for less than this many ticks. */
  private final long stateTicksMin;

  private long points;
  private String refusal;

  /** Whether the series has a point before the range. */
  boolean beganEarlier;

  Trend(Reporting reporting, Hold hold, long stateTicksMin, Request request) {
    this.reporting = reporting;
    this.hold = hold;
    this.stateTicksMin = stateTicksMin;
    this.request = request;
  }

  SeriesInfo series() {
    return reporting.series();
  }

  TSDataType type() {
    return series().spec().type();
  }

  /** Returns whether the values are neither numbers nor booleans, and so have no statistics. */
  boolean hasStates() {
    return !ColumnText.isNumber(type());
  }

  /** Returns the last time that a query with HOLD can know. */
  long knownUntil() {
    return Math.min(hold.now(), reporting.horizon());
  }

  /** Returns the time from the first span to the last, which is empty if there is none. */
  TimeRange extent() {
    return spans.isEmpty()
        ? TimeRange.NONE
        : new TimeRange(spans.get(0).first(), spans.get(spans.size() - 1).last());
  }

  long points() {
    return points;
  }

  void count(long more) {
    points += more;
  }

  /** Appends a span that begins after the others. */
  void add(Span span) throws StatusException {
    int last = spans.size() - 1;
    if (last >= 0 && absorbs(spans.get(last), span)) {
      spans.set(last, spans.get(last).with(span));
      return;
    }
    request.reserveForRows(SPAN_BYTES + 3L * Math.max(span.min().length(), span.max().length()));
    spans.add(span);
  }

  private boolean absorbs(Span previous, Span next) {
    return previous.isContinuedBy(next)
        || (hasStates() && next.last() - previous.first() < stateTicksMin);
  }

  /** Replaces the spans, and returns the previous ones. */
  List<Span> replace(List<Span> others) {
    List<Span> previous = spans;
    spans = others;
    return previous;
  }

  /** Replaces the line with the reason why it cannot be complete. */
  void refuse(String reason) {
    spans.clear();
    refusal = reason;
  }

  Map<String, Object> toJson(TimePrecision precision) {
    Sampling sampling = series().sampling();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("type", type().name());
    json.put("interval", Long.toString(sampling.interval(precision)));
    json.put("onChange", sampling.isOnChange());
    json.put("samplingSetBy", sampling.setByText());
    json.put("collected", reporting.collected());
    json.put("horizon", Long.toString(reporting.horizon()));
    json.put("beganEarlier", beganEarlier);
    json.put("points", hasStates() ? null : points);
    json.put("refusal", refusal);
    json.put("spans", spans.stream().map(Span::toJson).toList());
    return json;
  }
}
