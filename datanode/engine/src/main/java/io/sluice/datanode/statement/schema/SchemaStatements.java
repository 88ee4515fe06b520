package io.sluice.datanode.statement.schema;

import io.sluice.common.path.PathPattern;
import io.sluice.common.status.StatusCode;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.Route;
import io.sluice.common.time.TimeRange;
import io.sluice.datanode.query.plan.SamplingDecider;
import io.sluice.datanode.query.plan.SelectedSeries;
import io.sluice.datanode.range.RangeDeletion;
import io.sluice.datanode.range.RegionEntries;
import io.sluice.datanode.result.ResultTable;
import io.sluice.datanode.result.StatementResult;
import io.sluice.datanode.routing.ClusterRegions;
import io.sluice.datanode.routing.DeletionPatterns;
import io.sluice.datanode.routing.RegionAccess;
import io.sluice.datanode.template.TemplatedSeries;
import io.sluice.datanode.template.Templates;
import io.sluice.datanode.write.SeriesTypes;
import io.sluice.datanode.write.WriteOutcome;
import io.sluice.sql.statement.SeriesStatement;
import io.sluice.sql.statement.SeriesStatement.Alteration;
import io.sluice.storage.point.ExactConversion;
import io.sluice.storage.point.SeriesInfo;
import io.sluice.storage.point.SeriesKey;
import io.sluice.storage.point.SeriesProperties;
import io.sluice.storage.point.SeriesSpec;
import io.sluice.storage.region.TypeChange;
import io.sluice.storage.region.entry.LogEntry;
import io.sluice.storage.region.entry.PropertyChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.tsfile.enums.TSDataType;

/** Executes statements about series and devices, and deletions of points. Thread-safe. */
public final class SchemaStatements {
  private final ClusterRegions regions;
  private final SeriesTypes types;
  private final SeriesDefinitions definitions;
  private final TemplatedSeries templated;
  private final PathTree tree;
  private final DeviceTable devices;
  private final RangeDeletion ranges;
  private final SamplingStatements sampling;

  public SchemaStatements(
      ClusterRegions regions,
      SeriesTypes types,
      SeriesDefinitions definitions,
      Templates templates,
      RangeDeletion ranges,
      SamplingDecider decider) {
    this.ranges = ranges;
    this.sampling = new SamplingStatements(regions, decider);
    this.regions = regions;
    this.types = types;
    this.templated = new TemplatedSeries(templates);
    this.definitions = definitions;
    this.tree = new PathTree(regions);
    this.devices = new DeviceTable(regions, templates);
  }

  public StatementResult execute(SeriesStatement statement) throws StatusException {
    if (statement instanceof SeriesStatement.Create create) {
      return create(create);
    }
    if (statement instanceof SeriesStatement.Drop drop) {
      deleteSeries(drop.patterns().stream().map(PathPattern::of).toList());
      return new StatementResult.Done();
    }
    if (statement instanceof SeriesStatement.Alter alter) {
      return alter(alter);
    }
    if (statement instanceof SeriesStatement.Show show) {
      return SeriesTable.of(regions, show).result();
    }
    if (statement instanceof SeriesStatement.ShowSampling show) {
      return sampling.show(show);
    }
    if (statement instanceof SeriesStatement.Count count) {
      return count(count);
    }
    if (statement instanceof SeriesStatement.CountNodes count) {
      long nodes = tree.nodes(PathPattern.of(count.pattern()), count.level());
      return new ResultTable().columns(TSDataType.INT64, "count(nodes)").row(nodes).result();
    }
    if (statement instanceof SeriesStatement.ShowChildren show) {
      return children(show);
    }
    if (statement instanceof SeriesStatement.ShowDevices show) {
      return devices.show(show);
    }
    return devices.count((SeriesStatement.CountDevices) statement);
  }

  private StatementResult count(SeriesStatement.Count count) throws StatusException {
    PathPattern pattern = PathPattern.of(count.pattern());
    if (count.level() < 0) {
      long series = ClusterSeriesSearch.matching(regions, List.of(pattern), count.filter()).size();
      return new ResultTable().columns(TSDataType.INT64, "count(timeseries)").row(series).result();
    }
    ResultTable table =
        new ResultTable().text("Column").columns(TSDataType.INT64, "count(timeseries)");
    tree.seriesByNode(pattern, count.filter(), count.level()).forEach(table::row);
    return table.result();
  }

  private StatementResult children(SeriesStatement.ShowChildren show) throws StatusException {
    Map<String, PathTree.NodeType> children = tree.children(PathPattern.of(show.pattern()));
    if (show.paths()) {
      ResultTable table = new ResultTable().text("ChildPaths", "NodeTypes");
      children.forEach((path, type) -> table.row(path, type.shown()));
      return table.result();
    }
    ResultTable table = new ResultTable().text("ChildNodes");
    children.keySet().stream()
        .map(path -> PathPattern.parse(path).lastNode())
        .distinct()
        .sorted()
        .forEach(table::row);
    return table.result();
  }

  private StatementResult alter(SeriesStatement.Alter alter) throws StatusException {
    PathPattern pattern = PathPattern.of(alter.path());
    if (alter.alteration() instanceof Alteration.SetDataType set && pattern.hasWildcard()) {
      return widenAll(pattern, set);
    }
    if (alter.alteration() instanceof Alteration.SetSampling set) {
      return sampling.set(pattern, set.sampling());
    }
    int last = alter.path().size() - 1;
    String device = String.join(".", alter.path().subList(0, last));
    SeriesKey series = new SeriesKey(device, alter.path().get(last));
    if (regions.databasesOf(List.of(pattern)).isEmpty()) {
      regions.refresh();
    }
    templated.refuseAltering(series);
    LogEntry entry =
        alter.alteration() instanceof Alteration.SetDataType set
            ? new LogEntry.SetDataType(new TypeChange(device, specOf(series, set), Route.HERE))
            : new LogEntry.AlterSeries(series, change(alter.alteration()));
    try {
      WriteOutcome.of(regions.regionOf(device).propose(entry).join()).orThrow();
    } finally {
      types.forget(device);
    }
    return new StatementResult.Done();
  }

  /** Changes no series if the type of one of them rules the change out. */
  private StatementResult widenAll(PathPattern pattern, Alteration.SetDataType set)
      throws StatusException {
    regions.refreshForRead(List.of(pattern));
    List<SeriesInfo> found = find(pattern);
    if (found.isEmpty()) {
      throw new StatusException(
          StatusCode.PATH_NOT_EXIST, "Path [%s] does not exist".formatted(pattern));
    }
    TSDataType type = specOf(found.get(0).key(), set).type();
    List<SeriesInfo> narrow = found.stream().filter(one -> one.spec().type() != type).toList();
    for (SeriesInfo one : narrow) {
      templated.refuseAltering(one.key());
      if (!ExactConversion.widens(one.spec().type(), type)) {
        throw new StatusException(
            StatusCode.SEMANTIC_ERROR,
            "Cannot change %s from %s to %s, so no series was changed. Use a narrower pattern."
                .formatted(one.key().path(), one.spec().type(), type));
      }
    }
    for (SeriesInfo one : narrow) {
      alter(new SeriesStatement.Alter(PathPattern.split(one.key().path()), set));
    }
    return new StatementResult.Done(
        "Changed %d of %d series.".formatted(narrow.size(), found.size()));
  }

  private SeriesSpec specOf(SeriesKey series, Alteration.SetDataType set) throws StatusException {
    return definitions.spec(
        new SeriesStatement.Definition(series.measurement(), set.dataType(), null, null, null));
  }

  private static PropertyChange change(Alteration alteration) {
    if (alteration instanceof Alteration.Rename rename) {
      return new PropertyChange.Rename(rename.from(), rename.to());
    } else if (alteration instanceof Alteration.SetValues set) {
      return new PropertyChange.SetValues(set.values());
    } else if (alteration instanceof Alteration.Drop drop) {
      return new PropertyChange.Drop(drop.keys());
    } else if (alteration instanceof Alteration.AddTags add) {
      return new PropertyChange.AddTags(add.tags());
    } else if (alteration instanceof Alteration.AddAttributes add) {
      return new PropertyChange.AddAttributes(add.attributes());
    }
    Alteration.Upsert upsert = (Alteration.Upsert) alteration;
    return new PropertyChange.Upsert(upsert.alias(), upsert.tags(), upsert.attributes());
  }

  private StatementResult create(SeriesStatement.Create create) throws StatusException {
    String device = String.join(".", create.device());
    List<SeriesInfo> series = new ArrayList<>();
    for (SeriesStatement.Definition one : create.series()) {
      SeriesStatement.Properties noted = one.properties();
      SeriesInfo made = new SeriesInfo(device, create.aligned(), definitions.spec(one));
      series.add(
          made.with(
              new SeriesProperties(
                  noted.alias(),
                  noted.tags(),
                  noted.attributes(),
                  LossSettings.deadband(made.key().path(), noted.settings()))));
    }
    createSeries(series).orThrow();
    return new StatementResult.Done();
  }

  /** Series that match, ordered by key. */
  public List<SeriesInfo> find(PathPattern pattern) throws StatusException {
    return SelectedSeries.matching(regions, List.of(pattern)).stream()
        .map(SelectedSeries.Found::series)
        .toList();
  }

  /** Creates series of one device, all or none. */
  public WriteOutcome createSeries(List<SeriesInfo> series) {
    try {
      templated.refuseCreating(series);
      RegionAccess region = regions.regionForWriting(series.get(0).device());
      WriteOutcome outcome =
          WriteOutcome.of(region.propose(new LogEntry.CreateSeries(series, false)).join());
      types.forget(series.get(0).device());
      return outcome;
    } catch (StatusException e) {
      return WriteOutcome.refused(e);
    }
  }

  /**
   * Removes the matching series with all their points. Those of templates stay, without points.
   *
   * @throws StatusException 508 when a pattern matches nothing else; nothing is removed then
   */
  public void deleteSeries(List<PathPattern> patterns) throws StatusException {
    regions.refreshForDeletion(patterns);
    List<SelectedSeries.Found> found = SelectedSeries.matching(regions, patterns);
    List<SelectedSeries.Found> removed = templated.without(found);
    for (PathPattern pattern : patterns) {
      if (removed.stream().noneMatch(one -> one.series().matchedBy(pattern))) {
        throw new StatusException(
            StatusCode.PATH_NOT_EXIST,
            "Timeseries [%s] does not exist or is represented by schema template"
                .formatted(pattern));
      }
    }
    List<PathPattern> logged = forLog(patterns, found);
    try {
      if (removed.size() == found.size()) {
        RegionEntries.proposeToAll(found, new LogEntry.DeleteSeries(logged));
      } else {
        List<PathPattern> paths =
            removed.stream().map(one -> PathPattern.parse(one.series().key().path())).toList();
        RegionEntries.proposeToAll(found, new LogEntry.DeleteData(logged, TimeRange.ALL));
        RegionEntries.proposeToAll(removed, new LogEntry.DeleteSeries(paths));
      }
    } finally {
      types.forgetAll();
    }
  }

  /** Checks a deletion whose bounds a client has given as numbers; see {@link MistakenBounds}. */
  public void rejectMistakenBounds(List<PathPattern> patterns, TimeRange times)
      throws StatusException {
    MistakenBounds.reject(regions, patterns, times);
  }

  /**
   * Deletes the points of the matching series in a range; no match is no error.
   *
   * @throws StatusException 508 when a pattern matches devices and no series, 701 when the range is
   *     empty: then nothing is deleted, since it is probably a mistake
   */
  public void deleteData(List<PathPattern> patterns, TimeRange times) throws StatusException {
    if (times.equals(TimeRange.ALL)) {
      deletePlainly(patterns, times);
    } else {
      List<SelectedSeries.Found> found = deletable(patterns, times);
      ranges.delete(found, forLog(patterns, found), times);
    }
  }

  /** Like {@link #deleteData}, for points that hold no value, such as results of windows. */
  public void deletePlainly(List<PathPattern> patterns, TimeRange times) throws StatusException {
    List<SelectedSeries.Found> found = deletable(patterns, times);
    RegionEntries.proposeToAll(found, new LogEntry.DeleteData(forLog(patterns, found), times));
  }

  private List<PathPattern> forLog(List<PathPattern> patterns, List<SelectedSeries.Found> found)
      throws StatusException {
    return DeletionPatterns.forLog(
        regions, patterns, found.stream().map(SelectedSeries.Found::series));
  }

  private List<SelectedSeries.Found> deletable(List<PathPattern> patterns, TimeRange times)
      throws StatusException {
    if (times.empty()) {
      throw new StatusException(
          StatusCode.SEMANTIC_ERROR, "Cannot delete because the time range ends before it begins");
    }
    regions.refreshForDeletion(patterns);
    List<SelectedSeries.Found> found = SelectedSeries.matching(regions, patterns);
    for (PathPattern pattern : patterns) {
      if (found.stream().noneMatch(one -> pattern.matches(one.series().key().path()))) {
        refuseDevices(pattern);
      }
    }
    return found;
  }

  /**
   * Refuses patterns that match devices instead of series: a client that deletes by a device's path
   * expects its points to be deleted.
   */
  private void refuseDevices(PathPattern pattern) throws StatusException {
    PathPattern below = PathPattern.parse(pattern + ".*");
    if (!SelectedSeries.matching(regions, List.of(below)).isEmpty()) {
      throw new StatusException(
          StatusCode.PATH_NOT_EXIST,
          "%s is a device, not a timeseries. Use %s for its timeseries.".formatted(pattern, below));
    }
  }
}
