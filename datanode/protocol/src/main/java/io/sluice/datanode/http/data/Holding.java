package io.sluice.datanode.http.data;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.common.time.TimePrecision;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.http.HttpException;
import io.sluice.datanode.http.SeriesQueries;
import io.sluice.datanode.query.held.Reporting;
import io.sluice.sql.statement.Hold;
import io.sluice.storage.point.SeriesInfo;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The parameter {@code hold}.
 *
 * @param hold null if no value is held
 * @param automatic whether each series is held only if it needs to be
 */
record Holding(Hold hold, boolean automatic) {
  /** Each series costs three samples. */
  private static final int AUTOMATIC_SERIES_MAX = 1_000;

  /**
   * How one series is read.
   *
   * @param hold null if it is not held
   * @param unheld the time with points that the clause omits, and that a list of readings must add
   */
  record Rule(Hold hold, TimeRange unheld) {}

  Function<SeriesInfo, Rule> resolve(
      List<SeriesInfo> series, TimeRange times, SeriesQueries queries)
      throws HttpException, StatusException {
    if (!automatic) {
      return one -> new Rule(hold, TimeRange.NONE);
    }
    if (series.size() > AUTOMATIC_SERIES_MAX) {
      throw HttpException.badRequest(
          "The link selects %d series, but hold=auto is limited to %d. Select fewer series, or use hold=true or hold=false."
              .formatted(series.size(), AUTOMATIC_SERIES_MAX));
    }
    Map<String, Reporting> byPath =
        queries.reporting(
            series.stream().map(one -> PathPattern.parse(one.key().path())).toList(), times);
    if (byPath.size() < series.size()) {
      throw SeriesQueries.seriesDeleted();
    }
    TimePrecision precision = queries.session().precision();
    return one -> {
      Reporting reporting = byPath.get(one.key().path());
      return reporting.hasEqualReadings()
          ? new Rule(null, TimeRange.NONE)
          : new Rule(
              reporting.hold(reporting.ticksMax(precision), hold.now()),
              reporting.beyondHorizon(times));
    };
  }
}
