package io.sluice.datanode.http.data;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.value.Quality;
import io.sluice.datanode.http.SeriesQueries;
import io.sluice.datanode.session.SessionSchema;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.tsfile.enums.TSDataType;

/**
 * Resolves the patterns of a link to the series that its user may read.
 *
 * @param bytesMax the memory that the list of series may take
 */
record LinkSeries(Link link, long bytesMax, SeriesQueries queries) {
  /** The heap for a series and its entry in the list, besides its path. */
  private static final int SERIES_BYTES = 200;

  /**
   * Returns the series, ordered by path.
   *
   * @throws StatusException 508 if a pattern selects none, which would silently empty a report
   */
  List<SeriesInfo> resolve() throws StatusException {
    Map<String, SeriesInfo> byPath = new TreeMap<>();
    long bytes = 0;
    for (PathPattern pattern : link.patterns()) {
      boolean selects = false;
      for (SeriesInfo one : list(pattern)) {
        if (Quality.isSelectedBy(pattern, one.spec().measurement())) {
          selects = true;
          String path = one.key().path();
          bytes += byPath.put(path, one) == null ? SERIES_BYTES + path.length() : 0;
          if (bytes > bytesMax) {
            throw new StatusException(
                StatusCode.ILLEGAL_PARAMETER,
                "The link selects more than the %d series that fit into this node's memory. Narrow the patterns in series."
                    .formatted(byPath.size() - 1));
          }
        }
      }
      if (!selects) {
        throw noMatch(pattern);
      }
    }
    return List.copyOf(byPath.values());
  }

  /** Fails if one of the resolved series has another type now, for which queries did not suit. */
  void requireSameTypes(List<SeriesInfo> resolved) throws StatusException {
    Map<SeriesKey, TSDataType> types = new HashMap<>();
    resolved.forEach(one -> types.put(one.key(), one.spec().type()));
    for (PathPattern pattern : link.patterns()) {
      for (SeriesInfo one : list(pattern)) {
        if (types.getOrDefault(one.key(), one.spec().type()) != one.spec().type()) {
          throw new StatusException(
              StatusCode.EXECUTE_ERROR, "A series changed its type while the table was computed.");
        }
      }
    }
  }

  /** Returns the matching series that the user may see in the link's table. */
  private List<SeriesInfo> list(PathPattern pattern) throws StatusException {
    queries.requireTime();
    SessionSchema schema = queries.session().schema();
    return link.table() == Table.SERIES
        ? schema.findSeries(pattern.toString())
        : schema.findReadableSeries(pattern.toString());
  }

  private static StatusException noMatch(PathPattern pattern) {
    return new StatusException(
        StatusCode.PATH_NOT_EXIST,
        ("No series that you may read matches %s. Check the spelling and the letter case. To select"
                + " all series below a path, add .** to it. A name with a dot, a space or the like"
                + " needs backquotes, and # and + must be written as %%23 and %%2B."
                + " series.csv?series=root.** lists the paths.")
            .formatted(LinkParameters.shown(pattern.toString())));
  }
}
