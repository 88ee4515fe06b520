package io.sluice.datanode.statement.schema;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusException;
import io.sluice.datanode.request.SeriesRequest;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.sql.statement.SeriesStatement.Filter;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.TagFilter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds series of all regions for statements about the schema. */
final class ClusterSeriesSearch {
  private ClusterSeriesSearch() {}

  /** A series and the region that holds it. */
  record Found(SeriesInfo series, String database, RegionAccess region) {}

  /**
   * Series that any pattern matches, by path or alias, once, ordered by key.
   *
   * @param filter null for all
   */
  static List<Found> matching(ClusterRegions regions, List<PathPattern> patterns, Filter filter)
      throws StatusException {
    if (filter instanceof Filter.Active active) {
      return ActiveSeries.among(
          regions, matching(regions, patterns, active.also()), active.times());
    }
    regions.refreshForRead(patterns);
    TagFilter wanted =
        filter instanceof Filter.Tag tag
            ? new TagFilter(tag.key(), tag.value(), tag.contains())
            : null;
    List<Found> found = new ArrayList<>();
    for (String database : regions.databasesOf(patterns)) {
      for (RegionAccess region : regions.regions(database)) {
        for (SeriesInfo series : region.ask(new SeriesRequest(patterns, wanted))) {
          if (accepts(filter, wanted, series)) {
            found.add(new Found(series, database, region));
          }
        }
      }
    }
    found.sort(Comparator.comparing(one -> one.series().key()));
    return found;
  }

  /** Checks tags again, since a leader of 0.1.0 ignores them. */
  private static boolean accepts(Filter filter, TagFilter wanted, SeriesInfo series) {
    if (filter instanceof Filter.Path path) {
      return series.key().path().contains(path.part());
    } else if (filter instanceof Filter.Type type) {
      return series.spec().type().name().equals(type.name());
    }
    return wanted == null || wanted.accepts(series.properties().tags());
  }
}
